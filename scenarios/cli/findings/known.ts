/** The part of `run` that deals with known findings. */
import { existsSync } from 'node:fs';
import { isAmong, knownFindingsOf, newFindingsOf } from '../../../reports/result/findings.ts';
import { isChangeIn } from '../../../reports/result/selection.ts';
import type { CampaignTally, UnseenFinding } from '../../../reports/result/tally.ts';
import { columns, hanging, label, wrap } from '../../../reports/words/figures.ts';
import type { CampaignOptions } from '../../engine/campaign/campaign-options.ts';
import { acquireWorker } from '../../engine/campaign/worker-thread.ts';
import type { Known } from '../../engine/findings/covers.ts';
import type { KnownFinding } from '../../engine/findings/known-file.ts';
import { knownFile, knownReproPath } from '../../engine/project/known-names.ts';
import type { Outlet } from '../../engine/output/outlet.ts';

/** @throws InputError BAD_KNOWN_FINDINGS */
export async function readKnown(): Promise<readonly KnownFinding[]> {
  if (!existsSync(knownFile)) return [];
  const { KnownFile } = await import('../../engine/findings/known.ts');
  return new KnownFile().findings;
}

/** Replays the repros of outdated entries. */
export async function coversOfKnown(
  entries: readonly KnownFinding[],
  {
    scenarios = [],
    watchdogMs,
  }: Partial<Pick<CampaignOptions, 'scenarios'>> & Pick<CampaignOptions, 'watchdogMs'>,
  outlet: Outlet,
  stop: AbortSignal = new AbortController().signal,
): Promise<readonly Known[]> {
  if (entries.length === 0) return [];
  const { coversOf } = await import('../../engine/findings/known.ts');
  const onReplay = (number: number, of: number): void =>
    outlet.redraw(`  ▸ repro of outdated known finding ${number} of ${of}`);
  const known = await coversOf(entries, { scenarios, watchdogMs, acquire: acquireWorker, stop, onReplay });
  outlet.redraw('');
  return known;
}

/** No lines, unless the entry is outdated and its repro did not help. */
export function warningAbout({ entry, whyNotRenewed }: Known): readonly string[] {
  if (whyNotRenewed === undefined) return [];
  const text = `The known finding ${entry.place || entry.check} has outdated fingerprints, and its repro ${knownReproPath(entry)} ${whyNotRenewed}. So a run may report it as new. Delete its entry, run, and accept it again if it is still there.`;
  return [...hanging(label('warning'), text), ''];
}

/** Whether `--fail-fast` has stopped at a finding that only its timeline has shown to be a known one. */
export function isCutAtKnown(
  campaign: CampaignTally,
  { failFast, known = new Set() }: CampaignOptions,
): boolean {
  if (!failFast || campaign.complete || campaign.interrupted) return false;
  const found = newFindingsOf(campaign);
  const hasNewId = found.some(({ kinds }) =>
    kinds.some(({ example }) => !known.has(example.finding.id ?? '')),
  );
  return hasNewId && found.every((one) => isAmong(one, [...known]));
}

/** A run with `--changed` says nothing of a known finding in other files. */
function wasSought({ scenario, place }: KnownFinding, { scenarios }: CampaignTally): boolean {
  const changed = scenarios.find(({ about }) => about.name === scenario)?.changed;
  if (changed?.isAll !== false) return true;
  const file = place.replace(/:\d+$/, '');
  return file !== '' && changed.reasons.some((reason) => isChangeIn(reason, file));
}

/** Sets the known findings aside, and runs the repros of those that no run has shown. */
export async function applyKnown(
  campaign: CampaignTally,
  known: readonly Known[],
  { scenarios, shard, watchdogMs }: CampaignOptions,
  outlet: Outlet,
  stop: AbortSignal,
): Promise<void> {
  if (known.length === 0) return;
  const { setKnownAside, stateOfRepro, unseenOf, wideEntriesAmong } =
    await import('../../engine/findings/known.ts');
  const left = setKnownAside(campaign, known).filter(({ entry }) => wasSought(entry, campaign));
  const unseen: UnseenFinding[] = [];
  for (const { entry: one, isRenewed } of left) {
    const ref = scenarios.find(({ name }) => name === one.scenario)?.ref;
    // Each shard would come to the same.
    const isTried = ref !== undefined && shard.index === 1 && !stop.aborted;
    outlet.redraw(`  ▸ repro of known finding ${unseen.length + 1} of ${left.length}`);
    if (isRenewed) unseen.push(unseenOf(one, 'still-fails'));
    else if (!isTried) unseen.push(unseenOf(one, 'not-seen'));
    else
      unseen.push(unseenOf(one, await stateOfRepro(one, { ref, watchdogMs, acquire: acquireWorker, stop })));
  }
  outlet.redraw('');
  campaign.unseen = unseen;
  if (!stop.aborted) outlet.say(left.flatMap(warningAbout));
  const entries = known.map(({ entry }) => entry);
  for (const { entry, causes } of wideEntriesAmong(entries, knownFindingsOf(campaign)))
    outlet.say([
      ...wrap(
        `The known finding ${entry.check} of "${entry.scenario}" stands for ${causes.length} causes. It also hides any new mistake in that column.`,
        columns,
      ),
      'To split it by cause, run the whole card, and then: npx stormglass accept',
      '',
    ]);
  if (known.some(({ isRenewed }) => isRenewed))
    outlet.say([
      `${knownFile} has entries with outdated fingerprints, so each run first replays their repros.`,
      'To upgrade them: npx stormglass accept --upgrade',
      '',
    ]);
}
