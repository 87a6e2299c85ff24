/**
 * One run may leave a question open that another run of the same seed can answer. For example, a Raft has
 * passed with a near miss: would a few more faults make it a violation? A follow-up asks one such question.
 * It depends on the first run alone, so neither workers nor shards change its answer.
 */
import type { Property } from '../../../../properties/property.ts';
import type { SecondRun } from '../../../../reports/result/tally.ts';
import type { ScenarioPlan, Scenario } from '../../author/scenario.ts';
import type { FollowUpRun, RunOptions, SeedResult } from '../run-contract.ts';
import type { Run } from '../system-runtime.ts';
import { forOtherPlan } from './further-options.ts';

export interface FollowUp {
  readonly reason: FollowUpRun['reason'];
  /** The follow-ups before it in the list also apply to its further runs. */
  readonly isOverOthers?: true;
  /** Whether a seed of this scenario may get its violation from it. Drawing the plan may take runs. */
  mayViolate?(scenario: Scenario, plan: () => ScenarioPlan): boolean;
  /** Whether its question can arise in this run. */
  appliesTo(run: Run, isOfSeed: boolean): boolean;
  /** Makes the first run and any further ones, and returns the result that stands for all. */
  decide(run: Run, runs: Runs): SeedResult;
}

export interface Runs {
  /** Whether the caller asks for the verdict of the seed. A replay asks for one particular run. */
  readonly isOfSeed: boolean;
  first(how?: How): SeedResult;
  /** By default, those who listen to the first run do not hear this one. */
  again(plan: ScenarioPlan, how?: How): SeedResult;
}

interface How {
  readonly options?: RunOptions;
  /** Hears the run beside the scenario's properties. */
  readonly watcher?: Property;
}

type RunOnce = (run: Run) => SeedResult;

/** Each follow-up gets the result of those before it as its first run. */
export function following(followUps: readonly FollowUp[], runOnce: RunOnce, isOfSeed = false): RunOnce {
  const last = followUps.at(-1);
  if (last === undefined) return runOnce;
  const runFirst = following(followUps.slice(0, -1), runOnce, isOfSeed);
  const runAgain = last.isOverOthers === true ? runFirst : runOnce;
  return (run) => {
    if (!last.appliesTo(run, isOfSeed)) return runFirst(run);
    const startedAt = performance.now();
    const listed: FollowUpRun[] = [];
    const added = (result: SeedResult): SeedResult => {
      listed.push(...(result.followUps ?? []));
      return result;
    };
    const decided = last.decide(run, {
      isOfSeed,
      first: ({ options = run.options, watcher } = {}) =>
        added(watched({ ...run, options }, watcher, runFirst)),
      again(plan, { options = forOtherPlan(run.options), watcher } = {}) {
        if (isOfSeed) run.options.onSecondRun?.(plan);
        const result = watched({ ...run, plan, options }, watcher, runAgain);
        listed.push({ reason: last.reason, hash: result.hash, events: result.events });
        return added(result);
      },
    });
    if (listed.length === 0) return decided;
    return { ...decided, elapsedMs: performance.now() - startedAt, followUps: listed };
  };
}

function watched(run: Run, watcher: Property | undefined, runOnce: RunOnce): SeedResult {
  if (watcher === undefined) return runOnce(run);
  const { scenario } = run;
  const result = runOnce({
    ...run,
    scenario: { ...scenario, properties: [...scenario.properties, watcher] },
  });
  return { ...result, switchedOff: result.switchedOff.filter((id) => id !== watcher.id) };
}

/** The first result, with the violation of a second run. */
export function withViolation(
  first: SeedResult,
  why: SecondRun,
  plan: ScenarioPlan,
  second: SeedResult,
): SeedResult {
  const { hash, inForce, lastEvents, calls, timeline } = second;
  return {
    ...first,
    findings: second.findings.slice(0, 1),
    inForce,
    lastEvents,
    ...(timeline !== undefined && { timeline, calls }),
    runs: [{ plan, result: second }],
    secondRun: { ...why, plan, hash },
  };
}
