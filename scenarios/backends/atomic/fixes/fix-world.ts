/** For `show --try-fixes`: controls one simulation that repeats a race, with a proposed fix or without it. */
import type { Outcome } from '../../../../properties/backends/atomic/outcome.ts';
import type { Roles } from '../../../../properties/backends/atomic/roles.ts';
import { functionOf } from '../../../../properties/programs/services/calls.ts';
import type { Change } from '../kinds/race/fix-candidates.ts';
import type { Settings } from '../plan/options.ts';
import { keyOfTrial, type PlannedCall } from '../plan/trial.ts';
import type { Asking, TrialChecker } from '../search/kind.ts';
import type { PairTrial } from '../search/pairs.ts';
import { WalkLog } from '../survey/walk-log.ts';
import { tryFresh, type FreshResult } from '../trials/fresh-world.ts';
import { performTrial, undo } from '../trials/restored-trial.ts';
import type { TrialHarness, Script } from '../world/harness.ts';
import type { Bench } from '../world/moves.ts';
import { Obstacle, prepare, restore, waitOrThrow, withOwnIds } from '../world/starts.ts';
import { awaitNextSecond, waitForPrograms, waitForStart, walk, walkTo, type Walked } from '../world/walk.ts';
import { tryDuplicates, type Duplicates, type DuplicateTask } from './duplicates.ts';
import { effectsOf, type Effects } from './effects.ts';
import { checkFix, observeUnfixed, type FixVerdict, type Unfixed } from './verdict.ts';

interface OfTrial {
  readonly roles: Roles;
  readonly trial: PairTrial;
}

export type Work =
  /** Makes the whole walk, and then tries to make the duplicates that an index forbids. */
  | { readonly type: 'walk'; readonly duplicates: DuplicateTask | undefined }
  /** Makes one trial. */
  | (OfTrial & { readonly type: 'fresh' })
  /** These two make all their trials on restored data. */
  | (OfTrial & { readonly type: 'observe' })
  | (OfTrial & { readonly type: 'check'; readonly unfixed: Unfixed });

export interface Results {
  readonly walk: { readonly calls: readonly Effects[]; readonly duplicates?: Duplicates };
  readonly fresh: Outcome;
  readonly observe: Unfixed | null;
  readonly check: FixVerdict;
}

export interface FixTask extends Pick<Change, 'index'> {
  readonly type: 'fix';
  readonly walk: readonly PlannedCall[];
  readonly work: Work;
}

/** The result of the harness. `whyNone`: why the work could not be done. */
export type FixResult = { readonly value: Results[Work['type']] } | { readonly whyNone: string };

const RATE_WINDOW_US = 61_000_000;

export function* runFixTask(harness: TrialHarness, task: FixTask, settings: Settings): Script<FixResult> {
  try {
    return yield* resultOf(harness, task, settings);
  } catch (error) {
    if (!(error instanceof Obstacle)) throw error;
    return {
      whyNone: `the database stays busy (${error.message}), as when a request waits for its own lock`,
    };
  }
}

/** @throws Obstacle */
function* resultOf(harness: TrialHarness, task: FixTask, settings: Settings): Script<FixResult> {
  const { index, work } = task;
  // Programs may make their tables while they start.
  yield* waitForStart(harness);
  yield* waitOrThrow(harness, () => harness.data.obstacle());
  const notBuilt = index === undefined ? null : harness.data.addUniqueIndex(index.server, index);
  if (notBuilt !== null) return { whyNone: `it cannot be built on the existing data: ${notBuilt}` };
  if (work.type === 'walk') return { value: yield* effectsOfWalk(harness, task.walk, work.duplicates) };
  const { roles } = work;
  const bench = { harness, roles, comparesBody: settings.comparesBody };
  const checker: TrialChecker = {
    roles,
    hosts: harness.hosts,
    settings,
    leftOut: harness.leftOut,
    isRestoring: true,
    allowsErrors: true,
  };
  if (work.type === 'fresh') {
    yield* tryFresh(
      bench,
      { type: 'trial', walk: task.walk, roles, trial: work.trial, isTold: false },
      checker,
    );
    return { value: (harness.result as FreshResult).outcome };
  }
  yield* walkTo(harness, task.walk, work.trial.case.start);
  const trial = { ...work.trial, case: withOwnIds(work.trial.case, harness) };
  const asking =
    work.type === 'check' ? checkFix(trial, work.unfixed, checker) : observeUnfixed(trial, checker);
  return { value: yield* answerOnRestoredData<Results['check' | 'observe']>(bench, trial, asking) };
}

function* effectsOfWalk(
  harness: TrialHarness,
  planned: readonly PlannedCall[],
  task: DuplicateTask | undefined,
): Script<Results['walk']> {
  const calls: Effects[] = [];
  const log = new WalkLog(harness);
  yield* walk(harness, planned, {
    before: (position) => log.before(position),
    after(walked: Walked) {
      const { planned: made, status, steps, call } = walked;
      const own = steps.filter(({ root }) => root.kind === 'call' && root.id === call);
      const what = `in the baseline, a call of ${functionOf(made.op)}`;
      calls.push(effectsOf(what, status === 0 ? 'no response' : String(status), own));
      log.after(walked);
    },
  });
  return task === undefined ? { calls } : { calls, duplicates: yield* tryDuplicates(harness, log, task) };
}

function isLimited({ responses }: Outcome): boolean {
  return responses.some((response) => response?.status === '429');
}

function* answerOnRestoredData<T>(bench: Bench, first: PairTrial, asking: Asking<PairTrial, T>): Script<T> {
  const { harness, roles } = bench;
  const saved = yield* prepare(harness, roles, first.case, false);
  const programs = new Set<number>();
  const known = new Map<string, Outcome>();
  function* run(trial: PairTrial): Script<Outcome> {
    yield* waitForPrograms(harness, programs);
    yield* awaitNextSecond(harness);
    yield* restore(harness, saved);
    if (trial.repeat > 0) harness.data.moveSequences(trial.case, true);
    return yield* undo(bench, yield* performTrial(bench, trial, saved), saved);
  }
  let next = asking.next();
  while (next.done !== true) {
    const key = keyOfTrial(next.value);
    let outcome = known.get(key) ?? (yield* run(next.value));
    // A rate limiter in memory counts all these runs. The first two are the orders, and show what is usual.
    const hasMetLimit =
      known.size >= 2 && isLimited(outcome) && ![...known.values()].slice(0, 2).some(isLimited);
    if (hasMetLimit) {
      yield* harness.sleep(RATE_WINDOW_US);
      outcome = yield* run(next.value);
    }
    known.set(key, outcome);
    next = asking.next(outcome);
  }
  return next.value;
}
