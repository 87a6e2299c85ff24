/** Generates a random request for one route of an OpenAPI document. */
import type { HttpCall } from '../../programs/services/clients/http-calls.ts';
import { ownersOf } from '../../programs/services/clients/known-values.ts';
import { inQuery, type Pair } from '../../programs/services/clients/query-styles.ts';
import type { ApiDocument } from './document.ts';
import { sentParameters, type Route } from './routes.ts';
import type { DrawContext } from './values.ts';
import { Values } from './values.ts';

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
  const drawn = (place: string): Pair[] =>
    sentParameters(route, place)
      .filter(({ isRequired }) => isRequired || values.sendsOptional())
      .flatMap(({ name, schema, style }) => {
        const value = values.any(schema, { name, owner, depth: 1 });
        return place === 'query' ? inQuery(name, value, style) : [[name, value]];
      });
  const inPath = sentParameters(route, 'path').map(({ name, schema }): Pair => {
    const spot = { name, owner: ownerAt(route.path.split(`{${name}}`)[0]!), depth: 1 };
    return [name, 'enum' in schema ? values.any(schema, spot) : values.known(schema, spot)];
  });
  const query = drawn('query');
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
