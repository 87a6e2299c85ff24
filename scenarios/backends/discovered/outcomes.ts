/** What `discovered()` has learnt, as plain data for the cache: which routes work, and why others do not. */
import type { Sent } from './play/call-log.ts';
import type { Lack } from './play/player.ts';
import { isSafe, type Book } from './play/recipe.ts';
import type { Rehearsal, WalkCall } from './rehearsal.ts';
import { isUnwelcome, lookupsOfFields, type Attempt } from './search/attempt.ts';
import type { Climb } from './search/climb.ts';
import { messageOf } from './search/complaint.ts';
import type { Dependency } from './search/needs.ts';
import type { Search } from './search/search.ts';
import { circumstancesOf, requestTextOf, valuesHintOf } from './shown-request.ts';

/** Why a write does not work. */
export type Cause =
  | 'login'
  | 'role'
  | 'row'
  | 'values'
  | 'error'
  | 'unchanged'
  | 'limit'
  | 'again'
  | 'unsupported'
  | 'left out'
  | 'not sent';

export interface Refusal {
  readonly route: string;
  readonly cause: Cause;
  /** With its status. */
  readonly message: string;
  /** Empty: unknown. */
  readonly line: string;
  /** The request that got furthest, and who sent it after which other requests. */
  readonly request?: string;
  readonly circumstances?: string;
  /** The option `values` for a field that the route has read. */
  readonly hint?: string | undefined;
  /** The route waits for a row of this table, or for a response of `blocker`. */
  readonly needs?: string | undefined;
  /** The route that would make what this one waits for, and does not work itself. */
  readonly blocker?: string | undefined;
}

export interface Outcomes {
  readonly calls: readonly WalkCall[];
  /** The writes that work. */
  readonly working: readonly string[];
  /** The other writes, the most important first. */
  readonly refusals: readonly Refusal[];
  /** Why the function of the option `prepare` does not work, if it does not. */
  readonly failedFunction: Refusal | undefined;
  /** The routes of sign-ups and logins. */
  readonly entrances: readonly string[];
  /** As in `Rehearsal`. */
  readonly logouts: readonly string[];
  /** The places in the option `accounts` of those that no login has accepted. */
  readonly unusedAccounts: readonly number[];
  /** Routes that a guess has made fail. */
  readonly errors: readonly Pick<Refusal, 'route' | 'message' | 'line'>[];
}

export interface Learnt extends Outcomes {
  readonly base: string;
  readonly hasStarted: boolean;
  readonly frameworks: readonly string[];
  /** All routes of the program, also those that were left out. */
  readonly routes: number;
  /** The owner has given the option `prepare`. */
  readonly hasFunction: boolean;
  /** The writes that the options `only` and `except` leave out. */
  readonly unwanted: readonly string[];
  /** The reading routes that have never worked, also those that the options leave out. */
  readonly refusedReads?: readonly string[];
  /** Made-up dates count from here. */
  readonly nowMs: number;
  /** Why the search has ended early, if it has. */
  readonly obstacle: string | undefined;
  /** The watchers have changed what the program does, so the search has gone on with fewer of them. */
  readonly wasDisturbed: boolean;
  /** The most requests that the search had. Undefined: it has tried all that it can. */
  readonly limit: number | undefined;
}

const TOO_MANY_REQUESTS = 429;
const PATHS_MAX = 12;

export function outcomesOf(
  search: Search,
  rehearsal: Rehearsal,
  unsupported: ReadonlyMap<string, string>,
): Outcomes {
  const { book, climbs } = search;
  const { calls } = rehearsal;
  const walked = new Set(calls.map(({ op }) => op.f));
  const ofSessions = calls
    .filter(({ isOfSession, hasSession }) => isOfSession && !hasSession)
    .map(({ op }) => op.f);
  const entrances = [
    ...new Set([
      ...ofSessions,
      ...book.logins.flatMap(({ signUp, route }) => [signUp?.route ?? route, route]),
    ]),
  ].filter((name) => climbs.some(({ route }) => route.name === name && walked.has(name)));
  // A login need not change data.
  const isWorking = ({ route, working }: Climb): boolean =>
    (working !== null && walked.has(route.name)) || entrances.includes(route.name);
  const routes = [...new Set([...search.mainRoutes, ...climbs])].filter(({ route }) => !route.isFunction);
  const writes = routes.filter(({ route }) => !isSafe(route));
  const failed = climbs.find(({ route, best }) => route.isFunction && best !== null && !best.works);
  return {
    calls,
    failedFunction: failed && refusalOf(failed, search, rehearsal, unsupported),
    working: writes.filter(isWorking).map(({ route }) => route.name),
    refusals: writes
      .filter((climb) => !isWorking(climb))
      .map((climb) => refusalOf(climb, search, rehearsal, unsupported)),
    entrances,
    logouts: rehearsal.logouts,
    unusedAccounts: search.unusedAccounts,
    errors: errorsOf(search),
  };
}

