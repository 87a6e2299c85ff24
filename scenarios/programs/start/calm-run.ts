/**
 * If no call of a run has succeeded, the faults may be the reason, or the programs may never work, such as a
 * replica whose `open()` always throws. The same run without faults tells the two apart, so that a campaign
 * need not try seed after seed in vain (`reports/result/idle-baseline.ts`).
 */
import { askedIn, NOT_READY } from '../../../reports/result/idle-runs.ts';
import { faultsOf, isHandWritten, withWorld } from '../../engine/author/plan-parts.ts';
import type { Scenario, ScenarioPlan } from '../../engine/author/scenario.ts';
import type { SeedResult } from '../../engine/run/run-contract.ts';

/** @param run runs another plan of the same seed */
export function withCalmRun(
  scenario: Scenario,
  plan: () => ScenarioPlan,
  result: SeedResult,
  run: (calm: ScenarioPlan) => SeedResult,
): SeedResult {
  const hasOwnRule = isHandWritten(scenario) || scenario.card !== undefined || result.isBaselineIdle;
  if (scenario.system.services === undefined || hasOwnRule || !neverWorks(result)) return result;
  const drawn = plan();
  if (drawn.trials !== undefined) return result;
  const calm = faultsOf(drawn).length === 0 ? result : run(withWorld(drawn, { episodes: [] }));
  return neverWorks(calm) ? { ...result, isBaselineIdle: true } : result;
}

function neverWorks({ findings, counts, unserved }: SeedResult): boolean {
  if (findings.length > 0 || counts.operationsOk > 0) return false;
  return askedIn(counts) > 0 || unserved?.startsWith(NOT_READY) === true;
}
