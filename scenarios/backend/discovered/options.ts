/** The options of `discovered()`. */
import { inspect } from 'node:util';
import type { Json } from '../../../core/observe-requests.ts';
import { patternOf } from '../../../properties/patterns.ts';
import { checkNames } from '../../engine/author/check-names.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import type { CallsOptions } from '../../programs/services/calls.ts';
import type { Field, Route } from './play/recipe.ts';

/** Options of `discovered()`. A route is named as `POST /links/{id}`. */
export interface DiscoveredOptions extends Pick<CallsOptions, 'thinkMs' | 'perSecond'> {
  /** Where the service listens: `http://api:3000`. Default: `api`, or else the first program. */
  readonly url?: string;
  /** The routes to call, with those of the sign-up and the login. `*` stands for any text. Default: all. */
  readonly only?: readonly string[];
  /** Routes not to call. */
  readonly except?: readonly string[];
  /** Accounts that the set-up has made, each with the fields of its login: `{ email, password }`. */
  readonly accounts?: readonly Readonly<Record<string, Json>>[];
  /** By route, with `*` for any text: values that the search cannot find, such as a code or a key. */
  readonly values?: {
    readonly [route: string]: {
      readonly body?: Readonly<Record<string, Json>>;
      readonly path?: Readonly<Record<string, Json>>;
      readonly query?: Readonly<Record<string, Json>>;
      readonly headers?: Readonly<Record<string, Json>>;
    };
  };
  /** The most requests of the search before the first seed. Default: 1,500, or fewer if it stalls. */
  readonly searchRequests?: number;
}

/** The options on which the learning depends. */
export type Choices = Omit<DiscoveredOptions, 'thinkMs' | 'perSecond'>;

const VALUES_EXAMPLE = "Write values: { 'POST /orders': { body: { coupon: 'SPRING' } } }.";

/** @throws ScenarioError */
export function checkOptions(options: DiscoveredOptions): void {
  if (!isFields(options)) wrong('it takes options', options, "Write discovered({ url: 'http://api:3000' }).");
  const names = {
    url: true,
    only: true,
    except: true,
    accounts: true,
    values: true,
    searchRequests: true,
    thinkMs: true,
    perSecond: true,
  } as const;
  checkNames('options of discovered()', options, names);
  const {
    url = 'http://api',
    only = [],
    except = [],
    accounts = [],
    values = {},
    searchRequests = 1,
  } = options;
  if (!Number.isSafeInteger(searchRequests) || searchRequests < 1)
    wrong('searchRequests must be a positive integer', searchRequests, 'Write searchRequests: 5000.');
  if (typeof url !== 'string' || !/^https?:\/\/[\w.-]+(:\d+)?\/?$/.test(url) || !URL.canParse(url))
    wrong('url must be the address of a service, without a path', url, "Write url: 'http://api:3000'.");
  for (const list of [only, except])
    if (!Array.isArray(list) || list.some((one) => typeof one !== 'string'))
      wrong('only and except take lists of routes', list, "Write except: ['DELETE /users/*'].");
  // The value may have a password, so the message does not show it.
  if (!Array.isArray(accounts) || !accounts.every((one) => isFields(one) && Object.keys(one).length > 0))
    throw new ScenarioError(
      'discovered(): accounts takes a list of objects, each with the fields of a login.',
      "Write accounts: [{ email: 'admin@example.com', password: '…' }].",
    );
  if (!isFields(values)) wrong('values takes an object', typeof values, VALUES_EXAMPLE);
  for (const [route, parts] of Object.entries(values)) {
    if (!isFields(parts)) wrong(`the values of ${route} must be an object`, typeof parts, VALUES_EXAMPLE);
    checkNames(`values of ${route} in discovered()`, parts, {
      body: true,
      path: true,
      query: true,
      headers: true,
    });
    const [part] = Object.entries(parts).find(([, fields]) => !isFields(fields)) ?? [];
    if (part !== undefined)
      wrong(`the ${part} of ${route} must be an object`, typeof parts[part as 'body'], VALUES_EXAMPLE);
  }
}

/** @throws ScenarioError if a pattern of the options fits no route */
export function checkPatterns(
  routes: readonly Route[],
  { only = [], except = [], values = {} }: Choices,
): void {
  const unknown = [...only, ...except, ...Object.keys(values)].find(
    (pattern) => !routes.some((route) => fits(route, pattern)),
  );
  const [first] = routes;
  if (unknown !== undefined && first !== undefined)
    throw new ScenarioError(
      `discovered(): the program has no route "${unknown}".`,
      `Write a route as "${first.name}".`,
    );
}

export function isWanted(route: Route, { only, except = [] }: Choices): boolean {
  const isAmong = (patterns: readonly string[]): boolean => patterns.some((pattern) => fits(route, pattern));
  return (only === undefined || isAmong(only)) && !isAmong(except);
}

export function fieldsGivenFor(route: Route, { values = {} }: Choices): readonly Field[] {
  const placeOf = (part: string, name: string): readonly string[] => {
    if (part === 'body' && route.operation !== undefined) return [part, 'variables', name];
    return [part, part === 'headers' ? name.toLowerCase() : name];
  };
  return Object.entries(values)
    .flatMap(([pattern, parts]) => (fits(route, pattern) ? Object.entries(parts) : []))
    .flatMap(([part, fields]) =>
      Object.entries(fields).map(([name, value]): Field => ({
        at: placeOf(part, name),
        source: { type: 'fixed', value },
      })),
    );
}

function fits({ name }: Route, pattern: string): boolean {
  return patternOf(pattern).test(name);
}

function isFields(value: unknown): boolean {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function wrong(what: string, value: unknown, next: string): never {
  throw new ScenarioError(`discovered(): ${what}; got ${inspect(value)}.`, next);
}
