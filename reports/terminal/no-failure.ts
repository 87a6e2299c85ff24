/** The verdict of a campaign without a new failure. It says "Passed" only of what was tried. */
import { sum } from 'd3-array';
import { shownCall } from '../../core/text/call-names.ts';
import { cellsLeft } from '../programs/card/cells.ts';
import { vanishedSentence, whyDurabilityUntried } from '../programs/sync/counts.ts';
import { idleIn } from '../result/idle-runs.ts';
import { findingsOf } from '../result/findings.ts';
import { isSelectionCovered, leftToTry } from '../result/left-to-try.ts';
import { isPartial, isSkipped } from '../result/selection.ts';
import type { CampaignTally, ScenarioTally } from '../result/tally.ts';
import { unexpectedlyUnchecked, uncheckedGroups } from '../result/unchecked.ts';
import { untestedIn, whyRunsWereIdle } from '../result/untested.ts';
import { uncalledChecks } from '../result/verdict.ts';
import { counted, exact } from '../words/figures.ts';
import { oneLine } from '../words/visible-text.ts';
import { countedTests, experimentWords } from '../words/experiment-words.ts';
import { BOUNDS } from '../backends/trial-lines.ts';

export const NOT_THIS_PROJECT =
  'These runs have tested the built-in Raft, and not this project, because it has no file stormglass/*.scenario.ts, and no stormglass.config.mjs lists one. To test your own code, start with npx stormglass init, or pass --scenario FILE.';

/** Whether the runs of a scenario without a failure have left something unchecked that it asks for. */
export function isPartlyChecked(tally: ScenarioTally): boolean {
  const unchecked =
    untestedIn(tally).length + unexpectedlyUnchecked(tally).length + uncheckedGroups(tally).length;
  return unchecked > 0 || idleIn(tally) !== null || whyDurabilityUntried(tally) !== null;
}

/** What a pass must admit right after its figures. Sentences, each after a space. */
export function whatWeakens({ shard, scenarios }: CampaignTally): string {
  return [
    shard.of > 1 ? 'stormglass report decides whether all shards together have tested enough.' : null,
    whyRunsWereIdle(...scenarios),
    vanishedSentence(scenarios),
  ]
    .map((sentence) => (sentence === null ? '' : ` ${sentence}`))
    .join('');
}

export function noFailureTitle(campaign: CampaignTally): string {
  const { scenarios } = campaign;
  const hasKnown = findingsOf(campaign).some(({ status }) => status === 'known');
  const isUnchecked = scenarios.some(isPartlyChecked);
  if (campaign.isFallback === true) return 'This project was not tested';
  if (campaign.shard.of > 1) return `No ${hasKnown ? 'new ' : ''}failure in this shard`;
  if (scenarios.length > 0 && scenarios.every(isSkipped)) return 'Nothing was tried';
  // A selection that was cut short may have no counters yet.
  const isCut = scenarios.some(isPartial) && !campaign.complete;
  if (isCut || !isSelectionCovered(campaign)) return hasKnown ? 'No new failure so far' : 'No failure so far';
  if (scenarios.some(isPartial)) return `No ${hasKnown ? 'new ' : ''}failure in what was selected`;
  if (hasKnown) return 'No new failure';
  if (scenarios.some((one) => cellsLeft(one) > 0)) return 'Not all was checked';
  if (isUnchecked || uncalledChecks(campaign).length > 0) return 'Not all was checked';
  const ignored = sum(scenarios, ({ counters }) => sum(Object.values(counters?.['ignored'] ?? {})));
  if (vanishedSentence(scenarios) !== null) return 'Passed, with lost edits';
  if (ignored > 0) return 'All but the ignored findings passed';
  // A card may have limits, and cells that no run can check.
  return scenarios.some(({ about }) => about.card !== undefined) ? 'No mistake' : 'Passed';
}

/** Sentences, each after a space. Empty: nothing is left. */
export function whatIsLeft(campaign: CampaignTally): string {
  const { pairs, pairsLeft, pairsNotTried, kindsLeft, neverSucceeded, notCalled, dropped, runsLeft } =
    leftToTry(campaign);
  const rest =
    runsLeft === 0 ? 'To try the rest' : `To try the rest, which takes ${counted(runsLeft, 'more run')}`;
  const named = ([first = '', ...others]: readonly string[], noun: string): string =>
    others.length === 0 ? shownCall(oneLine(first, 60)) : counted(others.length + 1, noun);
  const since = campaign.scenarios.find(isPartial)?.changed?.since;
  const flag = since === undefined ? '--until-covered' : `--changed ${oneLine(since, 60)}`;
  const hasBounds = campaign.scenarios.some(({ counters }) => counters?.['atomic-caps'] !== undefined);
  return [
    hasBounds && noFailureTitle(campaign) === 'Passed' && ` ${BOUNDS}`,
    since !== undefined && ' Tests that the changes do not select were skipped.',
    pairsLeft.length > 0 &&
      ` ${exact(pairsLeft.length)} of ${countedTests(pairs)} ${pairsLeft.length === 1 ? 'is' : 'are'} left.`,
    kindsLeft.length > 0 && ` Not tried yet: ${kindsLeft.map(experimentWords).join(', ')}.`,
    pairsLeft.length + kindsLeft.length > 0 && ` ${rest}: npx stormglass run ${flag}.`,
    pairsNotTried.length > 0 && ` ${countedTests(pairsNotTried.length)} could not be completed.`,
    neverSucceeded.length > 0 && ` ${named(neverSucceeded, 'client function')} never succeeded.`,
    notCalled.length > 0 &&
      ` ${named(notCalled, 'client function')} ${notCalled.length === 1 ? 'was' : 'were'} not called in these runs.`,
    dropped.length > 0 &&
      ` ${named(dropped, 'recorded write')} ${dropped.length === 1 ? 'was' : 'were'} dropped from the workload.`,
  ]
    .filter((sentence) => sentence !== false)
    .join('');
}
