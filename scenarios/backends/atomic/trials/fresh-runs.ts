/** Runs a trial of `atomicCalls()` in fresh simulations for a verdict, because restored data can mislead. */
import type { Outcome } from '../../../../properties/backends/atomic/outcome.ts';
import type { ScenarioPlan } from '../../../engine/author/scenario.ts';
import type { RunSteered, SteeredRun } from '../../../programs/runtime/steerer.ts';
import { kindOf } from '../kinds/index.ts';
import type { Asking, TrialChecker, Verdict } from '../search/kind.ts';
import { taskOf, withTask, type TaskOf } from '../plan/task.ts';
import { keyOfTrial, type PlannedCall, type Trial } from '../plan/trial.ts';
import type { TrialHarness } from '../world/harness.ts';
import type { FreshResult } from './fresh-world.ts';
import { withEditLines } from './needed-edits.ts';
import type { OwnRun } from '../../../programs/types.ts';

/** A run with stack traces. Its plan is the repro of what it finds. */
export interface Confirmation extends OwnRun {
  readonly verdict: Verdict;
}

export class FreshRuns {
  /** How many trials it has made. */
  trials = 0;
  /** The runs in which a program has crashed or hung. */
  readonly failed: OwnRun[] = [];
  readonly checker: TrialChecker;
  readonly #plan: ScenarioPlan;
  readonly #walk: readonly PlannedCall[];
  readonly #run: RunSteered;
  readonly #known = new Map<string, Outcome | null>();

  constructor(plan: ScenarioPlan, walk: readonly PlannedCall[], checker: TrialChecker, run: RunSteered) {
    this.#plan = plan;
    this.#walk = walk;
    this.checker = checker;
    this.#run = run;
  }

  /** @param usesMemory true: each reference gets a world of its own at once */
  confirm(trial: Trial, usesMemory: boolean): Confirmation {
    const plan = withTask(this.#plan, { ...this.#taskOf(trial), isTold: true, hasReferences: !usesMemory });
    const run = this.#runOnce(plan);
    // A program that fails on restored data may do so only there.
    if (!usesMemory && run.result.findings.length > 0 && resultOf(run) !== undefined)
      return this.confirm(trial, true);
    this.#keepIfFailed(trial, plan, run);
    return { plan, result: run.result, verdict: this.verdictOf(trial, run) };
  }

  /** @param run of the trial in a fresh world */
  verdictOf(trial: Trial, run: SteeredRun): Verdict {
    const result = resultOf(run);
    if (result === undefined) return { state: 'undecided', why: 'the run ended before its trial' };
    const verdict = result.verdict ?? this.answer(kindOf(trial).verdict(trial, result.outcome, this.checker));
    return verdict ?? { state: 'undecided', why: 'a run to compare it with ended before its trial' };
  }

  /** Makes the runs that are asked for. @returns undefined if one has no outcome, or they are too many */
  answer<T>(asking: Asking<Trial, T>, runsMax = Infinity): T | undefined {
    const most = this.trials + runsMax;
    let next = asking.next();
    while (next.done !== true) {
      const outcome = this.#outcomeOf(next.value, most);
      if (outcome === null) return undefined;
      next = asking.next(outcome);
    }
    return next.value;
  }

  #outcomeOf(trial: Trial, most: number): Outcome | null {
    const key = JSON.stringify([keyOfTrial(trial), trial.needsStacks]);
    if (!this.#known.has(key) && this.trials < most) {
      const plan = withTask(this.#plan, this.#taskOf(trial));
      const run = this.#runOnce(plan);
      this.#keepIfFailed(trial, plan, run);
      this.#known.set(key, resultOf(run)?.outcome ?? null);
    }
    return this.#known.get(key) ?? null;
  }

  #runOnce(plan: ScenarioPlan): SteeredRun {
    const run = withoutFailedStart(plan, this.#run(plan));
    this.trials += 1 + (resultOf(run)?.references ?? 0);
    return run;
  }

  #keepIfFailed(trial: Trial, plan: ScenarioPlan, { result }: SteeredRun): void {
    if (result.findings.length > 0)
      this.failed.push({ plan, result: withEditLines(result, taskOf(plan).walk, trial.case) });
  }

  #taskOf(trial: Trial): TaskOf<'trial'> {
    const walk = this.#walk.filter(({ index }, i) => (index ?? i) <= trial.case.start.call);
    return { type: 'trial', walk, roles: this.checker.roles, trial, isTold: trial.needsStacks === true };
  }
}

/** In a trial of start-ups, a program may lack its data or its peers. Only the data counts there. */
function withoutFailedStart(plan: ScenarioPlan, run: SteeredRun): SteeredRun {
  const task = taskOf(plan);
  const isOfStart = task.type === 'trial' && task.trial.case.keptDown !== undefined;
  return isOfStart ? { ...run, result: { ...run.result, findings: [] } } : run;
}

export function resultOf({ steered }: SteeredRun): FreshResult | undefined {
  return (steered as TrialHarness<FreshResult>).result;
}
