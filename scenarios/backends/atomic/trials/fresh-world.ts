/**
 * Runs one trial of `atomicCalls()` on newly started programs, after the set-up calls. Restoring data does
 * not reset a program's memory, so only such a trial makes a finding. The runs to compare with may follow.
 */
import { partsOf } from '../../../../properties/backends/atomic/all-or-nothing.ts';
import { itemsOf } from '../../../../properties/backends/atomic/items.ts';
import { shapeOf } from '../../../../properties/backends/atomic/noise.ts';
import type { Outcome } from '../../../../properties/backends/atomic/outcome.ts';
import { kindOf } from '../kinds/index.ts';
import type { TaskOf } from '../plan/task.ts';
import { keyOfTrial, type Trial } from '../plan/trial.ts';
import type { FirstRun, TrialChecker, Verdict } from '../search/kind.ts';
import { runNumberOf } from '../search/search.ts';
import type { Script } from '../world/harness.ts';
import type { Bench, Performed } from '../world/moves.ts';
import type { SavedData } from '../world/server-data.ts';
import { prepare, restore, withOwnIds } from '../world/starts.ts';
import { awaitNextSecond, waitForPrograms, walkTo } from '../world/walk.ts';
import { beginTrial, performTrial, undo } from './restored-trial.ts';

/** The result of the harness. It is set as soon as the trial has its outcome. */
export interface FreshResult {
  readonly outcome: Outcome;
  /** Absent: the references need fresh worlds. */
  readonly verdict?: Verdict;
  /** Those on restored data. */
  readonly references?: number;
}

/** Times in whole seconds differ between two runs, and from those of the walk. */
const VARIANTS_APART_US = 1_100_000;
const CLOCKS_MAX = 100;
/** A request may leave work to a timer or a delayed job. */
const LATE_WORK_US = 65_000_000;

/** @throws Obstacle */
export function* tryFresh(bench: Bench, task: TaskOf<'trial'>, checker: TrialChecker): Script {
  const { harness } = bench;
  const { trial, walk } = task;
  const late = new LateWork(bench);
  const first = yield* kindOf(trial).duringWalk?.(trial, bench, walk) ?? afterWalk(bench, task, late);
  if (first === null) return;
  const { outcome } = first;
  harness.result = { outcome } satisfies FreshResult;
  if (task.hasReferences !== true) return;
  const own = { ...trial, case: withOwnIds(trial.case, harness) };
  const references = new References(bench, first.saved, late);
  const asking = kindOf(trial).verdict(own, outcome, checker);
  let next = asking.next();
  while (next.done !== true) next = asking.next(yield* references.outcomeOf(next.value));
  // The references have met the memory that the trial has left. If that matters, the trial now differs, too.
  const again = yield* references.outcomeOf(own);
  // They have also met older data, if each moves the clocks. A job that catches up then adds more rows.
  const hasAged = trial.case.heldTimers !== undefined && rowsIn(outcome, bench) !== rowsIn(again, bench);
  if (haveSameEffects(outcome, again) && !hasAged)
    harness.result = { outcome, verdict: next.value, references: references.count } satisfies FreshResult;
}

function* afterWalk(bench: Bench, { walk, trial }: TaskOf<'trial'>, late: LateWork): Script<FirstRun> {
  const { harness, roles, comparesBody } = bench;
  yield* walkTo(harness, walk, trial.case.start);
  const own = { ...trial, case: withOwnIds(trial.case, harness) };
  yield* beginTrial(bench, own);
  const variant = runNumberOf(kindOf(trial), trial);
  yield* harness.sleep(((variant % CLOCKS_MAX) + 1) * VARIANTS_APART_US);
  const saved = yield* prepare(harness, roles, own.case, trial.repeat > 0);
  harness.steering.reseed(variant);
  harness.isInTrial = harness.needsLines;
  const performed = yield* performTrial(bench, own, saved);
  const { run, looked } = performed;
  const early = looked ?? run.outcome(saved.changes(run.answeredMs), comparesBody);
  harness.isInTrial = false;
  // Without late work the earlier look counts, at which keys with a short life were still there.
  const hasLateWork = yield* late.waitFor(performed, own);
  return { outcome: hasLateWork ? run.outcome(saved.changes(run.answeredMs), comparesBody) : early, saved };
}

