/** Finds logins by their effect: a login gives something that turns a refusal into a success. */
import { least } from 'd3-array';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import type { Script } from '../../atomic/world/harness.ts';
import { isDistinct, isOpaque, tableOf } from '../play/cells.ts';
import {
  isSafe,
  nameAt,
  type Book,
  type Carrier,
  type Field,
  type Known,
  type Login,
  type Step,
} from '../play/recipe.ts';
import { Scope } from '../play/scope.ts';
import { isUnwelcome, lookupsOfFields, type Attempt } from './attempt.ts';
import { preparationsOf } from './changes/roles.ts';
import type { Climb, Shared } from './climb.ts';
import { tablesMadeBy } from './known.ts';

const GUARDS_MAX = 3;
const TOKENS_MAX = 3;
const CARRIERS_MAX = 12;

/** A route, and its refusal of a request without a login. */
export interface Guard {
  readonly climb: Climb;
  readonly refusal: Attempt;
}

/** One route of each common kind of refusal. A read is the likeliest to need nothing but the login. */
export function guardsAmong(all: readonly Guard[]): readonly Guard[] {
  const rank = ({ climb, refusal }: Guard): number =>
    4 * Number(![401, 403].includes(refusal.sent.status)) +
    2 * Number(refusal.recipe.fields.length > 0) +
    Number(!isSafe(climb.route));
  const guards = all
    .filter(
      ({ refusal }) =>
        isUnwelcome(refusal) &&
        refusal.lookups.every(({ value }) => !refusal.values.some((one) => one.value === value)),
    )
    .sort((a, b) => rank(a) - rank(b));
  const kinds = [
    ...Map.groupBy(guards, ({ refusal }) => `${refusal.sent.status} ${refusal.complaint.join()}`).values(),
  ]
    .sort((a, b) => b.length - a.length)
    .flatMap((same) => same.slice(0, 1));
  // One guard may hide several roles, and some of them may get as far as a stranger.
  return [...new Set([...kinds.slice(0, GUARDS_MAX - 1), ...guards.slice(-1), ...guards])].slice(
    0,
    GUARDS_MAX,
  );
}

/** @param attempt of an anonymous request that has succeeded @param fields name an account that is there */
export function loginBy(
  known: Known,
  attempt: Attempt,
  shared: Shared,
  fields: readonly Field[] = [],
): Login {
  const { book } = shared.attempter.player.stage;
  const preparations = fields.length > 0 ? [] : preparationsOf(attempt);
  // A sign-up may itself need a request before it, such as one that sends a code.
  const [account] = lookupsOfFields(attempt).filter(({ hasResult }) => hasResult);
  const first =
    preparations.find(({ cells }) =>
      cells.some(({ column, isInsert }) => isInsert && column === account?.column),
    ) ?? preparations[0];
  const maker = first === undefined ? known : book.known.get(first.op.f);
  const made = first?.cells.map(({ column }) => tableOf(column)) ?? tablesMadeBy(known);
  const asked = attempt.lookups.map(({ column }) => tableOf(column));
  const named = (maker?.lands ?? []).map(({ column }) => tableOf(column));
  const table = [...asked, ...named, ...made].find((one) => fields.length > 0 || made.includes(one)) ?? null;
  const signUp: Step | undefined = maker === undefined ? known.recipe.before[0] : { route: maker.route.name };
  return {
    signUp: fields.length > 0 ? null : (signUp ?? null),
    route: known.route.name,
    fields,
    carrier: null,
    table,
  };
}

