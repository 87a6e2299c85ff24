/**
 * If no call of a run has succeeded, the faults may be the reason, or the programs may never work, such as a
 * replica whose `open()` always throws. The same run without faults tells the two apart, so that a campaign
 * need not try seed after seed in vain (`reports/result/idle-baseline.ts`).
 */
import { askedIn, NOT_READY } from '../../../reports/result/idle-runs.ts';
import { faultsOf, isHandWritten, withWorld } from '../../engine/author/plan-parts.ts';
import type { SeedResult } from '../../engine/run/run-contract.ts';
import type { FollowUp } from '../../engine/run/second-runs/follow-up.ts';
import { signsOfLife } from '../../engine/run/second-runs/further-options.ts';

export const tryingWithoutFaults: FollowUp = {
  reason: 'no-success',
  // These have their own rules for a run in which nothing works.
  appliesTo: ({ scenario, plan }) =>
    !isHandWritten(scenario) && scenario.layout === undefined && plan.trials === undefined,
  decide({ plan, options }, runs) {
    const first = runs.first();
    if (first.isBaselineIdle || !neverWorks(first)) return first;
    const how = { options: { ...signsOfLife(options), withTimeline: false } };
    const calm = faultsOf(plan).length === 0 ? first : runs.again(withWorld(plan, { episodes: [] }), how);
    return neverWorks(calm) ? { ...first, isBaselineIdle: true } : first;
  },
};

function neverWorks({ findings, counts, unserved }: SeedResult): boolean {
  if (findings.length > 0 || counts.operationsOk > 0) return false;
  return askedIn(counts) > 0 || unserved?.startsWith(NOT_READY) === true;
}