/** Waits for work that a run leaves for later. A run needs no wait if its writes are known to leave none. */
class LateWork {
  readonly #bench: Bench;
  /** The names of those writes. */
  readonly #harmless = new Set<string>();

  constructor(bench: Bench) {
    this.#bench = bench;
  }

  mayFollow({ run, looked }: Performed): boolean {
    return (
      looked === null &&
      (this.#harmless.size === 0 || writesOf(run.steps).some((name) => !this.#harmless.has(name)))
    );
  }

  /** @returns whether there was any */
  *waitFor(performed: Performed, trial: Trial): Script<boolean> {
    const { harness, roles } = this.#bench;
    const { run } = performed;
    if (!this.mayFollow(performed)) return false;
    const steps = yield* harness.stepsDuring(LATE_WORK_US);
    const hasCome = steps.some((step) => run.isWork(step) && partsOf(step, roles).length > 0);
    if (hasCome) yield* run.settle(trial.case.quietUs);
    else for (const name of writesOf(run.steps)) this.#harmless.add(name);
    return hasCome;
  }
}

class References {
  readonly #bench: Bench;
  readonly #saved: SavedData;
  readonly #late: LateWork;
  readonly #known = new Map<string, Outcome>();
  readonly #programs = new Set<number>();

  constructor(bench: Bench, saved: SavedData, late: LateWork) {
    this.#bench = bench;
    this.#saved = saved;
    this.#late = late;
  }

  get count(): number {
    return this.#known.size;
  }

  /** @throws Obstacle */
  *outcomeOf(trial: Trial): Script<Outcome> {
    const key = keyOfTrial(trial);
    const outcome = this.#known.get(key) ?? (yield* this.#run(trial));
    this.#known.set(key, outcome);
    return outcome;
  }

  *#run(trial: Trial): Script<Outcome> {
    const { harness, comparesBody } = this.#bench;
    const saved = this.#saved;
    yield* waitForPrograms(harness, this.#programs);
    yield* beginTrial(this.#bench, trial);
    yield* awaitNextSecond(harness);
    yield* restore(harness, saved);
    if (trial.repeat > 0) harness.data.moveSequences(trial.case, true);
    harness.isInTrial = trial.needsStacks === true;
    const performed = yield* performTrial(this.#bench, trial, saved);
    harness.isInTrial = false;
    if (!this.#late.mayFollow(performed)) return yield* undo(this.#bench, performed, saved);
    const early = performed.run.outcome(saved.changes(performed.run.answeredMs), comparesBody);
    return (yield* this.#late.waitFor(performed, trial)) ? yield* undo(this.#bench, performed, saved) : early;
  }
}

/**
 * Values may be random, so this compares statuses, the writes of the parties, and the number of mails.
 */
function haveSameEffects(first: Outcome, again: Outcome): boolean {
  const effectsOf = ({ steps, changes }: Outcome): string =>
    JSON.stringify([
      steps
        .flatMap(({ owner, name, commits }) =>
          typeof owner === 'number' && commits.length > 0 ? [`${owner} ${name}`] : [],
        )
        .sort(),
      changes.flatMap(({ kind }) => (kind === 'mail' ? [kind] : [])),
    ]);
  // A trial in which the client's own call makes the request has no response.
  const hasSameStatuses = first.responses.every(
    (response, side) => response === null || response.status === again.responses[side]?.status,
  );
  return hasSameStatuses && effectsOf(first) === effectsOf(again);
}

function rowsIn({ changes }: Outcome, { roles }: Bench): string {
  return shapeOf(itemsOf(changes, () => false).filter(({ area }) => !roles.queues.includes(area)));
}

function writesOf(steps: Outcome['steps']): readonly string[] {
  return steps.flatMap(({ owner, name, commits }) => (owner !== 'stray' && commits.length > 0 ? [name] : []));
}
