/** Draws the request of one call of a route. */
import type { CallContext } from '../services/calls.ts';
import type { HttpCall } from '../services/http-calls.ts';
import { ownersOf } from '../services/known-values.ts';
import type { ApiDocument } from './document.ts';
import type { Route } from './routes.ts';
import { Values } from './values.ts';

/** The login and the client set these. */
const OWN_HEADERS = /^(accept|authorization|content-(type|length)|cookie|host)$/i;

/** @param base what stands before the path of each route */
export function drawRequest(
  document: ApiDocument,
  route: Route,
  base: string,
  context: CallContext,
): HttpCall {
  const values = new Values(document, context);
  const ownerAt = (path: string): string => ownersOf(path).at(-1) ?? '';
  const owner = ownerAt(route.path);
  const drawn = (place: string): [string, unknown][] =>
    route.parameters
      .filter((one) => one.place === place && !(place === 'header' && OWN_HEADERS.test(one.name)))
      .filter(({ isRequired }) => isRequired || values.sendsOptional())
      .map(({ name, schema }) => [name, values.any(schema, { name, owner, depth: 1 })]);
  const inPath = route.parameters
    .filter(({ place, name }) => place === 'path' && route.path.includes(`{${name}}`))
    .map(({ name, schema }): [string, unknown] => {
      const spot = { name, owner: ownerAt(route.path.split(`{${name}}`)[0]!), depth: 1 };
      return [name, 'enum' in schema ? values.any(schema, spot) : values.known(schema, spot)];
    });
  const [query, headers] = [drawn('query'), drawn('header')];
  const { body } = route;
  return {
    base,
    ...(inPath.length > 0 && { path: Object.fromEntries(inPath) }),
    ...(query.length > 0 && { query: Object.fromEntries(query) }),
    ...(headers.length > 0 && { headers: Object.fromEntries(headers) }),
    ...(body !== null && body.type !== 'application/json' && { type: body.type }),
    ...(body !== null && { body: values.any(body.schema, { name: '', owner, depth: 0 }) }),
  };
}
