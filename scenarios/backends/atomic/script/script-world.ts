/** Controls the simulation behind `show --emit script`: records a repro's requests, then rehearses them. */
import assert from 'node:assert';
import type { Json } from '../../../../core/observe-requests.ts';
import { areasIn } from '../../../../properties/backends/atomic/steps.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import { serviceAt } from '../../../../properties/programs/services/service-at.ts';
import { definitionOf } from '../../../../sim/programs/servers/index.ts';
import { tokensIn } from '../requests/needed-calls.ts';
import { SIGN_HEADER } from '../../../programs/services/clients/signing.ts';
import type { TaskOf } from '../plan/task.ts';
import { isBefore, type PlannedCall, type Request } from '../plan/trial.ts';
import { neededBy, opsOf } from '../requests/walk-ops.ts';
import type { PairTrial } from '../search/pairs.ts';
import type { Hosts } from '../world/hosts.ts';
import type { Script } from '../world/harness.ts';
import type { Bench } from '../world/moves.ts';
import type { SavedData } from '../world/server-data.ts';
import { prepare, withOwnIds } from '../world/starts.ts';
import { walk } from '../world/walk.ts';
import { AccountValues, wholeOf, withoutOldCookies, type Results } from './account-values.ts';
import { accountsIn, isMail, type Account } from './accounts.ts';
import { madeUpDates } from './dates.ts';
import { Exchanges, NO_RESPONSE, type Exchange } from './exchanges.ts';
import { guess } from './fit.ts';
import type { FurtherRequests } from './further-requests.ts';
import { holdOf } from './hold.ts';
import { Player } from './player.ts';
import { raceOf, type ScriptRace } from './race-data.ts';
import type { Readable } from './reads.ts';
import { rehearse, whyNoMail, type Rehearsed } from './rehearsal.ts';
import { runEachWay, templatesOf } from './runs.ts';
import { literalOf, type Template } from './templates.ts';
import { isSuccess } from './parts/values.mjs';

/** `why` ends a sentence that begins with "No script was written:". */
export interface ScriptTask extends Pick<TaskOf<'trial'>, 'walk' | 'roles'> {
  readonly type: 'script';
  readonly trial: PairTrial;
  readonly further: FurtherRequests;
}

export type Planned = { readonly race: ScriptRace } | { readonly race?: undefined; readonly why: string };

const NO_HOLD = 'A sends nothing to a database at the place where it must be held';

/** @throws Obstacle */
export function* planScript(bench: Bench, task: ScriptTask): Script<Planned> {
  const { harness, roles } = bench;
  const withIds = <T>(parties: readonly T[]): readonly T[] =>
    withOwnIds({ ...task.trial.case, parties }, harness).parties as T[];
  const exchanges = new Exchanges(harness);
  const player = new Player(bench, exchanges, task.trial.case);
  let start: SavedData | undefined;
  const results: Json[] = [];
  yield* walk(
    harness,
    task.walk,
    {
      *before(position) {
        if (start === undefined) exchanges.endLogins();
        start ??= yield* player.save();
        exchanges.place = position.call;
        return isBefore(position, task.trial.case.start);
      },
    },
    results,
  );
  exchanges.place = undefined;
  assert(start !== undefined, 'the walk has the call at which the trial starts');
  const trial = { ...task.trial, case: withOwnIds(task.trial.case, harness) };
  (yield* prepare(harness, roles, trial.case, false)).release();
  const ops = opsOf(task.walk);
  const isMade = ({ steps }: Account): boolean => steps.every((place) => place < task.trial.case.start.call);
  const accounts = accountsIn(ops).filter(isMade);
  const codes = [...ops].flatMap(([place, op]) => (isMail(op) ? (wholeOf(results[place]).codes ?? []) : []));
  const marked = (one: Exchange): Exchange => ({
    ...one,
    needsMail: one.needsMail === true || hasOneOf(codes, one),
  });
  const sent = exchanges.take().filter(({ request }) => request.http.version === 1);
  const earlier = withoutSteps(sent, accounts, results).map(marked);

  const [a, b] = unsent(trial.case.parties).map(marked);
  assert(a !== undefined && b !== undefined, 'only a race of two requests of HTTP gets this far');
  const mailed = [a, b].find(
    ({ needsMail, request }) => needsMail === true || exchanges.hasCodeOfMail(request),
  );
  if (mailed !== undefined) return { why: whyNoMail(mailed) };
  const pair = [literalOf(a), literalOf(b)] as const;
  const runs = yield* runEachWay(player, trial, { logins: [], earlier: [], undos: [], pair, reads: [] });
  player.expectsLimit = runs.some(({ end }) => end.statuses.includes('429'));
  const databaseOf = (host: number): Readable | undefined => readableAt(harness.hosts, host);
  const outcome = runs.at(-1)?.outcome;
  const held = outcome && holdOf(outcome, databaseOf);
  if (held == null) return { why: NO_HOLD };
  const alone = (source: Exchange, side: number): Exchange => {
    const { response = NO_RESPONSE, steps = [] } = runs[side]?.first ?? {};
    return { ...source, response, commits: areasIn(steps, 'commits') };
  };
  const recording = {
    earlier,
    pair: [alone(a, 0), alone(b, 1)] as const,
    runs,
    reads: unsent(withIds(task.further.reads)),
    undos: task.further.undos.map((requests) => unsent(withIds(requests))),
  };
  const steps = neededBy(
    accounts.flatMap((one) => one.steps),
    ops,
  );
  const made = yield* withCalls(player, start, task.walk, steps);
  const failed = steps.find((place) => made.results[place] == null);
  if (failed !== undefined)
    return { why: `${ops.get(failed)?.f} does not work when it makes the account again` };
  const ready = { start: made.data, accounts: new AccountValues(accounts, ops, results, made.results) };
  // A script has one address for each kind of server.
  const others = harness.hosts.services.flatMap(({ hosts: [host = -1] }) => databaseOf(host) ?? []);
  const databases = firstOfEach([held.database, ...others], ({ server }) => server);
  const rehearsed = yield* rehearse(player, trial, { ...recording, ...ready }, databases);
  if (typeof rehearsed === 'string') return { why: rehearsed };
  const again = rehearsed.runs.at(-1)?.outcome;
  const hold = again && holdOf(again, databaseOf);
  if (hold == null) return { why: NO_HOLD };
  if (templatesOf(rehearsed.steps).some(({ headerNames }) => headerNames.includes(SIGN_HEADER)))
    return { why: 'it needs a signed request, and a script cannot sign' };
  const withCode = templatesOf(rehearsed.steps).find(({ source }) => source.needsMail);
  if (withCode !== undefined) return { why: whyNoMail(withCode.source) };
  const probe = yield* probeOf(player, rehearsed, unsent(task.further.probes), hold.database);
  const dates = madeUpDates(task.walk, Math.floor(harness.wallMs));
  return {
    race: raceOf({
      ...rehearsed,
      ...hold,
      probe,
      databases,
      hosts: harness.hosts,
      given: trial.case,
      dates,
    }),
  };
}

