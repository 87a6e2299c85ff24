/**
 * Finds the writes that only end or renew a session. They work even if the application refuses all of its
 * real work, so they do not show that a race could be tested.
 */
import type { Json } from '../../../core/observe-requests.ts';
import type { DataChange } from '../../../properties/backends/atomic/outcome.ts';
import type { Script } from '../atomic/world/harness.ts';
import type { CallLog, Planned } from './play/call-log.ts';
import { isDistinct, isOpaque, leavesIn } from './play/cells.ts';
import type { Player } from './play/player.ts';
import { isSafe, keyOf, type Book, type Route } from './play/recipe.ts';
import { Scope } from './play/scope.ts';
import type { Attempt } from './search/attempt.ts';
import type { Climb } from './search/climb.ts';

/** So many other routes are asked whether they still accept a session. */
const GUARDED_MAX = 3;
const UNAUTHORIZED = 401;
/** A guard may also forbid the request, or redirect it to a login page. */
const TURNED_AWAY = [UNAUTHORIZED, 403, 302, 303, 307];

/**
 * It stops at the first write that does other work, because one such write is enough.
 * @param climbs those that the rehearsal has not refused
 * @param newUser returns a user who has sent no request yet
 */
export function* findLogouts(
  player: Player,
  climbs: readonly Climb[],
  newUser: () => number,
): Script<readonly string[]> {
  const { book } = player.stage;
  const logouts: string[] = [];
  for (const { route, working } of climbs) {
    if (working === null || isSafe(route) || route.isFunction || isEntrance(route.name, book)) continue;
    if (storesInput(working)) break;
    const isLogout =
      changesOnlySession(working, book) ||
      (yield* endsSession(player, route, working, climbs, new Scope(newUser())));
    if (!isLogout) break;
    logouts.push(route.name);
  }
  return logouts;
}

function isEntrance(name: string, { logins }: Book): boolean {
  return logins.some(({ route, signUp }) => name === route || name === signUp?.route);
}

/** Whether it has stored a value that its client chose, as a cart in the session does. */
function storesInput({ recipe, values, sent }: Attempt): boolean {
  const chosen = recipe.fields.filter(({ source }) => source.type === 'fresh' || source.type === 'fixed');
  const stored = JSON.stringify(sent.changes).toLowerCase();
  return values
    .filter(({ at, value }) => isDistinct(value) && chosen.some((field) => keyOf(field.at) === keyOf(at)))
    .some(({ value }) => stored.includes(String(value).toLowerCase()));
}

/**
 * Whether it has only removed what its login made, or revoked and replaced the login's tokens. No guard
 * shows such a logout if it ends a refresh token, and the access token stays valid.
 */
function changesOnlySession({ session, earlier, sent }: Attempt, { logins }: Book): boolean {
  // A sign-up that logs in may make any other data, too.
  const login = [...session, ...earlier].findLast(({ op }) =>
    logins.some(({ route, signUp }) => op.f === route && op.f !== signUp?.route),
  );
  if (login === undefined) return false;
  const given = [login, sent].flatMap(({ result }) => leavesIn({ ...result, sent: null } as Json));
  // The id of the user looks like a token, but it is older than the login.
  const older = JSON.stringify(
    [...session, ...earlier].filter(({ index }) => index < login.index).map(({ changes }) => changes),
  );
  const tokens = given
    .map(({ value }) => String(value))
    .filter((value) => isOpaque(value) && !older.includes(value));
  const hasToken = (data: unknown): boolean =>
    tokens.some((token) => JSON.stringify(data ?? null).includes(token));
  const isOfSession = ({ area, before, after, name }: DataChange): boolean => {
    const own = login.changes.filter((change) => change.area === area);
    if (after === undefined) return own.some((change) => change.before === undefined);
    if (!hasToken(own)) return false;
    if (before === undefined) return hasToken([name, after]);
    // An account may hold its token beside other data. A row that the login has made holds only the session.
    return hasToken(before) && (!hasToken(after) || own.some((change) => change.before === undefined));
  };
  return sent.changes.every(isOfSession);
}

/** Whether a request that has passed the guard before the route is turned away after it. */
function* endsSession(
  player: Player,
  route: Route,
  { recipe }: Attempt,
  climbs: readonly Climb[],
  scope: Scope,
): Script<boolean> {
  const { log, book } = player.stage;
  if (recipe.role === null) return false;
  const guarded = climbs.flatMap(({ route: other, best }) => {
    const isHarmless = best?.crash === undefined && book.known.get(other.name)?.mayEndSession !== true;
    return other !== route && !other.isFunction && isHarmless && best?.recipe.role === recipe.role
      ? { other, best }
      : [];
  });
  const asked: { readonly request: Planned; readonly before: number }[] = [];
  for (const { other, best } of guarded.slice(0, GUARDED_MAX)) {
    const request = yield* player.draft(other, best.recipe, scope);
    if (!('lacks' in request)) asked.push({ request, before: yield* statusOf(request, log) });
  }
  const call = yield* player.run({ route: route.name }, scope);
  if (call === null) return false;
  // A 403 for the repetition may only say that each user can do this once.
  if ((yield* statusOf(call, log)) === UNAUTHORIZED) return true;
  for (const { request, before } of asked) {
    const after = yield* statusOf(request, log);
    if (after !== before && TURNED_AWAY.includes(after)) return true;
  }
  return false;
}

function* statusOf(request: Planned, log: CallLog): Script<number> {
  const sent = yield* log.send(request);
  yield* log.undo(sent);
  return sent.status;
}
