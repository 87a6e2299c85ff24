/** The option `fieldsFrom` of `openApi()`: takes request bodies that a document lacks from a second one. */
import { isRecord } from '../../../core/text/plain-data.ts';
import type { ApiDocument, Part } from './document.ts';
import { refuse } from './document.ts';
import { routesOf, type Route } from './routes.ts';

/** @throws CannotRun `BAD_OPENAPI` */
export function withFieldsFrom(other: ApiDocument, document: ApiDocument, routes: readonly Route[]): Route[] {
  const bodies = new Map(routesOf(other).map(({ name, body }) => [name, body]));
  return routes.map((route) => {
    const own = route.body;
    const body = bodies.get(route.name);
    if (!body || isEmpty(body.schema)) return route;
    if (own !== null && !(own.type.includes('json') && isEmpty(document.follow(own.schema)))) return route;
    // Values are drawn in the first document, where the reference would lead to nothing.
    if (JSON.stringify(body.schema).includes('"$ref":'))
      refuse(
        other.place,
        `a field of ${route.name} has a $ref, which fieldsFrom does not follow`,
        'Write its schema in its place.',
      );
    return { ...route, body };
  });
}

function isEmpty({ type = 'object', properties = {}, ...others }: Part): boolean {
  const saysMore = Object.keys(others).some((name) => /Of$|^example|Properties$/.test(name));
  return type === 'object' && isRecord(properties) && Object.keys(properties).length === 0 && !saysMore;
}