/** @returns the login with the carrier that gets furthest. Null: it gives nothing that a guard takes */
export function* tryLogin(
  login: Login,
  known: Known,
  guards: readonly Guard[],
  shared: Shared,
): Script<Login | null> {
  const { attempter, progress } = shared;
  const { sessions, stage } = attempter.player;
  const { book, log } = stage;
  const carriers = carriersFor(known, guards, book);
  if (carriers.length === 0) return null;
  const index = book.logins.push(login) - 1;
  const role = book.roles.push({ login: index, fields: [], steps: [] }) - 1;
  const mark = yield* log.mark();
  function* send({ climb, refusal }: Guard, carrier: Carrier | null): Script<Attempt | null> {
    book.logins[index] = { ...login, carrier };
    const attempt = yield* attempter.attempt(climb.route, { ...refusal.recipe, role }, new Scope(0));
    return 'lacks' in attempt ? null : attempt;
  }
  const found: { readonly guard: Guard; readonly carrier: Carrier | null; readonly rank: number }[] = [];
  for (const guard of guards)
    for (const carrier of carriers) {
      const isSettled = found.some((one) =>
        one.guard === guard ? one.rank === 0 : one.rank < 2 && !isCookie(one.carrier),
      );
      const real = isSettled ? null : yield* send(guard, carrier);
      if (real === null || !isChanged(real, guard.refusal, shared)) continue;
      // Any value gets further than none, so a value that no login has given is the measure.
      const wrong = carrier === null ? guard.refusal : yield* send(guard, { ...carrier, at: null });
      if (wrong === null || wrong.sent.isSuccess) continue;
      const passes =
        real.sent.isSuccess ||
        (real.sent.status !== wrong.sent.status && real.sent.status !== 401 && real.sent.status < 500);
      if (passes) found.push({ guard, carrier, rank: Number(!real.sent.isSuccess) });
      else if (progress.isFurther(real, wrong)) found.push({ guard, carrier, rank: 2 });
    }
  yield* log.reset(mark);
  sessions.forget(role);
  book.roles.pop();
  book.logins.pop();
  // Cookies go along in any case. They may serve only the route that renews the token.
  const passed = found.filter(({ rank }) => rank < 2);
  const best = least(
    passed.length > 0 ? passed : found,
    ({ carrier, rank }) => rank + 2 * Number(isCookie(carrier)),
  );
  return best === undefined ? null : { ...login, carrier: best.carrier };
}

function isCookie(carrier: Carrier | null): boolean {
  return carrier === null || carrier.header === 'cookie';
}

function isChanged(real: Attempt, refusal: Attempt, { progress }: Shared): boolean {
  return real.sent.status !== refusal.sent.status || progress.isFurther(real, refusal);
}

/** Null stands for the cookies alone. */
function carriersFor(
  { gives, lands, recipe }: Known,
  guards: readonly Guard[],
  { csrfToken }: Book,
): readonly (Carrier | null)[] {
  const got = gives.filter(({ at: [part] }) => part === 'body' || part === 'headers' || part === 'cookies');
  const sent = new Set(gives.filter(({ at }) => at[0] === 'sent').map(({ value }) => value));
  const rank = ({ at, value }: Known['gives'][number]): number =>
    2 * Number(!/token|jwt|auth|session|key/i.test(at.join())) +
    Number(/refresh/i.test(at.join()) || value.length < 30);
  const tokens = got
    .filter(
      ({ value }) =>
        !sent.has(value) &&
        (isOpaque(value.replace(/^\w+ /, '')) ||
          (lands.length > 0 && isDistinct(value) && /^\d+$/.test(value))),
    )
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, TOKENS_MAX);
  const read = guards.flatMap(({ refusal }) => refusal.observed.missing);
  const names = (part: string): readonly string[] => [
    ...new Set(read.filter((at) => at[0] === part).map(nameAt)),
  ];
  const ways = [
    ...names('headers')
      .filter((header) => header !== 'cookie')
      .flatMap((header) =>
        (header === 'authorization' ? ['Bearer ', '', 'Token ', 'JWT '] : ['', 'Bearer ']).map((prefix) => ({
          header,
          prefix,
        })),
      ),
    ...names('cookies').map((prefix) => ({ header: 'cookie', prefix })),
    { header: 'authorization', prefix: 'Bearer ' },
  ];
  const usual = (prefix: string): number => Number(prefix === 'Token ' || prefix === 'JWT ');
  const all = firstOfEach(ways, (way) => JSON.stringify(way))
    .flatMap((way) =>
      tokens.map(({ at }, i) => ({ carrier: { ...way, at }, rank: i + 2 * usual(way.prefix) })),
    )
    .sort((a, b) => a.rank - b.rank)
    .map(({ carrier }) => carrier);
  // The cookie of a session may have come with the CSRF token, so that the login sets none.
  const mayChangeSession = csrfToken !== undefined && recipe.fields.length > 1;
  const hasCookies = mayChangeSession || gives.some(({ at }) => at[0] === 'cookies');
  return [...(hasCookies ? [null] : []), ...all.slice(0, CARRIERS_MAX)];
}
