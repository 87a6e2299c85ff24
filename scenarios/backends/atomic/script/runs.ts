/** For `show --emit script`: simulates the script's two requests in both serial orders, and overlapped. */
import type { DataChange, Outcome } from '../../../../properties/backends/atomic/outcome.ts';
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import type { PairTrial } from '../search/pairs.ts';
import { performTrial } from '../trials/restored-trial.ts';
import type { Script } from '../world/harness.ts';
import { restore } from '../world/starts.ts';
import { NO_RESPONSE } from './exchanges.ts';
import type { Played, Player } from './player.ts';
import type { Template } from './templates.ts';
import { isSuccess, type Response, type Values } from './parts/values.mjs';

/** The requests of a script. */
export interface Steps {
  /** They are sent once for all runs. */
  readonly logins: readonly Template[];
  /** They are sent before each run. */
  readonly earlier: readonly Template[];
  /** Those among them that only undo the last run. The first run may refuse them. */
  readonly undos: readonly Template[];
  readonly pair: readonly [Template, Template];
  readonly reads: readonly Template[];
}

/** The state after one request of the pair, or after both. */
export interface Look {
  /** `-`: it was not sent. */
  readonly statuses: readonly string[];
  readonly changes: readonly DataChange[];
  /** For each read: its response before the pair, and now. */
  readonly reads: readonly { readonly before: Response; readonly now: Played }[];
  readonly values: Values;
}

/** The side that goes first, or the overlap. */
export type Way = 0 | 1 | 'together';

export interface Run {
  readonly way: Way;
  readonly end: Look;
  /** Of an order: the first request alone. */
  readonly alone?: Look;
  readonly first?: Played;
  readonly steps: readonly Step[];
  /** Of the overlap. */
  readonly outcome?: Outcome;
  /** A had its response while it was held, so the hold has hit work that follows it. */
  readonly isOfJob?: boolean;
}

export const WAYS: readonly Way[] = [0, 1, 'together'];

export function templatesOf({ logins, earlier, pair, reads }: Steps): readonly Template[] {
  return [...logins, ...earlier, ...pair, ...reads];
}

/** @returns the steps of the earlier requests. Null: one of them has failed */
export function* sendEarlier(player: Player, { earlier, undos }: Steps): Script<readonly Step[] | null> {
  const steps: Step[] = [];
  for (const template of earlier) {
    const played = yield* player.send(template);
    if (!isSuccess(played.response.status) && !mayFail(template, undos)) return null;
    steps.push(...played.steps);
  }
  return steps;
}

export function mayFail(template: Template, undos: readonly Template[]): boolean {
  return undos.includes(template) || !isSuccess(template.source.response.status);
}

/** Runs the pair each way from the present state, and puts that back. @throws Obstacle */
export function* runEachWay(
  player: Player,
  trial: PairTrial,
  steps: Steps,
  ways = WAYS,
): Script<readonly Run[]> {
  const saved = yield* player.save();
  const runs: Run[] = [];
  for (const way of ways) {
    runs.push(yield* runPair(player, trial, steps, way));
    yield* restore(player.bench.harness, saved);
  }
  saved.release();
  return runs;
}

/** @throws Obstacle */
export function* runPair(player: Player, trial: PairTrial, steps: Steps, way: Way): Script<Run> {
  const { bench, exchanges } = player;
  const { pair } = steps;
  function* readAll(): Script<readonly Played[]> {
    const all: Played[] = [];
    for (const read of steps.reads) all.push(yield* player.send(read));
    return all;
  }
  const before = yield* readAll();
  const saved = yield* player.save();
  function* look(statuses: readonly string[]): Script<Look> {
    const changes = saved.changes(bench.harness.wallMs);
    const reads = (yield* readAll()).map((now, i) => ({ before: before[i]?.response ?? NO_RESPONSE, now }));
    return { statuses, changes, reads, values: player.valuesOf(templatesOf(steps)) };
  }
  function* together(): Script<Run> {
    const parties = pair.map((template) => player.requestOf(template));
    exchanges.takeResent();
    const { answered } = bench.harness.steps;
    const from = answered.length;
    const { run } = yield* performTrial(bench, { ...trial, case: { ...trial.case, parties } }, saved);
    const outcome = run.outcome([]);
    const end = yield* look(player.takeResponses().map(({ status }) => status));
    const [ofA] = answered
      .slice(from)
      .filter(({ sender }) => bench.harness.hosts.isClient(sender))
      .sort((a, b) => a.takenUs - b.takenUs);
    const isOfJob = ofA !== undefined && ofA.answeredUs < outcome.hitUntilUs;
    return { way, end, outcome, isOfJob, steps: outcome.steps.filter(({ owner }) => owner !== 'stray') };
  }
  function* inOrder(side: 0 | 1): Script<Run> {
    const first = yield* player.send(pair[side]);
    const statuses = ['-', '-'].with(side, first.response.status);
    const alone = yield* look(statuses);
    const second = yield* player.send(pair[side === 0 ? 1 : 0]);
    const end = yield* look(statuses.with(1 - side, second.response.status));
    return { way, end, alone, first, steps: [...first.steps, ...second.steps] };
  }
  const run = yield* way === 'together' ? together() : inOrder(way);
  saved.release();
  return run;
}

/** The same for two runs whose requests have done the same sort of thing. */
export function gistOf({ end, steps, outcome }: Run): string {
  const tables = steps.flatMap(({ commits, keys }) =>
    keys.length > 0 && commits.length > 0 ? ['keys'] : commits,
  );
  return JSON.stringify([end.statuses, [...new Set(tables)].sort(), outcome?.hit === null]);
}
