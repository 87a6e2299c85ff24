/** Turns the option `values` of `discovered()` into the fields of requests. */
import { inspect } from 'node:util';
import type { Json } from '../../../core/observe-requests.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { FILE } from '../../programs/services/clients/uploads.ts';
import type { Field, Route } from './play/recipe.ts';
import type { Place } from './watch/observed.ts';

/** Stands for a value in the response of another route. {@link fromResponse} makes it. */
export type ResponseValue = { readonly $response: string; readonly at: string };

/** The value of a field in the option `values`. `undefined` leaves the field out of the request. */
export type GivenValue =
  | Json
  | ResponseValue
  | undefined
  | readonly GivenValue[]
  | { readonly [name: string]: GivenValue };

/** What you state about the requests of one route. The search fills in the fields that you leave out. */
export interface RouteValues {
  /** Fields of the body. For GraphQL, these are the variables. */
  readonly body?: Readonly<Record<string, GivenValue>> | readonly GivenValue[];
  /** Parameters of the path, such as `id` in `/orders/{id}`. */
  readonly path?: Readonly<Record<string, GivenValue>>;
  /** Parameters of the query. */
  readonly query?: Readonly<Record<string, GivenValue>>;
  /** Headers, such as an API key. */
  readonly headers?: Readonly<Record<string, GivenValue>>;
  /** The type of a small file to upload, by the name of its field: `{ receipt: 'pdf' }`. */
  readonly files?: Readonly<Record<string, 'png' | 'jpeg' | 'pdf' | 'csv' | undefined>>;
}

/** The keys of `UPLOADS`, by the names that the option has for them. */
export const FILE_TYPES: ReadonlyMap<unknown, string> = new Map([
  ['png', FILE],
  ['jpeg', '$jpeg'],
  ['pdf', '$pdf'],
  ['csv', '$csv'],
]);

/**
 * A value for the option `values` of `discovered()` that another route returns. Stormglass sends that route
 * first: `{ addressId: fromResponse('POST /addresses', 'data.id') }`.
 * @param route a route, or the name of the function in the option `prepare`
 * @param path the fields of the response's body that lead to the value, joined by dots. The first item of a
 *   list is `0`
 * @throws ScenarioError if an argument is no text
 */
export function fromResponse(route: string, path: string): ResponseValue {
  if (typeof route === 'string' && typeof path === 'string' && path !== '')
    return { $response: route, at: path };
  throw new ScenarioError(
    `fromResponse() takes a route and the path of a value in its response; got ${inspect(route)} and ${inspect(path)}.`,
    "Write fromResponse('POST /addresses', 'data.id').",
  );
}

/** The routes whose responses this value uses, at any depth. */
export function routesUsedBy(value: unknown): readonly string[] {
  if (isResponseValue(value)) return [value.$response];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(routesUsedBy) : [];
}

export function fieldsOf(values: RouteValues, route: Route): readonly Field[] {
  const placeOf = (part: string, name: string): Place => {
    if (part === 'body' && route.operation !== undefined) return [part, 'variables', name];
    return [part, part === 'headers' ? name.toLowerCase() : name];
  };
  return Object.entries(values).flatMap(([part, fields]: [string, object]) =>
    Object.entries(fields).flatMap(([name, value]: [string, GivenValue]) =>
      fieldsAt(placeOf(part, name), part === 'files' ? FILE_TYPES.get(value) : value),
    ),
  );
}

/** An object or a list stays one value, unless a part of it comes from a response. */
function fieldsAt(at: Place, value: GivenValue): readonly Field[] {
  if (value === undefined) return [{ at, source: { type: 'absent' } }];
  if (isResponseValue(value)) {
    const place = ['body', ...value.at.split(/[.[\]]+/).filter((name) => name !== '')];
    return [{ at, source: { type: 'result', route: value.$response, at: place } }];
  }
  if (routesUsedBy(value).length === 0) return [{ at, source: { type: 'fixed', value: value as Json } }];
  return Object.entries(value as object).flatMap(([name, inner]) =>
    fieldsAt([...at, name], inner as GivenValue),
  );
}

function isResponseValue(value: unknown): value is ResponseValue {
  return '$response' in Object(value);
}
