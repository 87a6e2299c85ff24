/** Reads the arguments of a request as named fields, and writes other values into them. */
import assert from 'node:assert';
import { percentDecoded } from '../../../../core/text/plain-data.ts';
import type { Json } from '../../../../core/observe-requests.ts';
import { isIdempotencyHeader } from '../../../../core/text/shapes.ts';
import type { Users } from '../../../../properties/backends/atomic/findings.ts';
import { mayNameUser, mayOnlyEnd } from '../../../../properties/programs/requests/name-hints.ts';
import { graphQlOperationsIn } from '../../../../sim/programs/wire/graphql.ts';
import { singular } from '../../../programs/services/clients/response-values.ts';
import type { HttpRequest, Request } from '../plan/trial.ts';
import { bodyFormatOf } from './bodies.ts';

export type Value = string | number | boolean;
/** By their places: `path 2`, `query page`, `header idempotency-key`, `body items 0 id`, or `user`. */
export type Fields = ReadonlyMap<string, Value>;

/** All headers that say who asks are one field. */
export const USER = 'user';

/** HTTP and its extensions give these a meaning, and a program does not. */
const STANDARD_HEADER =
  /^(:|accept|content-|sec-|if-|grpc-|x-stormglass-)|^(x-forwarded-(for|host|port|proto)|authorization|cookie|host|connection|keep-alive|user-agent|origin|referer|te|transfer-encoding|cache-control|pragma|range|priority|dnt|expect|upgrade.*|x-requested-with)$/;

export function customHeadersOf({ http }: Request): HttpRequest['headers'] {
  return http?.headers.filter(([name]) => !STANDARD_HEADER.test(name)) ?? [];
}

/** Its custom headers that neither say who asks nor have an id. A signature is one of them. */
export function unknownHeadersOf(request: Request): HttpRequest['headers'] {
  return customHeadersOf(request).filter(([name]) => !namesUser(name, request) && !hasId(name, request));
}

function namesUser(header: string, { headerRoles }: Request): boolean {
  if (STANDARD_HEADER.test(header)) return header === 'authorization' || header === 'cookie';
  return headerRoles?.users.includes(header) ?? (mayNameUser(header) && !isIdempotencyHeader(header));
}

function hasId(header: string, { headerRoles }: Request): boolean {
  return isIdempotencyHeader(header) || (headerRoles?.ids.includes(header) ?? header === 'x-request-id');
}

export function fieldsOf(request: Request): Fields {
  const fields = new Map<string, Value>();
  rewritten(request, (name, value) => {
    fields.set(name, value);
    return value;
  });
  return fields;
}

export function withFields(request: Request, values: Fields): Request {
  const isSame = [...fieldsOf(request)].every(([name, value]) => (values.get(name) ?? value) === value);
  return isSame ? request : rewritten(request, (name, value) => values.get(name) ?? value);
}

/** The word by which other routes may know a field: `orderid` for `/orders/*` and for `order_id`. */
export function labelOf(field: string, { route }: Request): string {
  const [place, ...rest] = field.split(' ');
  const plain = (name: string): string =>
    name
      .toLowerCase()
      .replace(/[^a-z]/g, '')
      .replace(/s$/, '');
  if (place !== 'path') return plain(rest.findLast((name) => !/^\d+$/.test(name)) ?? field);
  const [before = '', own = ''] = segmentsOf(route).slice(Number(rest[0]) - 1);
  return own === '*' || own === '{id}' ? `${plain(before)}id` : plain(own);
}

/**
 * Whether the names of two fields say that they hold the same sort of value: `/segments/{id}`, `segments` and
 * `segmentIds` do, and `userId` and `userName` do not.
 */
export function areNamedAlike(field: string, request: Request, otherField: string, other: Request): boolean {
  const own = sortOf(field, request);
  const theirs = sortOf(otherField, other);
  const isSameKey = own.key === theirs.key || own.key === '' || theirs.key === '';
  return own.thing !== '' && own.thing === theirs.thing && isSameKey;
}