export function errorsOf(search: Search): Outcomes['errors'] {
  return [...search.errors].map(([route, attempt]) => ({
    route,
    message: textOf(attempt),
    line: search.lineOf(attempt),
  }));
}

export function refusalOf(
  climb: Climb,
  search: Search,
  rehearsal: Rehearsal,
  unsupported: ReadonlyMap<string, string>,
): Refusal {
  const { route, best, working, lacks } = climb;
  const attempt = working ?? best;
  const need = search.needs.get(climb);
  const own = {
    route: route.name,
    line: '',
    ...(attempt !== null &&
      !route.isFunction && {
        request: requestTextOf(route, attempt),
        circumstances: circumstancesOf(attempt, search.book),
        hint: valuesHintOf(route, attempt),
      }),
  };
  const why = unsupported.get(route.name);
  if (why !== undefined) return { ...own, cause: 'unsupported', message: why.replace(/\n.*/s, '') };
  if (working !== null)
    return { ...own, ...whyNotAgain(route.name, rehearsal.refusals.get(route.name) ?? null) };
  const waiting = need && { needs: need.table, blocker: need.maker?.route.name };
  if (best === null) return { ...own, ...waiting, ...whyNotSent(lacks, search.book) };
  return {
    ...own,
    ...waiting,
    cause: causeOf(best, lacks, need),
    message: textOf(best),
    line: best.sent.isSuccess ? '' : search.lineOf(best),
  };
}

/** The first request of a route lacks something only if the owner's values name a response. */
function whyNotSent(lack: Lack | undefined, { known }: Book): Pick<Refusal, 'cause' | 'message'> {
  const source = lack?.source;
  if (source?.type !== 'result') return { cause: 'not sent', message: '' };
  const giver = known.get(source.route);
  if (giver === undefined)
    return { cause: 'row', message: `not sent, because ${source.route} does not work` };
  const paths = giver.gives.filter(({ at }) => at[0] === 'body').map(({ at }) => at.slice(1).join('.'));
  const has = paths.length === 0 ? '' : ` It has ${paths.slice(0, PATHS_MAX).join(', ')}`;
  return {
    cause: 'values',
    message: `not sent, because the response of ${source.route} has no ${source.at.slice(1).join('.')}.${has}`,
  };
}

/** @param refused may be a request that the route needs, such as the login */
function whyNotAgain(route: string, refused: Sent | null): Pick<Refusal, 'cause' | 'message'> {
  const other = refused === null || refused.op.f === route ? '' : `${refused.op.f} got `;
  return {
    cause: refused?.status === TOO_MANY_REQUESTS ? 'limit' : 'again',
    message: other + responseOf(refused),
  };
}

function causeOf(best: Attempt, lack: Lack | undefined, need: Dependency | undefined): Cause {
  const { status, isSuccess } = best.sent;
  if (isSuccess) return 'unchanged';
  if (status === TOO_MANY_REQUESTS) return 'limit';
  const isEntrance = best.recipe.role === null && lookupsOfFields(best).length > 0;
  if (isEntrance && status !== 404 && status < 500) return 'values';
  // A webhook that lacks its signature answers 400. No account would help it.
  const isAboutUser = isUnwelcome(best) && (status < 400 || status === 401 || status === 403);
  if (isAboutUser && lack?.source === undefined)
    return best.recipe.role === null && status !== 403 ? 'login' : 'role';
  if (status === 0 || status >= 500) return 'error';
  const hasMissedRow = lookupsOfFields(best).at(-1)?.hasResult === false;
  return need !== undefined || (hasMissedRow && (status === 404 || lack !== undefined)) ? 'row' : 'values';
}

function textOf({ sent, crash, observed }: Attempt): string {
  if (sent.isEndless) return 'no response after thousands of statements';
  if (crash !== undefined) return `the program ended: ${messageOf(crash)}`;
  if (observed.uncaught !== undefined) return `uncaught ${messageOf(observed.uncaught)}`;
  const [error] = observed.errors;
  const text = responseOf(sent);
  const isHidden = !sent.isSuccess && error !== undefined && !text.includes(messageOf(error).slice(0, 20));
  return isHidden ? `${text} (${messageOf(error)})` : text;
}

function responseOf(sent: Sent | null): string {
  if (sent === null) return 'what it needs could not be made';
  // A success may hold tokens.
  if (sent.isSuccess) return String(sent.status);
  return sent.status === 0 ? 'no response' : `${sent.status} ${messageOf(sent.result.body)}`.trim();
}
