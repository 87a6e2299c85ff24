/** Runs one seed of a campaign. For programs, that does more than `runSeed`. */
import { addCounters, zeroCounts } from '../../../reports/result/counts/counters.ts';
import { experimentWords } from '../../../reports/words/experiment-words.ts';
import { withId } from '../../engine/run/same-violation.ts';
import { goesOn } from '../runtime/going-on.ts';
import { runPlan, runSeed } from '../../engine/run/run-seed.ts';
import { inPhase } from '../../engine/run/phases.ts';
import { following } from '../../engine/run/second-runs/follow-up.ts';
import { tryingFewerCalls } from './fewer-calls.ts';
import { tryingWithoutFaults } from '../start/calm-run.ts';
import { traitsOf } from '../../engine/author/system-kind.ts';
import { runsPrograms } from '../../../properties/programs/traits.ts';
import type { Scenario, ScenarioPlan, RunOptions, SeedResult } from '../types.ts';

/** Each finding gets its id, and the counters say what there is to try. */
export function runOfCampaign(
  scenario: Scenario,
  seed: number,
  options: RunOptions,
  mayGoOn: boolean,
): SeedResult {
  if (!runsPrograms(traitsOf(scenario.system))) return runSeed(scenario, seed, options);
  const { plan = scenario.plan(seed) } = options;
  // Each trial of `atomicCalls()` has a world of its own.
  const isGoingOn = mayGoOn && goesOn(scenario) && plan.trials === undefined;
  // The walk of a few trials may end before it has called each function.
  const functions = plan.isPartial === true ? [] : (scenario.workload?.functions ?? []);
  const completed = (result: SeedResult): SeedResult => ({
    ...result,
    findings: result.findings.map((finding) => withId(scenario, finding)),
    // The summary must also know of functions that no run has called.
    counters: addCounters(result.counters, zeroCounts({ calls: functions.map((name) => `ok ${name}`) })),
  });
  const onFinding = (soFar: SeedResult): void => options.onFinding?.(completed(soFar));
  const run = { scenario, seed, plan, options: { ...options, goesOn: isGoingOn, onFinding } };
  return completed(inPhase('try', `seed ${seed}${kindIn(plan)}`, () => runFollowed(run)));
}

const runFollowed = following([tryingFewerCalls, tryingWithoutFaults], runPlan);

function kindIn({ counters }: ScenarioPlan): string {
  const [kind] = Object.entries(counters?.['experiments'] ?? {}).find(([, seeds]) => seeds > 0) ?? [];
  return kind === undefined ? '' : `, ${experimentWords(kind)}`;
}