function sortOf(field: string, request: Request): { readonly thing: string; readonly key: string } {
  const [, thing = '', key = ''] = /^(.*?)(uuid|id|name|slug)?$/.exec(labelOf(field, request)) ?? [];
  const [place, index] = field.split(' ');
  return {
    thing: singular(place === 'path' ? (segmentsOf(request.route)[Number(index) - 1] ?? '') : thing),
    key,
  };
}

/**
 * Values of the call's argument, and parts with digits, are ids.
 * @param op of the call that sent it
 * @param names further ids
 */
export function routeOf(
  { method, target, version, ...rest }: HttpRequest,
  op: unknown,
  names: ReadonlySet<string> = new Set(),
): string {
  const given = Object.entries(op as object).flatMap(([name, value]) =>
    name === 'f' || name === 'function' ? [] : [value as unknown],
  );
  const isId = (part: string): boolean =>
    given.some((value) => typeof value === 'string' && encodeURIComponent(value) === part) ||
    (/[\d@%]/.test(part) && !/^(v\d+|[\w.]+\.[A-Z]\w*)$/.test(part)) ||
    (/^[\w-]{20,}$/.test(part) && /[A-Z]/.test(part) && version === 1);
  // A menu or a list of permissions may name the fixed parts of a path. An id seldom follows another one.
  const isName = (parts: readonly string[], i: number): boolean =>
    names.has(parts[i] ?? '') &&
    !isId(parts[i - 1] ?? '') &&
    !isName(parts, i - 1) &&
    (i > 1 || parts.length === 2);
  const path = target
    .replace(/\?.*/s, '')
    .split('/')
    .map((part, i, parts) => (part !== '' && (isId(part) || isName(parts, i)) ? '*' : part));
  const [operation] = graphQlOperationsIn(rest.body);
  return `${method} ${path.join('/')}${operation === undefined ? '' : ` ${operation.alias}`}`;
}

/** Whether the second request only asks again for the state that the first asks for. */
export function asksAgain(a: Request, b: Request): boolean {
  if (a.route !== b.route) return false;
  if (a.route.startsWith('DELETE ')) return a.http?.target === b.http?.target;
  if (formatHttpRequest(a) !== formatHttpRequest(b)) return false;
  // Without a user, only the steps of a request can show that it ends something.
  return a.route.startsWith('PUT ')
    ? usersOf(a, b) !== 'two'
    : mayOnlyEnd(a.route) && usersOf(a, b) === 'one';
}

export function usersOf(a: Request, b: Request): Users {
  const [first, other] = [a, b].map((request) => fieldsOf(request).get(USER));
  if (first !== other) return 'two';
  return first === undefined ? 'none' : 'one';
}

/** Whether both are a PUT to one target, whatever their bodies. */
export function putsSameTarget(a: Request, b: Request): boolean {
  return a.http?.method === 'PUT' && b.http?.method === 'PUT' && a.http.target === b.http.target;
}

/** For people: the method, the target and the body. */
export function formatHttpRequest(request: Request): string {
  if (request.http === undefined) {
    const { f: _f, function: _function, ...argument } = request.op as { readonly [name: string]: unknown };
    return `${request.call}(${JSON.stringify(argument)})`;
  }
  const { method, target, body } = request.http;
  const value = bodyFormatOf(request.http)?.read(body);
  if (isGraphQl(request))
    return `${request.route} ${JSON.stringify((value as { variables?: Json }).variables ?? value)}`;
  return `${method} ${target} ${value == null ? '' : JSON.stringify(value)}`.trim();
}

/** Its route ends with the name of its operation. */
export function isGraphQl({ route, http }: Request): boolean {
  return /^\S+ \S+ \w/.test(route) && http?.body.startsWith('{') === true;
}

