/** Draws the request of one call of a route. */
import type { HttpCall, Joined } from '../services/http-calls.ts';
import { ownersOf } from '../services/known-values.ts';
import type { ApiDocument } from './document.ts';
import { isPart } from './document.ts';
import type { Parameter, Route } from './routes.ts';
import type { DrawContext } from './values.ts';
import { Values } from './values.ts';

type Pair = readonly [name: string, value: unknown];

/** The login and the client set these. */
const OWN_HEADERS = /^(accept|authorization|content-(type|length)|cookie|host)$/i;

/** @param base what stands before the path of each route */
export function drawRequest(
  document: ApiDocument,
  route: Route,
  base: string,
  context: DrawContext,
): HttpCall {
  const values = new Values(document, context);
  const ownerAt = (path: string): string => ownersOf(path).at(-1) ?? '';
  const owner = ownerAt(route.path);
  const drawn = (place: string, pairs = asOnePair): Pair[] =>
    route.parameters
      .filter((one) => one.place === place && !(place === 'header' && OWN_HEADERS.test(one.name)))
      .filter(({ isRequired }) => isRequired || values.sendsOptional())
      .flatMap((one) => pairs(one, values.any(one.schema, { name: one.name, owner, depth: 1 })));
  const inPath = route.parameters
    .filter(({ place, name }) => place === 'path' && route.path.includes(`{${name}}`))
    .map(({ name, schema }): Pair => {
      const spot = { name, owner: ownerAt(route.path.split(`{${name}}`)[0]!), depth: 1 };
      return [name, 'enum' in schema ? values.any(schema, spot) : values.known(schema, spot)];
    });
  const query = drawn('query', inQuery);
  const headers = drawn('header');
  const cookies = drawn('cookie');
  const { body } = route;
  const drawnBody = body === null ? undefined : values.any(body.schema, { name: '', owner, depth: 0 });
  const kinds = route.parameters.flatMap(({ name, kind }) =>
    kind === undefined ? [] : [[name, kind] as const],
  );
  return {
    base,
    ...(inPath.length > 0 && { path: Object.fromEntries(inPath) }),
    ...(query.length > 0 && { query: Object.fromEntries(query) }),
    ...(headers.length > 0 && { headers: Object.fromEntries(headers) }),
    ...(cookies.length > 0 && { cookies: Object.fromEntries(cookies) }),
    ...(body !== null && body.type !== 'application/json' && { type: body.type }),
    ...(body !== null && { body: drawnBody }),
    ...(body !== null &&
      route.method !== 'DELETE' && {
        kinds: Object.fromEntries([...kinds, ...values.kinds]),
        limits: Object.fromEntries(values.limits),
      }),
  };
}

function asOnePair({ name }: Parameter, value: unknown): Pair[] {
  return [[name, value]];
}

function inQuery({ name, style }: Parameter, value: unknown): Pair[] {
  const isObject = isPart(value) && !('$known' in value);
  if (style === 'json') return [[name, Array.isArray(value) ? [value] : value]];
  if (style === 'deep') return inBrackets(name, value);
  if (style === 'exploded') return isObject ? Object.entries(value) : [[name, value]];
  const items: unknown = isObject ? Object.entries(value).flat() : value;
  return [[name, Array.isArray(items) ? ({ $joined: items, ...style } satisfies Joined) : value]];
}

function inBrackets(name: string, value: unknown): Pair[] {
  if (typeof value !== 'object' || value === null || '$known' in value) return [[name, value]];
  return Object.entries(value).flatMap(([key, inner]) => inBrackets(`${name}[${key}]`, inner));
}
