/** The one rule that decides a pass, for campaigns, replays, recorded histories and test runners. */
import type { exitCodes } from './exit-codes.ts';
import { isSkipped } from './selection.ts';
import type { CampaignTally, ScenarioTally } from './tally.ts';
import { missedIn, uncalledChecksIn } from './untested.ts';

export type Verdict = keyof typeof exitCodes;

/** What is known of the runs or the histories. A fact that is left out does not apply. */
export interface Evidence {
  readonly interrupted?: boolean;
  readonly nondeterministic?: boolean;
  /** Stormglass itself could not finish a run. */
  readonly failed?: boolean;
  readonly violated?: boolean;
  /** A check could not finish. */
  readonly undecided?: boolean;
  /** The reasons for which too little was tested. */
  readonly untested?: readonly unknown[];
}

/** Nondeterminism outweighs a violation, because what cannot be replayed proves nothing. */
export function decide(evidence: Evidence): Verdict {
  const { interrupted, nondeterministic, failed, violated, undecided, untested = [] } = evidence;
  if (interrupted) return 'interrupted';
  if (nondeterministic) return 'nondeterministic';
  if (failed) return 'internal-error';
  if (violated) return 'violated';
  if (undecided) return 'undecided';
  return untested.length > 0 ? 'coverage-not-met' : 'held';
}

export function verdictOf(campaign: CampaignTally): Verdict {
  const { scenarios } = campaign;
  return decide({
    interrupted: campaign.interrupted,
    nondeterministic: campaign.nondeterminism.length > 0,
    failed: campaign.failures.length > 0,
    violated: scenarios.some(({ kinds }) => kinds.length > 0),
    undecided: scenarios.some((one) => one.undecided.length > 0 || lacksRuns(one, campaign)),
    untested: scenarios.flatMap(missedIn),
  });
}

/** The `atEnd()` functions that no run of their scenario has called. */
export function uncalledChecks({ scenarios }: CampaignTally): readonly string[] {
  return [...new Set(scenarios.flatMap(uncalledChecksIn))];
}

/** A campaign that ends early may have skipped its first seeds, and not have come to the selected ones. */
export function lacksRuns(tally: ScenarioTally, { complete }: CampaignTally): boolean {
  const needsNone = isSkipped(tally) && (complete || tally.changed?.reasons.length === 0);
  return tally.seeds === 0 && (!needsNone || tally.changed?.isStale === true);
}
