/** The options of `discovered()`. */
import { inspect } from 'node:util';
import type { Json } from '../../../core/observe-requests.ts';
import { patternOf } from '../../../properties/programs/patterns.ts';
import { checkNames, checkOptions } from '../../engine/author/check-options.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { checkLoad, type CallsOptions, paceOptions } from '../../programs/services/clients/calls.ts';
import { fieldsOf, FILE_TYPES, routesUsedBy, type RouteValues } from './given-values.ts';
import type { Field, Route } from './play/recipe.ts';
import { optional } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

const discoveredOptions = {
  /** Where the service listens: `http://api:3000`. Default: `api`, or else the first program. */
  url: optional<string>(checkUrl),
  /**
   * The routes to call. List those of the sign-up and the login, too. `*` stands for any text. Default: all.
   */
  only: optional<readonly string[]>(checkRoutes),
  /** Routes not to call. */
  except: optional<readonly string[]>(checkRoutes),
  /** Accounts that the set-up has made, each with the fields of its login: `{ email, password }`. */
  accounts: optional<readonly Readonly<Record<string, Json>>[]>(checkAccounts),
  /**
   * By route, with `*` for any text: values that the search cannot find, such as a code, or the id of a row
   * that another route makes ({@link fromResponse}).
   */
  values: optional<{ readonly [route: string]: RouteValues }>(checkAllValues),
  /**
   * The name of a function of the clients' module that creates missing data through the API, such as a filled
   * cart. It gets `{ url, headers }`, where the headers hold the login of the user whose request comes next.
   */
  prepare: optional<string>(checkPrepare),
  /** The number of requests after which the search stops. Default: 1,500, or fewer if it stalls. */
  searchRequests: optional<number>(checkSearchRequests),
};

/** Options of `discovered()`. A route is named as `POST /links/{id}`. */
export interface DiscoveredOptions
  extends Pick<CallsOptions, 'thinkMs' | 'perSecond'>, OptionsOf<typeof discoveredOptions> {}

/** The options on which the learning depends. */
export type Choices = Omit<DiscoveredOptions, 'thinkMs' | 'perSecond'>;

const VALUES_EXAMPLE = "Write values: { 'POST /orders': { body: { coupon: 'SPRING' } } }.";

/** @throws ScenarioError */
export function checkDiscoveredOptions(options: DiscoveredOptions): void {
  if (!isFields(options)) wrong('it takes options', options, "Write discovered({ url: 'http://api:3000' }).");
  checkOptions('discovered()', options, { ...discoveredOptions, ...paceOptions });
  checkLoad(options);
}

function checkSearchRequests(searchRequests: number): void {
  if (!Number.isSafeInteger(searchRequests) || searchRequests < 1)
    wrong('searchRequests must be a positive integer', searchRequests, 'Write searchRequests: 5000.');
}

function checkUrl(url: string): void {
  if (typeof url !== 'string' || !/^https?:\/\/[\w.-]+(:\d+)?\/?$/.test(url) || !URL.canParse(url))
    wrong('url must be the address of a service, without a path', url, "Write url: 'http://api:3000'.");
}

function checkRoutes(list: readonly string[]): void {
  if (!Array.isArray(list) || list.some((one) => typeof one !== 'string'))
    wrong('only and except take lists of routes', list, "Write except: ['DELETE /users/*'].");
}

function checkAccounts(accounts: unknown): void {
  // The value may have a password, so the message does not show it.
  if (!Array.isArray(accounts) || !accounts.every((one) => isFields(one) && Object.keys(one).length > 0))
    throw new ScenarioError(
      'discovered(): accounts takes a list of objects, each with the fields of a login.',
      "Write accounts: [{ email: 'admin@example.com', password: '…' }].",
    );
}

function checkPrepare(prepare: string): void {
  if (typeof prepare !== 'string' || !/^[\w$]+$/.test(prepare))
    wrong(
      "prepare takes the name of a function that the clients' module exports",
      prepare,
      "Write prepare: 'fillCart', and give services() the option client: './client.mjs'.",
    );
}

function checkAllValues(values: Readonly<Record<string, RouteValues>>): void {
  if (!isFields(values)) wrong('values takes an object', typeof values, VALUES_EXAMPLE);
  for (const [route, parts] of Object.entries(values)) checkValues(route, parts);
}

function checkValues(route: string, parts: RouteValues): void {
  if (!isFields(parts)) wrong(`the values of ${route} must be an object`, typeof parts, VALUES_EXAMPLE);
  const names: readonly (keyof RouteValues)[] = ['body', 'path', 'query', 'headers', 'files'];
  checkNames(`values of ${route} in discovered()`, parts, names);
  for (const [part, fields] of Object.entries(parts))
    if (!isFields(fields) && !(part === 'body' && Array.isArray(fields)))
      wrong(`the ${part} of ${route} must be an object`, typeof fields, VALUES_EXAMPLE);
  for (const type of Object.values(parts.files ?? {}))
    if (type !== undefined && !FILE_TYPES.has(type))
      wrong(`a file of ${route} is 'png', 'jpeg', 'pdf' or 'csv'`, type, "Write files: { photo: 'png' }.");
}

/** @throws ScenarioError if a pattern of the options fits no route, or a value comes from an unknown one */
export function checkPatterns(routes: readonly Route[], choices: Choices): void {
  const { only = [], except = [], values = {}, prepare } = choices;
  const [first] = routes;
  if (first === undefined) return;
  const givers = routesUsedBy(values).filter((name) => name !== prepare);
  const unknown =
    [...only, ...except, ...Object.keys(values)].find(
      (pattern) => !routes.some((route) => fits(route, pattern)),
    ) ?? givers.find((name) => !routes.some((route) => route.name === name));
  if (unknown !== undefined)
    throw new ScenarioError(
      `discovered(): the program has no route "${unknown}".`,
      `Write a route as "${first.name}".`,
    );
  const unwanted = givers.find((name) => !isWanted({ name }, choices));
  if (unwanted !== undefined)
    throw new ScenarioError(
      `discovered(): values needs the response of ${unwanted}, but only or except leaves that route out.`,
      'Change those options so that the route is called.',
    );
}

export function isWanted(route: Pick<Route, 'name'>, { only, except = [] }: Choices): boolean {
  const isAmong = (patterns: readonly string[]): boolean => patterns.some((pattern) => fits(route, pattern));
  return (only === undefined || isAmong(only)) && !isAmong(except);
}

export function fieldsGivenFor(route: Route, { values = {} }: Choices): readonly Field[] {
  if (route.isFunction) return [];
  const all = Object.entries(values).flatMap(([pattern, parts]) =>
    fits(route, pattern) ? fieldsOf(parts, route) : [],
  );
  // A pattern such as `POST *` also fits the route whose response the others use.
  return all.filter(({ source }) => source.type !== 'result' || source.route !== route.name);
}

function fits({ name }: Pick<Route, 'name'>, pattern: string): boolean {
  return patternOf(pattern).test(name);
}

function isFields(value: unknown): boolean {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function wrong(what: string, value: unknown, next: string): never {
  throw new ScenarioError(`discovered(): ${what}; got ${inspect(value)}.`, next);
}
