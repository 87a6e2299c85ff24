/** Finds the writes of a request: to rows, documents, keys, or an outside service. */
import type { ObservationOf } from '../../../core/observe.ts';
import { shapeOfKey, shortShape } from '../../../core/text/shapes.ts';
import { hasChangedData } from '../../programs/data-change.ts';
import { mayOnlyAsk } from '../../programs/requests/name-hints.ts';
import type { IndexedRequest } from '../../programs/services/request-index.ts';
import type { LoggedRequest } from '../../programs/services/write-log.ts';

export interface Written {
  /** `row`: it adds rows. `post`: each such request to an outside service has an effect of its own. */
  readonly kind: 'row' | 'post' | 'change' | 'removal';
  /** The same for all writes of this sort, whatever their values. */
  readonly step: string;
  /** The table, the shape of the key, or the service. */
  readonly target: string;
  /** The label is for people: `INSERT INTO orders`, `POST /charges to bank`. */
  readonly label: string;
  /** The request with its values. */
  readonly text: string;
  /** False: it was carried out and changed nothing, as with `ON CONFLICT DO NOTHING` or the status 409. */
  readonly hasChanged: boolean;
}

type Taken = ObservationOf<'requestTaken'>;

export function statementWrites(
  { taken, facts, result }: LoggedRequest,
  service: string,
): readonly Written[] {
  return (result?.writes ?? []).map((write, i) => ({
    ...write,
    step: `${service}: ${facts.shape}${i === 0 ? '' : ` (${i + 1})`}`,
    text: [taken.text, ...taken.values].join('\n'),
  }));
}

/** Null: it only read the key. */
export function keyWrite(
  { taken: { text }, facts }: IndexedRequest,
  use: ObservationOf<'dataUsed'>,
): Written | null {
  const { key, after, how } = use;
  if (how === 'read') return null;
  const target = shortShape(shapeOfKey(key.replaceAll(' ', '_')));
  // A list that loses its last item is removed, too.
  const isRemoval = after === null && facts.action === 'removes';
  const label = `${isRemoval ? 'deletion' : 'write'} of ${target}`;
  const kind = isRemoval ? 'removal' : 'change';
  return { kind, step: label, target, label, text: `${text}\n${key}`, hasChanged: hasChangedData(use) };
}

/**
 * Whether a request to an outside service has an effect there.
 * @param route `POST /charges` @param effect as its stub has stated it
 */
export function isWritingRoute(route: string, effect?: 'reads' | 'writes'): boolean {
  if (effect !== undefined) return effect === 'writes';
  return /^(POST|PATCH|PUT|DELETE) /.test(route) && !mayOnlyAsk(route);
}

/** Null: it only reads. */
export function outsideWrite(
  { taken: { text }, facts, stubEffect }: LoggedRequest,
  service: string,
): Written | null {
  const { name: method, shape: route } = facts;
  if (!isWritingRoute(route, stubEffect)) return null;
  const label = `${route} to ${service}`;
  const kind = method === 'DELETE' ? 'removal' : method === 'PUT' ? 'change' : 'post';
  return { kind, step: label, target: service, label, text, hasChanged: true };
}

/** By which its receiver can tell that it has had the request before: in a header, the query or the body. */
export function idempotencyKeyOf({
  text,
  idempotencyKey,
}: Pick<Taken, 'text' | 'idempotencyKey'>): string | undefined {
  return idempotencyKey ?? /(?:idempoten|dedup)[\w-]*"?\s*[:=]\s*"?([^"&,}\s]+)/i.exec(text)?.[1];
}

/** Without what is made anew for each attempt: times and random ids. */
export function timeless(text: string): string {
  return text.replaceAll(
    /\b[\da-f]{8}-[\da-f-]{27}\b|\b[\da-f]{16,}\b|\d{10,}|\d{4}-\d\d-\d\d[T ][\d:.]+/gi,
    '#',
  );
}
