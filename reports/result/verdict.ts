/** The verdict of a campaign. */
import { hasNeverSynchronised } from './counts/sync-counts.ts';
import type { exitCodes } from './exit-codes.ts';
import { isSkipped } from './selection.ts';
import { coverageMissed, type CampaignTally, type ScenarioTally } from './tally.ts';

export type Verdict = keyof typeof exitCodes;

/** The `atEnd()` functions that no run of their scenario has called, because it has no healed phase. */
export function uncalledChecks({ scenarios }: CampaignTally): readonly string[] {
  const checks = scenarios.flatMap(({ about, switchedOff, seeds }) =>
    about.assumptions
      .filter(({ assumes }) => assumes.includes('healed-at-end'))
      .map(({ property }) => property)
      .filter((property) => switchedOff.some((off) => off.property === property && off.seeds === seeds)),
  );
  return [...new Set(checks)];
}

/** A campaign that ends early may have skipped its first seeds, and not have come to the selected ones. */
export function lacksRuns(tally: ScenarioTally, { complete }: CampaignTally): boolean {
  const needsNone = isSkipped(tally) && (complete || tally.changed?.reasons.length === 0);
  return tally.seeds === 0 && (!needsNone || tally.changed?.isStale === true);
}

/** A known violation of a sync engine has ended its run before that could count as synchronised. */
export function isNeverSynchronised(tally: ScenarioTally): boolean {
  return hasNeverSynchronised(tally) && tally.violations.length === 0 && (tally.known ?? []).length === 0;
}

/**
 * Nondeterminism outweighs a violation: what cannot be replayed proves nothing. A campaign that ran nothing
 * of a scenario is undecided, never held.
 */
export function verdictOf(campaign: CampaignTally): Verdict {
  if (campaign.interrupted) return 'interrupted';
  if (campaign.nondeterminism.length > 0) return 'nondeterministic';
  if (campaign.failures.length > 0) return 'internal-error';
  if (campaign.scenarios.some((s) => s.kinds.length > 0)) return 'violated';
  if (campaign.scenarios.some((s) => s.undecided.length > 0)) return 'undecided';
  if (campaign.scenarios.some((s) => lacksRuns(s, campaign))) return 'undecided';
  if (campaign.scenarios.some(isNeverSynchronised)) return 'undecided';
  if (campaign.scenarios.some(coverageMissed)) return 'coverage-not-met';
  return 'held';
}
