/** Finds the writes of a request: to rows, documents, keys of Redis, or an outside service. */
import type { ObservationOf } from '../../core/observe.ts';
import { mongoCallIn } from '../data/mongodb.ts';
import { shapeOf } from '../data/step.ts';

export interface Written {
  /** `row`: it adds rows. `post`: each such request to an outside service has an effect of its own. */
  readonly kind: 'row' | 'post' | 'change' | 'removal';
  /** The same for all writes of this sort, whatever their values. */
  readonly step: string;
  /** The table, the shape of the key, or the service. */
  readonly target: string;
  /** For people: `INSERT INTO orders`, `POST /charges to bank`. */
  readonly label: string;
  /** The request with its values. */
  readonly text: string;
  /** False: it was carried out and changed nothing, as with `ON CONFLICT DO NOTHING` or the status 409. */
  readonly hasChanged: boolean;
}

type Taken = ObservationOf<'requestTaken'>;

const NAME = String.raw`(?:"[^"]+"|\w+)`;
const SQL_WRITE = new RegExp(
  String.raw`(?<!\b(?:FOR|DO|KEY|ON|THEN) )\b(INSERT INTO|UPDATE|DELETE FROM|MERGE INTO) (?:ONLY )?(${NAME}(?:\.${NAME})?)`,
  'gi',
);
/** Routes that take a POST, and only answer. */
const QUESTION =
  /^(get|list|search|query|find|lookup|check|verify|validate|status|quote|graphql|token|introspect)$/;

/** @param done as PostgreSQL says it: `INSERT 0 1`; for several statements, joined by commas */
export function sqlWrites({ text, values }: Taken, done: string, service: string): readonly Written[] {
  if (!/\b(insert|update|delete|merge)\b/i.test(text) || /^(CREATE|ALTER|DO)\b/.test(done)) return [];
  const shape = shapeOf('postgres', text);
  const code = text.replaceAll(/'(?:[^']|'')*'|--[^\n]*/g, ' ').replaceAll(/\s+/g, ' ');
  const all = [...code.matchAll(SQL_WRITE)];
  const hasChanged = / [1-9]\d*(,|$)/.test(done);
  return all.map(([, words, name], i) => {
    const [verb, target] = [words!.toUpperCase(), name!.replaceAll('"', '').replace(/^public\./, '')];
    // Only of the main statement does the answer say how many rows it has added.
    const adds = all.length === 1 && /\bINSERT 0 /.test(done) && !/\bDO UPDATE\b/i.test(code);
    return {
      kind: verb === 'DELETE FROM' ? 'removal' : adds ? 'row' : 'change',
      step: `${service}: ${shape}${i === 0 ? '' : ` (${i + 1})`}`,
      target,
      label: `${verb} ${target}`,
      text: [text, ...values].join('\n'),
      hasChanged,
    };
  });
}

/** @param done as in `statementRan` */
export function documentWrites({ text }: Taken, done: string, service: string): readonly Written[] {
  const call = mongoCallIn(text);
  if (call === null || !done.startsWith('CHANGED')) return [];
  const { collection: target, method } = call;
  const kind = /delete/i.test(method) ? 'removal' : method.startsWith('insert') ? 'row' : 'change';
  const step = `${service}: ${shapeOf('mongodb', text)}`;
  return [{ kind, step, target, label: `${target}.${method}`, text, hasChanged: done !== 'CHANGED 0' }];
}

/** Null: it only read the key. */
export function keyWrite({ text }: Taken, use: ObservationOf<'dataUsed'>): Written | null {
  const { key, before, after, how } = use;
  if (how === 'read') return null;
  const target = shapeOf('redis', `SET ${key.replaceAll(' ', '_')}`).slice('SET '.length);
  // A list that loses its last item is removed, too.
  const isRemoval = after === null && /^(DEL|UNLINK|GETDEL) /.test(text);
  const label = `${isRemoval ? 'deletion' : 'write'} of ${target}`;
  const kind = isRemoval ? 'removal' : 'change';
  return { kind, step: label, target, label, text: `${text}\n${key}`, hasChanged: before !== after };
}

/** Null: it only reads. */
export function outsideWrite({ text }: Taken, service: string): Written | null {
  const method = /^(POST|PATCH|PUT|DELETE) /.exec(text)?.[1];
  if (method === undefined) return null;
  const route = shapeOf('http', text);
  const words = route.slice(method.length).split(/[^a-zA-Z]+|(?<=[a-z])(?=[A-Z])/);
  if (method === 'POST' && words.some((word) => QUESTION.test(word.toLowerCase()))) return null;
  const label = `${route} to ${service}`;
  const kind = method === 'DELETE' ? 'removal' : method === 'PUT' ? 'change' : 'post';
  return { kind, step: label, target: service, label, text, hasChanged: true };
}

/** By which its receiver can tell that it has had the request before: in a header, the query or the body. */
export function idempotencyKeyOf({ text, idempotencyKey }: Taken): string | undefined {
  return idempotencyKey ?? /(?:idempoten|dedup)[\w-]*"?\s*[:=]\s*"?([^"&,}\s]+)/i.exec(text)?.[1];
}

/** Without what is made anew for each attempt: times and random ids. */
export function timeless(text: string): string {
  return text.replaceAll(
    /\b[\da-f]{8}-[\da-f-]{27}\b|\b[\da-f]{16,}\b|\d{10,}|\d{4}-\d\d-\d\d[T ][\d:.]+/gi,
    '#',
  );
}
