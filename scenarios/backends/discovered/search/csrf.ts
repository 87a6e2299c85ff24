/**
 * Finds a CSRF token by its effect. A value that one route gives is sent, with that route's cookies, to a
 * place that refused writes have read. It is the token if the write then gets further than with a made-up
 * value.
 */
import type { Script } from '../../atomic/world/harness.ts';
import { isOpaque } from '../play/cells.ts';
import { isSafe, keyOf, type Book, type CsrfToken, type Known } from '../play/recipe.ts';
import type { Place } from '../watch/observed.ts';
import type { Attempt } from './attempt.ts';
import type { Climb, Shared } from './climb.ts';
import type { Guard } from './logins.ts';

const GUARDS_MAX = 2;
const GIVERS_MAX = 3;
const PLACES_MAX = 3;
const VALUES_MAX = 2;
/** Names only decide what is tried first. */
const LIKELY = /csrf|xsrf|nonce|forgery/i;

/** @param isFirst false for a pair of a refusal and a route that was tried before */
export function* findCsrfToken(
  climbs: readonly Climb[],
  shared: Shared,
  isFirst: (subject: string) => boolean,
): Script<CsrfToken | undefined> {
  const { book } = shared.attempter.player.stage;
  for (const guard of commonRefusals(climbs))
    for (const giver of giversFor(guard, book)) {
      if (!isFirst(`${kindOf(guard.refusal)} ${giver.route.name}`)) continue;
      const token = yield* tokenOf(giver, guard, shared);
      if (token !== undefined) return token;
    }
  return undefined;
}

function* tokenOf(giver: Known, { climb, refusal }: Guard, shared: Shared): Script<CsrfToken | undefined> {
  const { attempter, progress } = shared;
  const { book } = attempter.player.stage;
  function* send(at: Place | null, to: Place | null): Script<Attempt | null> {
    book.csrfToken = { route: giver.route.name, at, to };
    try {
      const attempt = yield* attempter.attemptAlone(climb.route, refusal.recipe);
      return 'lacks' in attempt ? null : attempt;
    } finally {
      book.csrfToken = undefined;
    }
  }
  const beats = (one: Attempt, other: Attempt): boolean =>
    kindOf(one) !== kindOf(other) &&
    (one.sent.isSuccess || !progress.isFurther(other, one) || other.sent.status === 403);
  // Some checks look for the token only when they have found its cookie.
  const withCookies = giver.gives.some(({ at }) => at[0] === 'cookies') ? yield* send(null, null) : refusal;
  for (const to of withCookies === null ? [] : placesReadBy(withCookies))
    for (const at of valuesOf(giver)) {
      const real = yield* send(at, to);
      if (real === null || !beats(real, refusal)) continue;
      const madeUp = yield* send(null, to);
      if (madeUp !== null && beats(real, madeUp)) return { route: giver.route.name, at, to };
    }
  return undefined;
}

/** A check of the token refuses many writes in the same way. One write of each such kind is enough. */
function commonRefusals(climbs: readonly Climb[]): readonly Guard[] {
  const writes = climbs.filter(({ route }) => !isSafe(route) && !route.isFunction);
  const refused = writes.flatMap((climb): Guard[] =>
    climb.best === null || climb.best.sent.isSuccess ? [] : [{ climb, refusal: climb.best }],
  );
  return [...Map.groupBy(refused, ({ refusal }) => kindOf(refusal)).values()]
    .filter((same) => same.length >= Math.min(2, refused.length))
    .sort((a, b) => b.length - a.length)
    .slice(0, GUARDS_MAX)
    .flatMap((same) => same.slice(0, 1));
}

function kindOf({ recipe, sent, observed, complaint }: Attempt): string {
  return JSON.stringify([recipe.role === null, sent.status, observed.line, complaint[0]]);
}

/**
 * The reads without fields that give a token. A user who is logged in may also have got it from the login.
 */
function giversFor({ refusal }: Guard, { known, logins, roles }: Book): readonly Known[] {
  const { role } = refusal.recipe;
  const login = logins[roles[role ?? -1]?.login ?? -1]?.route;
  const isPlainRead = ({ route, recipe }: Known): boolean =>
    route.method === 'GET' && recipe.fields.length === 0 && (recipe.role === null || role !== null);
  const rank = (one: Known): number =>
    2 * Number(!LIKELY.test(one.route.name + one.gives.map(({ at }) => at).join())) +
    Number(one.reads.length > 0);
  return [...known.values()]
    .filter((one) => (isPlainRead(one) || one.route.name === login) && valuesOf(one).length > 0)
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, GIVERS_MAX);
}

function valuesOf({ gives }: Known): readonly Place[] {
  const isId = (value: string): boolean => /^[\da-f]{24}$/.test(value);
  const tokens = gives.filter(({ at, value }) => at[0] !== 'sent' && isOpaque(value) && !isId(value));
  return likelyFirst(tokens.map(({ at }) => at)).slice(0, VALUES_MAX);
}

/** Headers come first. The search may already have made up a value for a place, so those count, too. */
function placesReadBy({ observed, recipe }: Attempt): readonly Place[] {
  const madeUp = recipe.fields.filter(({ source }) => source.type === 'fresh').map(({ at }) => keyOf(at));
  const read = [...observed.missing, ...observed.read.filter((at) => madeUp.includes(keyOf(at)))];
  const inPart = (part: string): readonly Place[] =>
    read.filter(
      ([own, name, inner]) =>
        own === part && inner === undefined && name !== 'cookie' && name !== 'authorization',
    );
  return likelyFirst(['headers', 'body', 'query'].flatMap(inPart)).slice(0, PLACES_MAX);
}

function likelyFirst(places: readonly Place[]): readonly Place[] {
  return places.toSorted((a, b) => Number(LIKELY.test(b.join())) - Number(LIKELY.test(a.join())));
}
