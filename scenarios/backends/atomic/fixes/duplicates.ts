/**
 * Checks that a unique index, proposed as the fix of a race, refuses nothing that the application allows. It
 * tries to create duplicate rows one request at a time, with the index and without it.
 */
import { areaOfTable } from '../../../../properties/backends/atomic/areas.ts';
import { leavesOf } from '../../../../properties/backends/atomic/items.ts';
import { hasSucceeded, responseIn, type Outcome } from '../../../../properties/backends/atomic/outcome.ts';
import type { Background } from '../../../../properties/backends/atomic/roles.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import type { Change } from '../kinds/race/fix-candidates.ts';
import type { HeaderRoles, Request } from '../plan/trial.ts';
import { fieldsOf, USER, withFields, type Value } from '../requests/fields.ts';
import type { Operation } from '../requests/operations.ts';
import { PARTNER_NUMBER, renewed } from '../requests/partners.ts';
import { loginOf, type Routes } from '../requests/users.ts';
import { logInAgain } from '../search/log-in.ts';
import { QUIET_US } from '../survey/pace.ts';
import { uniqueFields, type Logged, type WalkLog } from '../survey/walk-log.ts';
import type { TrialHarness, Script } from '../world/harness.ts';
import { skip, timersOf } from '../world/programs.ts';
import type { SavedData } from '../world/server-data.ts';
import { restore, waitOrThrow } from '../world/starts.ts';
import { DAY_MS, MINUTE_MS } from '../world/ticks.ts';
import { sendAlone } from '../world/trial-run.ts';
import { waitForPrograms } from '../world/walk.ts';
import { effectsOf, type Effects } from './effects.ts';

export interface DuplicateTask {
  readonly index: NonNullable<Change['index']>;
  readonly background: Background;
  readonly headerRoles: HeaderRoles | undefined;
}

export interface Duplicates {
  readonly tries: readonly Effects[];
  /** False: after the clocks had moved, a request was refused in a new way. Its login may have expired. */
  readonly hasTriedLater: boolean;
}

/** A request of the walk that has written to the table. */
interface Written {
  readonly route: string;
  readonly request: Request;
  readonly unique: readonly string[];
  /** The values of its row in the columns of the index. */
  readonly key: readonly string[];
  readonly after: SavedData;
}

interface Try {
  /** `POST /codes, sent again` */
  readonly what: string;
  readonly request: Request;
  readonly from: SavedData;
  readonly isOfOtherUser: boolean;
}

/** Most logins outlast the first. The others pass the rules of a day and of a year. */
const AGES = [
  ['', 0],
  [' 10 minutes later', 10 * MINUTE_MS],
  [' 2 days later', 2 * DAY_MS],
  [' 400 days later', 400 * DAY_MS],
] as const;

/** @param log of the whole walk @throws Obstacle */
export function* tryDuplicates(harness: TrialHarness, log: WalkLog, task: DuplicateTask): Script<Duplicates> {
  const routes = [...log.byOperation(task.headerRoles)].map(([name, instances]) => ({
    name,
    instances,
    unique: uniqueFields(instances),
  }));
  const earliest: Written[] = [];
  const latest: Written[] = [];
  for (const route of routes) {
    const written = yield* writtenBy(harness, route, task);
    earliest.push(...written.slice(0, 1));
    latest.push(...written.slice(-1));
  }
  const users = routes.flatMap(({ instances }) => instances.flatMap(({ fields }) => fields.get(USER) ?? []));
  const all = latest.flatMap((own) => triesOf(own, earliest, routes, users));
  // A cron job would count each tick that it has missed.
  const timers = timersOf(harness);
  timers.close(timers.waiting.flatMap(({ host, key }) => (harness.hosts.isProgram(host) ? key : [])));
  const programs = new Set<number>();
  const tries: Effects[] = [];
  const atFirst = new Map<Try, string>();
  let hasTriedLater = all.length > 0;
  for (const [later, ageMs] of AGES) {
    if (ageMs > 0) yield* skip(harness, ageMs - timers.skippedMs);
    for (const next of all.filter(({ isOfOtherUser }) => ageMs === 0 || !isOfOtherUser)) {
      const { what, request, from } = next;
      yield* waitForPrograms(harness, programs);
      yield* restore(harness, from);
      const { status, steps } = yield* sendLoggedIn(harness, request, from, routes, task.background);
      if (ageMs === 0) atFirst.set(next, status);
      hasTriedLater &&= status.startsWith('2') || status === atFirst.get(next);
      tries.push(effectsOf(`${what}${later},`, status, steps));
    }
  }
  return { tries, hasTriedLater };
}

