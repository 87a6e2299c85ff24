/** Says what a recorded request is: its name, and whether it reads, writes or logs in. */
import { looksRandom } from '../../engine/secrets/signs.ts';
import { fieldsOf, parsed } from '../services/journeys/fields.ts';
import { firstError } from '../services/journeys/journey.ts';
import type { Exchange } from './har.ts';

/** Requests of one operation have the same name: `POST /orders/{id}/items`, `POST /graphql addItem`. */
export function nameOf(exchange: Exchange): string {
  const segments = exchange.request.target.split('?')[0]!.split('/');
  const isId = (segment: string): boolean => /^\d|%|@/.test(segment) || looksRandom(segment);
  const path = segments.map((one) => (isId(one) ? '{id}' : one)).join('/');
  return [exchange.method, path, ...(graphQlOf(exchange)?.slice(1) ?? [])].join(' ');
}

export function writes(exchange: Exchange): boolean {
  const [kind] = graphQlOf(exchange) ?? [];
  return kind === undefined ? !/^(GET|HEAD|OPTIONS)$/.test(exchange.method) : kind === 'mutation';
}

export function hasSucceeded({ status, response }: Exchange): boolean {
  return status < 400 && firstError(response.body) === undefined;
}

/** Such a request names an account that exists, and makes none. */
export function isLogin(exchange: Exchange): boolean {
  const name = nameOf(exchange).split(/[/ ]/).slice(-2).join(' ');
  if (/regist|sign[_-]?up/i.test(name)) return false;
  if (/log[_-]?in|sign[_-]?in|authenticate/i.test(name)) return true;
  const changesAccount = /reset|chang|(password|user|account|customer|member)s?$/i.test(name);
  return !changesAccount && /auth(?!ors?\b)|session|token|credential/i.test(name);
}

/** The kind of its operation, and its first field. */
function graphQlOf({ request }: Exchange): readonly [kind: string, field: string] | undefined {
  const [sent] = [parsed(request.body)].flat() as ({ readonly query?: unknown } | null | undefined)[];
  const inUrl = fieldsOf({ ...request, headers: [], body: '' }).find(({ names }) => names[0] === 'query');
  const document = sent?.query ?? inUrl?.value;
  if (typeof document !== 'string') return undefined;
  // The list of variables may have braces, too.
  const operation = /(?:^\s*|\b(query|mutation)\b[^{(]*(?:\([^)]*\)\s*)?)\{\s*(?:\w+\s*:\s*)?(\w+)/;
  const [, kind = 'query', field] = operation.exec(document) ?? [];
  return field === undefined ? undefined : [kind, field];
}
