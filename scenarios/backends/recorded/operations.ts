/** Says what a recorded request is: its name, and whether it reads, writes or logs in. */
import { operationOf as graphQlOperationOf } from '../../../sim/programs/wire/graphql.ts';
import { looksRandom } from '../../engine/secrets/signs.ts';
import { fieldsOf, parsed } from '../../programs/services/journeys/fields.ts';
import { firstError, type JourneyCall } from '../../programs/services/journeys/journey.ts';
import type { Exchange } from './har.ts';

type Sent = Pick<Exchange, 'method' | 'request'>;

/** Such a route takes a POST, but only reads. */
const asks = /([/.](validate|search|exists)(-\w+)?|\.(list|info))\/?$/i;
/** A login has such a field. */
const proves = /pass|pwd|secret|mail|user_?name|grant|code$|(refresh|id)_?token/i;

/**
 * Requests of one operation have the same name: `POST /orders/{id}/items`, `POST /graphql addItem`.
 * @param ids values that are ids, though they may not look so
 */
export function operationName(exchange: Sent, ids: readonly string[] = []): string {
  const segments = exchange.request.target.split('?')[0]!.split('/');
  const isId = (segment: string): boolean =>
    /^\d|%|.@/.test(segment) ||
    looksRandom(segment) ||
    [segment, ...segment.split(/[^\w-]+/)].some((part) => ids.includes(part));
  const isVersion = (i: number): boolean =>
    /^(\/api)?\/\d(\.\d+)*$/.test(segments.slice(0, i + 1).join('/')) && i < segments.length - 1;
  const path = segments.map((one, i) => (isId(one) && !isVersion(i) ? '{id}' : one)).join('/');
  return [methodOf(exchange), path, ...(graphQlOf(exchange)?.slice(1) ?? procedureOf(exchange))].join(' ');
}

/** The method of JSON-RPC, or the name of a persisted query of GraphQL. */
function procedureOf({ request: { target, body } }: Sent): readonly string[] {
  const pattern = body.includes('"jsonrpc"') ? /"method":\s*"([\w.]+)/ : /operationName(?:=|":\s*")(\w+)/;
  return pattern.exec(`${target} ${body}`)?.slice(1) ?? [];
}

/** The name of the step that has sent this live request. */
export function stepNameOf(sent: Sent, { $journey: steps }: JourneyCall): string {
  const own = operationName(sent);
  const parts = own.split(/[ /]/);
  const fits = (name: string): boolean =>
    name
      .split(/[ /]/)
      .every((part, i, all) => all.length === parts.length && (part === '{id}' || part === parts[i]));
  const names = steps.map(({ name }) => name);
  return names.includes(own) ? own : (names.find(fits) ?? own);
}

/** Forms and some SDKs send a POST, and name the real method inside. */
export function methodOf({ method, request: { target, headers, body } }: Sent): string {
  if (method !== 'POST') return method;
  const inHeader = headers.find(([name]) => name === 'x-http-method-override')?.[1];
  const inField = /(?:[?&]_method=|"_method":\s*")(\w+)/.exec(`${target}&${body}`)?.[1];
  return (inHeader ?? inField ?? method).toUpperCase();
}

export function writes(exchange: Exchange): boolean {
  const [kind] = graphQlOf(exchange) ?? [];
  if (kind !== undefined) return kind === 'mutation';
  const method = methodOf(exchange);
  if (method !== 'POST') return !/^(GET|HEAD|OPTIONS)$/.test(method);
  return exchange.status === 201 || !asks.test(exchange.request.target.split('?')[0]!);
}

/** With GraphQL and its kind, each write is a POST, and only its verb says what it does. */
export function creates(exchange: Exchange): boolean {
  const [, field] = graphQlOf(exchange) ?? [];
  const isCreation = field === undefined || /create|add(?!ress)|insert|new|regist|sign_?up/i.test(field);
  return writes(exchange) && methodOf(exchange) === 'POST' && isCreation;
}

export function hasSucceeded({ status, request, response }: Exchange): boolean {
  return status < 400 && firstError(request, response) === undefined;
}

/** Such a request names an account that exists, and makes none. */
export function isLogin(exchange: Sent & Pick<Exchange, 'status' | 'response'>): boolean {
  const parts = operationName(exchange).split(/[/ ]/);
  const name = parts.slice(-2).join(' ');
  if (/regist|sign[_-]?up/i.test(name)) return false;
  if (/log[_-]?in|sign[_-]?in|authenticate/i.test(name)) return true;
  const changesAccount = /reset|chang|set-?up|create-|(password|user|account|customer|member)s?$/i.test(name);
  // `/auth/user/emailpass` names who logs in, and how.
  const isOfAuth =
    /auth(?!ors?\b)|session|token|credential/i.test(name) ||
    (parts.at(-3) === 'auth' && exchange.status === 200 && givesToken(exchange));
  if (changesAccount || !isOfAuth) return false;
  // A request for an API token has such a name, too.
  return fieldsOf(exchange.request).some(
    (field) => field.place !== 'cookie' && proves.test(field.names.at(-1) ?? ''),
  );
}

function givesToken({ response }: Pick<Exchange, 'response'>): boolean {
  return fieldsOf(response).some(
    ({ place, names }) => place === 'cookie' || /token|jwt/i.test(names.at(-1) ?? ''),
  );
}

/** After such a request, the tokens of its login may be of no use. */
export function endsSession(exchange: Exchange): boolean {
  return /(log|sign)[_-]?(out|off)|refresh|revoke|^DELETE .*(session|auth\b)/i.test(operationName(exchange));
}

/** For each variable of GraphQL, the argument that takes it: `orderId` for `orderId: $id`. */
export function argumentsOf(exchange: Pick<Sent, 'request'>): ReadonlyMap<string, string> {
  const uses = documentOf(exchange).matchAll(/(\w+)\s*:\s*\[?\$(\w+)/g);
  return new Map([...uses].map(([, argument, variable]) => [variable!, argument!]));
}

/** The type of a result of GraphQL, if the response or a fragment names it. */
export function resultTypeOf(exchange: Exchange): string | undefined {
  const [, field] = graphQlOf(exchange) ?? [];
  if (field === undefined) return undefined;
  const named = fieldsOf(exchange.response).find(
    ({ names }) => names.length === 3 && names[2] === '__typename',
  );
  const fragment = new RegExp(`\\b${field}\\s*(?:\\([^)]*\\)\\s*)?\\{\\s*\\.{3}\\s*on\\s+(\\w+)`);
  return (named?.value ?? fragment.exec(documentOf(exchange))?.[1])?.replace(
    /(Payload|Result|Response|Connection)$/,
    '',
  );
}

/** Empty: it is no request of GraphQL. */
function documentOf({ request }: Pick<Sent, 'request'>): string {
  const [sent] = [parsed(request.body)].flat() as ({ readonly query?: unknown } | null | undefined)[];
  const inUrl = fieldsOf({ ...request, headers: [], body: '' }).find(({ names }) => names[0] === 'query');
  const document = sent?.query ?? inUrl?.value;
  return typeof document === 'string' ? document : '';
}

/** The kind of its operation, and its first field. */
function graphQlOf(exchange: Sent): readonly [kind: string, field: string] | undefined {
  const operation = graphQlOperationOf(documentOf(exchange));
  return operation && [operation.isQuery ? 'query' : 'mutation', operation.field];
}