/** Sends the first and the last such request of a route again, to see their rows. */
function* writtenBy(
  harness: TrialHarness,
  { name, instances, unique }: Pick<Operation, 'name' | 'unique'> & { readonly instances: readonly Logged[] },
  { index, background }: DuplicateTask,
): Script<readonly Written[]> {
  const area = areaOfTable(harness.hosts.roleOf(index.server).service, index.place);
  const writers = instances.filter(
    ({ saved, walked }) => saved !== null && walked.steps.some(({ commits }) => commits.includes(area)),
  );
  const written: Written[] = [];
  for (const { request, saved } of new Set([...writers.slice(0, 1), ...writers.slice(-1)])) {
    if (saved === null) continue;
    yield* restore(harness, saved);
    const { answeredMs } = yield* sendAlone(harness, background, request, QUIET_US);
    yield* waitOrThrow(harness, () => harness.data.obstacle());
    const row = saved
      .changes(answeredMs)
      .find((change) => change.area === area && change.after !== undefined);
    const key = (index.columns ?? []).map((column) => String(leavesOf(row?.after).get(column)));
    written.push({ route: name, request, unique, key, after: harness.data.save() });
  }
  return written;
}

/** @param rows of each route. They are older than `own`, so its state may have them */
function triesOf(
  own: Written,
  rows: readonly Written[],
  routes: Routes,
  users: readonly Value[],
): readonly Try[] {
  const { route, request, after: from } = own;
  const userOf = (sent: Request): Value | undefined => fieldsOf(sent).get(USER);
  const by = (sent: Request, user: Value | undefined): Request =>
    user === undefined ? sent : withFields(sent, new Map([[USER, user]]));
  const ofRoute = routes
    .find(({ name }) => name === route)
    ?.instances.flatMap(({ fields }) => fields.get(USER) ?? []);
  const tries = [own, ...rows.filter((row) => row !== own)].flatMap((row) => {
    const what =
      row === own ? `${route}, sent again` : `${route}, with the values of an earlier ${row.route}`;
    const sent = withKey(own, row.key);
    const owner = userOf(row.request);
    const other = [...(ofRoute ?? []), ...users].find((user) => user !== owner);
    return [
      { what, request: by(sent, owner), from, isOfOtherUser: false },
      { what: `${what} by another user`, request: by(sent, other), from, isOfOtherUser: true },
    ];
  });
  const again = { what: `${route}, sent again`, request, from, isOfOtherUser: false };
  return firstOfEach([again, ...tries], (candidate) => JSON.stringify(candidate.request));
}

/** The request with these values in place of those that reach the key, and with other unique values. */
function withKey({ request, unique, key: own }: Written, key: readonly string[]): Request {
  const values = [...fieldsOf(request)].flatMap(([name, value]): [string, Value][] => {
    const column = own.findIndex((stored) => stored.toLowerCase() === String(value).toLowerCase());
    const wanted = key[column];
    return wanted === undefined ? [] : [[name, wanted]];
  });
  return withFields(renewed(request, { unique }, PARTNER_NUMBER), new Map(values));
}

/** A request that is refused after a move of the clocks is sent again, with a new login. */
function* sendLoggedIn(
  harness: TrialHarness,
  request: Request,
  from: SavedData,
  routes: Routes,
  background: Background,
): Script<Pick<Outcome, 'steps'> & { readonly status: string }> {
  function* send(sent: Request): Script<Outcome> {
    return (yield* sendAlone(harness, background, sent, QUIET_US)).outcome([]);
  }
  let outcome = yield* send(request);
  const mayHaveExpired = timersOf(harness).skippedMs > 0 && !hasSucceeded(outcome, 0);
  const login = mayHaveExpired ? loginOf(request, routes) : null;
  if (login !== null) {
    yield* restore(harness, from);
    const withTokens = yield* logInAgain(harness, login);
    outcome = yield* send(withTokens(request));
  }
  return {
    status: responseIn(outcome, 0).status,
    steps: outcome.steps.filter(({ owner }) => owner !== 'stray'),
  };
}
