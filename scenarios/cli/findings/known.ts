/** The part of `run` that deals with known findings. */
import { existsSync } from 'node:fs';
import { isAmong, newFindingsOf } from '../../../reports/result/findings.ts';
import type { CampaignTally, UnseenFinding } from '../../../reports/result/tally.ts';
import type { CampaignOptions } from '../../engine/campaign/campaign.ts';
import { acquireWorker } from '../../engine/campaign/worker-thread.ts';
import type { KnownFinding } from '../../engine/findings/known-file.ts';
import { knownFile } from '../../engine/findings/known-names.ts';
import type { Outlet } from '../../engine/output/outlet.ts';

/** @throws InputError BAD_KNOWN_FINDINGS */
export async function readKnown(): Promise<readonly KnownFinding[]> {
  if (!existsSync(knownFile)) return [];
  const { KnownFile } = await import('../../engine/findings/known-file.ts');
  return new KnownFile().findings;
}

/** Whether `--fail-fast` has stopped at a finding that only its timeline has shown to be a known one. */
export function isCutAtKnown(
  campaign: CampaignTally,
  { failFast, known = new Set() }: CampaignOptions,
): boolean {
  if (!failFast || campaign.complete || campaign.interrupted) return false;
  const found = newFindingsOf(campaign);
  const hasNewId = found.some(({ kinds }) => kinds.some(({ told }) => !known.has(told.finding.id ?? '')));
  return hasNewId && found.every((one) => isAmong(one, [...known]));
}

/** Sets the known findings aside, and runs the repros of those that no run has shown. */
export async function applyKnown(
  campaign: CampaignTally,
  known: readonly KnownFinding[],
  { scenarios, shard, watchdogMs }: CampaignOptions,
  outlet: Outlet,
  stop: AbortSignal,
): Promise<void> {
  if (known.length === 0) return;
  const { setKnownAside, stateOfRepro, unseenOf } = await import('../../engine/findings/apply-known.ts');
  const left = setKnownAside(campaign, known);
  const unseen: UnseenFinding[] = [];
  for (const one of left) {
    const ref = scenarios.find(({ name }) => name === one.scenario)?.ref;
    // Each shard would come to the same.
    const isTried = ref !== undefined && shard.index === 1 && !stop.aborted;
    outlet.redraw(`  ▸ repro of known finding ${unseen.length + 1} of ${left.length}`);
    unseen.push(
      unseenOf(one, isTried ? await stateOfRepro(one, ref, watchdogMs, acquireWorker) : 'not-seen'),
    );
  }
  outlet.redraw('');
  campaign.unseen = unseen;
}
