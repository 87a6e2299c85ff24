/** Converts an OpenAPI route to the form that the search for working requests (`../discovered/`) takes. */
import { isRecord } from '../../../core/text/plain-data.ts';
import type { Json } from '../../../core/observe-requests.ts';
import { firstOfEach } from '../../../properties/map-entries.ts';
import type { Route as SearchedRoute } from '../discovered/play/recipe.ts';
import type { Shape } from '../discovered/watch/observed.ts';
import { boundsOf } from '../discovered/watch/validators/json-schema.ts';
import { formatNamed, matching, objectOf, oneOf } from '../discovered/watch/validators/shapes.ts';
import { listOf, type ApiDocument, type Part } from './document.ts';
import { fieldsToSend } from './fields.ts';
import { sentParameters, type Route } from './routes.ts';
import { flattened } from './schemas.ts';
import { usualText } from './texts.ts';
import { DEPTH_MAX, isFile, OPTIONAL_DEPTH_MAX, typeOf } from './values.ts';

/** The most fields of one route, with the optional ones. */
const FIELDS_MAX = 500;
/** So many alternatives of a `oneOf` or an `anyOf` are tried. */
const BRANCHES_MAX = 3;
const PARTS = { path: 'path', query: 'query', header: 'headers', cookie: 'cookies' };
const TYPES = ['string', 'number', 'integer', 'boolean'] as const;

interface Spot {
  readonly name: string;
  readonly depth: number;
  /** The example of an outer object may have a value for it. */
  readonly example?: unknown;
}

/** @param base what stands before the path of the route */
export function searchedRoute(document: ApiDocument, route: Route, base: string): SearchedRoute {
  const { name, method, path, body } = route;
  const all = Array.from({ length: BRANCHES_MAX }, (_, i) => shapeOfRequest(route, new Shapes(document, i)));
  const [shape = {}, ...otherShapes] = firstOfEach(all, (one) => JSON.stringify(one));
  const styles = Object.fromEntries(sentParameters(route, 'query').map((one) => [one.name, one.style]));
  return {
    name,
    method,
    path,
    shape,
    document: { base, styles, otherShapes, ...(body && { type: body.type }) },
  };
}

function shapeOfRequest(route: Route, shapes: Shapes): Shape {
  const parts = Object.entries(PARTS).map(([place, part]) => {
    const fields = sentParameters(route, place).map((one) => ({
      name: place === 'header' ? one.name.toLowerCase() : one.name,
      shape: shapes.of(one.schema, { name: one.name, depth: 1 }),
      isRequired: one.isRequired,
    }));
    return { name: part, shape: objectOf(fields), isRequired: true };
  });
  const { body } = route;
  return objectOf(
    body === null ? parts : [...parts, { name: 'body', shape: shapeOfBody(body, shapes), isRequired: true }],
  );
}

function shapeOfBody({ schema, type }: NonNullable<Route['body']>, shapes: Shapes): Shape {
  const shape = shapes.of(schema, { name: '', depth: 0 });
  if (shape.type !== 'object' || /json|form/.test(type)) return shape;
  // No other media type holds an object.
  return type.startsWith('text/') ? { type: 'string' } : formatNamed('file');
}

class Shapes {
  readonly #document: ApiDocument;
  readonly #branch: number;
  #left = FIELDS_MAX;

  /** @param branch which of several alternatives it takes, from 0 */
  constructor(document: ApiDocument, branch: number) {
    this.#branch = branch;
    this.#document = document;
  }

  of(given: unknown, spot: Spot): Shape {
    this.#left -= 1;
    const schema = flattened(this.#document, given, (all) => all[this.#branch] ?? all[0]);
    const example = spot.example ?? schema['example'] ?? listOf(schema['examples'])[0] ?? schema['default'];
    const type = typeOf(schema);
    const isOpen = Object.keys(schema).every((keyword) => /^(description|title|examples?)$/.test(keyword));
    if (type === 'object' || (isOpen && (spot.depth === 0 || isRecord(example))))
      return this.#object(schema, { ...spot, example });
    if (type === 'array') return this.#array(schema, { ...spot, example });
    if (type === 'file' || isFile(schema)) return formatNamed('file');
    const usual = type === 'string' && spot.depth > 0 ? usualText(schema, spot.name) : undefined;
    return singleShape(schema, isOpen ? undefined : type, example ?? usual);
  }

  #object(schema: Part, { depth, example }: Spot): Shape {
    if (depth > DEPTH_MAX || this.#left < -FIELDS_MAX) return { type: 'object' };
    const given = isRecord(example) ? example : {};
    const required = fieldsToSend(this.#document, schema, () => false);
    const hasOptional = depth <= OPTIONAL_DEPTH_MAX && this.#left > 0;
    const described = new Map([...required, ...fieldsToSend(this.#document, schema, () => hasOptional)]);
    // An example may be all that a document says of an object.
    const fields = described.size > 0 ? described : new Map(Object.keys(given).map((name) => [name, {}]));
    return objectOf(
      [...fields].map(([name, inner]) => ({
        name,
        shape: this.of(inner, { name, depth: depth + 1, example: given[name] }),
        isRequired: described.size === 0 || required.some(([other]) => other === name),
      })),
    );
  }

  #array(schema: Part, { name, depth, example }: Spot): Shape {
    const item = listOf(schema['prefixItems'] ?? schema['items'])[0] ?? schema['items'];
    const inner = { name, depth: depth + 1, example: listOf(example)[0] };
    return { type: 'array', ...boundsOf(schema), items: depth > DEPTH_MAX ? {} : this.of(item, inner) };
  }
}

function singleShape(schema: Part, type: string | undefined, example: unknown): Shape {
  const bounds = boundsOf(schema);
  const known = TYPES.find((one) => one === (type ?? typeof example));
  return {
    ...(known !== undefined && { type: known }),
    ...(known === 'string' && { ...formatNamed(schema['format']), ...matching(schema['pattern']) }),
    ...bounds,
    ...oneOf([oddNumber(schema, bounds)]),
    ...oneOf('const' in schema ? [schema['const']] : listOf(schema['enum'])),
    ...(example != null && { example: JSON.parse(JSON.stringify(example)) as Json }),
  };
}

/** The search counts up from the minimum, in whole numbers. Undefined: those fit. */
function oddNumber(schema: Part, { minimum = 1, maximum = Infinity }: Shape): number | undefined {
  const { multipleOf } = schema;
  if (typeof multipleOf === 'number' && multipleOf > 1)
    return multipleOf * Math.ceil(Math.max(1, minimum) / multipleOf);
  const bounds = ['minimum', 'exclusiveMinimum', 'maximum', 'exclusiveMaximum'].map((name) => schema[name]);
  const [low, high] = bounds.filter((bound) => typeof bound === 'number');
  return minimum > maximum && low !== undefined && high !== undefined ? (low + high) / 2 : undefined;
}
