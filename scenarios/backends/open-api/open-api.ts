/** A workload that calls the routes of an OpenAPI document. */
import { inspect } from 'node:util';
import { escapeRegExp } from '../../../core/text/plain-text.ts';
import { zeroCounts } from '../../../reports/result/counts/counters.ts';
import { checkOptions } from '../../engine/author/check-options.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import type { Learner, Workload } from '../../programs/types.ts';
import { searchDocumented } from '../discovered/documented.ts';
import { fileOfCaller } from '../../engine/input/caller-folder.ts';
import type { CallFields, CallsOptions } from '../../programs/services/clients/calls.ts';
import { calls, checkLoad, callsOptions } from '../../programs/services/clients/calls.ts';
import { lazyWorkload } from '../../programs/services/clients/lazy-workload.ts';
import {
  withComputedHeaders,
  type HeadersOption,
  headersOption,
} from '../../programs/services/clients/signing.ts';
import { ApiDocument, refuse } from './document.ts';
import { withFieldsFrom } from './missing-fields.ts';
import { offeredAt } from './offered.ts';
import { drawRequest } from './requests.ts';
import type { Route } from './routes.ts';
import { basePathOf, routesOf } from './routes.ts';
import { searchedRoute } from './shapes.ts';
import type { DrawContext } from './values.ts';
import { optional, pick } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

const openApiOptions = {
  /**
   * Where the service listens: `http://api:3000`. With a path, that replaces the base path of the document.
   * Default: the host of the document's address.
   */
  url: optional<string>(),
  /** The routes to call. `*` stands for any text. Default: all. */
  only: optional<readonly string[]>(),
  /** Routes not to call. */
  except: optional<readonly string[]>(),
  /**
   * The file of a second document, which supplies the request bodies that the first one does not describe.
   */
  fieldsFrom: optional<string>(),
};

/** Options of `openApi()`. A route is named as `POST /links/{id}`, also in `weights`. */
export interface OpenApiOptions
  extends Omit<CallsOptions, 'readers'>, HeadersOption, OptionsOf<typeof openApiOptions> {}

const ADDRESS = /^https?:\/\/[^/]/;
const EXAMPLE = "Write openApi('../openapi.yaml', { url: 'http://api:3000' }).";

/**
 * A workload that calls each route of an OpenAPI 2 or 3 document, with values that fit its schemas. Ids that
 * a response returns are used in later calls.
 * @param source a file with JSON or YAML, or a JavaScript module that exports the document, relative to the
 *   file that calls `openApi()`. Or the address at which a service offers it: `http://api:3000/docs`
 * @throws ScenarioError for invalid arguments. Runs throw CannotRun `BAD_OPENAPI` for an unreadable document
 */
export function openApi(source: string, options: OpenApiOptions = {}): Workload {
  checkArguments(source, options);
  const { fieldsFrom } = options;
  const located = {
    ...options,
    ...(fieldsFrom !== undefined && { fieldsFrom: fileOfCaller(openApi, fieldsFrom) }),
  };
  const file = ADDRESS.test(source) ? undefined : fileOfCaller(openApi, source);
  const make = (learner: Learner): Workload =>
    file === undefined
      ? callsOf(offeredAt(source, learner), { ...located, url: options.url ?? new URL(source).origin })
      : callsOf(ApiDocument.inFile(file), located);
  return withComputedHeaders(lazyWorkload(make, searchDocumented), options, 'openApi()');
}

function checkArguments(source: string, options: OpenApiOptions): void {
  const ofCalls = pick(callsOptions, ['thinkMs', 'perSecond', 'weights']);
  checkOptions('openApi()', options, { ...openApiOptions, ...headersOption, ...ofCalls });
  checkLoad(options);
  const wrong = (what: string, value: unknown, next = EXAMPLE): never => {
    throw new ScenarioError(`openApi(): ${what}; got ${inspect(value)}.`, next);
  };
  if (typeof source !== 'string') wrong('it takes a file or an address', source);
  const { url = source, only = [], except = [], fieldsFrom = '' } = options;
  if (typeof fieldsFrom !== 'string')
    wrong('fieldsFrom takes a file', fieldsFrom, "Write fieldsFrom: './openapi.yaml'.");
  if (!ADDRESS.test(url) || !URL.canParse(url)) wrong('url must be the address of the service', options.url);
  for (const list of [only, except])
    if (!Array.isArray(list) || list.some((one) => typeof one !== 'string'))
      wrong('only and except take lists of routes', list, "Write except: ['DELETE /users/*'].");
}

function callsOf(
  document: ApiDocument,
  { url, only, except = [], fieldsFrom, headers: _, ...options }: OpenApiOptions,
): Workload {
  const listed = routesOf(document);
  const all =
    fieldsFrom === undefined ? listed : withFieldsFrom(ApiDocument.inFile(fieldsFrom), document, listed);
  if (all.length === 0) refuse(document.place, 'it has no route');
  const named = (patterns: readonly string[]): readonly Route[] =>
    patterns.flatMap((pattern) => routesLike(pattern, all, document));
  const wanted = only === undefined ? all : named(only);
  const unwanted = named(except);
  const routes = all.filter((one) => wanted.includes(one) && !unwanted.includes(one));
  if (routes.length === 0) refuse(document.place, 'only and except leave no route', 'Name other routes.');
  const { origin, pathname } = new URL(url!);
  const hasPath = pathname !== '/' || url!.endsWith('/');
  const baseOf = (route: Route): string =>
    origin + (hasPath ? pathname.replace(/\/$/, '') : (route.basePath ?? basePathOf(document.root)));
  const draw = (route: Route) => (context: DrawContext) =>
    drawRequest(document, route, baseOf(route), context) as unknown as CallFields;
  const draws = Object.fromEntries(routes.map((route) => [route.name, draw(route)]));
  const warnings = warningsOf(document);
  let searched: Workload['documented'];
  return {
    ...calls(draws, options),
    ...(warnings.length > 0 && { counters: zeroCounts({ 'document-warnings': warnings }) }),
    get documented() {
      return (searched ??= routes.map((route) => searchedRoute(document, route, baseOf(route))));
    },
  };
}

function warningsOf(document: ApiDocument): readonly string[] {
  const broken = document.brokenReferences();
  if (broken.length === 0) return [];
  const lead = broken.length === 1 ? 'a reference leads' : `${broken.length} references lead`;
  return [`${document.place}: ${lead} nowhere, so requests may lack fields: ${broken.join(', ')}`];
}

function routesLike(pattern: string, routes: readonly Route[], { place }: ApiDocument): readonly Route[] {
  const parts = pattern.split('*').map(escapeRegExp);
  const expression = new RegExp(`^${parts.join('.*')}$`);
  const found = routes.filter(({ name }) => expression.test(name));
  if (found.length > 0) return found;
  return refuse(place, `it has no route "${pattern}"`, `Write a route as "${routes[0]!.name}".`);
}