type Rewrite = (name: string, value: Value) => Value;

function rewritten(request: Request, rewrite: Rewrite): Request {
  if (request.http === undefined) {
    const { f, function: called, ...argument } = request.op as { readonly [name: string]: Json };
    const fields = rewrittenJson(argument, 'body', rewrite) as object;
    return { ...request, op: { f, ...(called !== undefined && { function: called }), ...fields } };
  }
  const { http, route } = request;
  const target = rewrittenTarget(http.target, route, rewrite);
  const headers = rewrittenHeaders(http.headers, request, rewrite);
  const format = bodyFormatOf(http);
  const value = format?.read(http.body) ?? null;
  // The operation is a part of the route, and no argument.
  const isFixed = (name: string): boolean =>
    /^body (operationName|jsonrpc)$/.test(name) || (name === 'body query' && isGraphQl(request));
  const changed =
    value === null
      ? null
      : rewrittenJson(value, 'body', (name, leaf) => (isFixed(name) ? leaf : rewrite(name, leaf)));
  const isSame = JSON.stringify(changed) === JSON.stringify(value);
  const body = isSame ? http.body : (format?.write(changed) ?? http.body);
  return { ...request, http: { ...http, target, headers, body } };
}

function segmentsOf(route: string): readonly string[] {
  const [, path] = route.split(' ');
  assert(path !== undefined, 'a route of HTTP has a method and a path');
  return path.split('/');
}

function rewrittenTarget(target: string, route: string, rewrite: Rewrite): string {
  const [path = '', search] = target.split(/\?(.*)/s);
  const parts = path.split('/');
  const template = segmentsOf(route);
  const rewriteText = (name: string, text: string): string => {
    const value = percentDecoded(text);
    const changed = rewrite(name, percentDecoded(text));
    return changed === value ? text : encodeURIComponent(changed);
  };
  // The route of an OpenAPI document lacks the base path.
  const offset = parts.length - template.length;
  const own = parts.map((part, i) =>
    /^(\*|\{.*\})$/.test(template[i - offset] ?? '') ? rewriteText(`path ${i - offset}`, part) : part,
  );
  const query = search?.replace(
    /([^&=]+)=([^&]*)/g,
    (_, name: string, text: string) => `${name}=${rewriteText(`query ${name}`, text)}`,
  );
  return `${own.join('/')}${query === undefined ? '' : `?${query}`}`;
}

function rewrittenHeaders(
  headers: HttpRequest['headers'],
  request: Request,
  rewrite: Rewrite,
): HttpRequest['headers'] {
  const own = headers.filter(([name]) => namesUser(name, request));
  const user = own.length === 0 ? [] : (JSON.parse(String(rewrite(USER, JSON.stringify(own)))) as typeof own);
  const others = headers
    .filter((header) => !own.includes(header))
    .map(
      ([name, value]) =>
        [name, hasId(name, request) ? String(rewrite(`header ${name}`, value)) : value] as const,
    );
  return [...others, ...user];
}

function rewrittenJson(value: Json, name: string, rewrite: Rewrite): Json {
  if (value === null) return null;
  if (Array.isArray(value)) return value.map((item: Json, i) => rewrittenJson(item, `${name} ${i}`, rewrite));
  if (typeof value === 'object')
    return Object.fromEntries(
      Object.entries(value).map(([key, member]) => [key, rewrittenJson(member, `${name} ${key}`, rewrite)]),
    );
  const changed = rewrite(name, value);
  // A path has a number as text, and a body may want it as a number.
  if (typeof value === 'string') return String(changed);
  return typeof value === 'number' && Number.isFinite(Number(changed)) ? Number(changed) : changed;
}

/** The values of requests. They are no noise. */
export function textsOf(requests: readonly Request[]): readonly string[] {
  return requests.flatMap((request) => [
    formatHttpRequest(request),
    ...[...fieldsOf(request).values()].map(String),
  ]);
}
