/** Runs one seed of a campaign. For programs, that does more than `runSeed`. */
import { addCounters, type Counters } from '../../../reports/result/counters.ts';
import type { Scenario } from '../author/scenario.ts';
import { goesOn, withId } from '../run/going-on.ts';
import type { RunOptions, SeedResult } from '../run/run-contract.ts';
import { runSeed } from '../run/run-seed.ts';

/** Each finding gets its id, and the counters say what there is to try. */
export function runOfCampaign(
  scenario: Scenario,
  seed: number,
  options: RunOptions,
  mayGoOn: boolean,
): SeedResult {
  if (scenario.system.services === undefined) return runSeed(scenario, seed, options);
  const { plan = scenario.plan(seed) } = options;
  // Each trial of `atomicCalls()` has a world of its own.
  const isGoingOn = mayGoOn && goesOn(scenario) && plan.trials === undefined;
  const result = runSeed(scenario, seed, { ...options, plan, goesOn: isGoingOn });
  return {
    ...result,
    findings: result.findings.map((finding) => withId(scenario, finding)),
    counters: addCounters(result.counters, toTry(scenario)),
  };
}

/** The summary must also know of functions that no run has called. */
function toTry(scenario: Scenario): Counters {
  const lastSeed = scenario.lastSeed?.() ?? 0;
  const functions = scenario.workload?.functions ?? [];
  return {
    ...(lastSeed > 0 && { 'last-seed': { [lastSeed]: 0 } }),
    ...(functions.length > 0 && { calls: Object.fromEntries(functions.map((name) => [`ok ${name}`, 0])) }),
  };
}