/** Leaves out the requests that have made these accounts. */
function withoutSteps(
  all: readonly Exchange[],
  accounts: readonly Account[],
  results: Results,
): readonly Exchange[] {
  return all.flatMap((one) => {
    const { place = -1 } = one;
    if (accounts.some(({ steps }) => steps.includes(place))) return [];
    const account = accounts.find(({ login }) => login === place);
    return account === undefined ? [one] : [withoutOldCookies(one, account, results)];
  });
}

function hasOneOf(codes: readonly string[], { request: { http } }: Exchange): boolean {
  const words = ` ${tokensIn([http.target, http.body, ...http.headers.flat()].join(' ')).join(' ')} `;
  return codes.some((code) => words.includes(` ${tokensIn(code).join(' ')} `));
}

/**
 * Makes only some calls of the walk, as the owner of real servers makes an account before the script runs.
 * @throws Obstacle
 */
function* withCalls(
  player: Player,
  start: SavedData,
  calls: readonly PlannedCall[],
  places: readonly number[],
): Script<{ readonly data: SavedData; readonly results: Results }> {
  const results: Json[] = [];
  if (places.length === 0) return { data: start, results };
  const { exchanges } = player;
  const own = calls.map((call, index) => ({ index, ...call })).filter(({ index }) => places.includes(index));
  // The ids are then other ones, so that no template works with that of the repro as a constant.
  yield* player.beginRun(start);
  yield* walk(
    player.bench.harness,
    own,
    {
      *before({ call }) {
        exchanges.place = call;
        return true;
      },
    },
    results,
  );
  exchanges.place = undefined;
  for (const { place, response } of exchanges.take())
    if (place !== undefined && !isSuccess(response.status)) results[place] = null;
  return { data: yield* player.save(), results };
}

function unsent(requests: readonly Request[]): readonly Exchange[] {
  return requests.flatMap((request) =>
    request.http === undefined ? [] : [{ request, response: NO_RESPONSE, commits: [] }],
  );
}

function readableAt({ services }: Hosts, host: number): Readable | undefined {
  const found = serviceAt(services, host);
  const facts = found && definitionOf(found.kind)?.script;
  return found && facts && { service: found.name, server: found.kind, facts };
}

/** A request that needs no earlier one, writes nothing, and makes a lazy pool connect. */
function* probeOf(
  player: Player,
  { templates, steps }: Rehearsed,
  sources: readonly Exchange[],
  { service }: Readable,
): Script<Template | null> {
  const known = templatesOf(steps).flatMap(({ variables }) => variables);
  for (const source of sources) {
    const probe = guess(templates, source);
    if (probe.live.length > 0 || probe.hasNames || probe.variables.some((one) => !known.includes(one)))
      continue;
    const { steps: own } = yield* player.send(probe);
    const connects = own.some(({ server }) => player.bench.harness.hosts.roleOf(server).service === service);
    if (connects && own.every(({ writes, to }) => writes.length === 0 && to !== 'outside')) return probe;
  }
  return null;
}
