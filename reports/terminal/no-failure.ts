/** The verdict of a campaign without a new failure. It says "Passed" only of what was tried. */
import { sum } from 'd3-array';
import { shownCall } from '../../core/text/call-names.ts';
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
import { sections } from '../layer.ts';
import type { Caveat } from '../layer.ts';

export const NOT_THIS_PROJECT =
  'These runs have tested the built-in Raft, and not this project, because it has no file stormglass/*.scenario.ts, and no stormglass.config.mjs lists one. To test your own code, start with npx stormglass init, or pass --scenario FILE.';

export const NOT_ALL_CHECKED = 'Not all was checked';

/** Whether the runs of a scenario without a failure have left something unchecked that it asks for. */
export function isPartlyChecked(tally: ScenarioTally): boolean {
  const unchecked =
    untestedIn(tally).length + unexpectedlyUnchecked(tally).length + uncheckedGroups(tally).length;
  return unchecked > 0 || idleIn(tally) !== null || sections.some((one) => one.isPartlyChecked?.(tally));
}

/** What a pass must admit right after its figures. Sentences, each after a space. */
export function whatWeakens(campaign: CampaignTally): string {
  const { shard, scenarios } = campaign;
  return [
    shard.of > 1 ? 'stormglass report decides whether all shards together have tested enough.' : null,
    whyRunsWereIdle(...scenarios),
    ...caveatsOf(scenarios, noFailureTitle(campaign)).map(({ sentence }) => sentence),
  ]
    .map((sentence) => (sentence === null ? '' : ` ${sentence}`))
    .join('');
}

/** What the sections of the layers add to a verdict with this title. */
export function caveatsOf(scenarios: readonly ScenarioTally[], title = ''): readonly Caveat[] {
  return sections.flatMap((section) => section.caveat?.(scenarios, title) ?? []);
}

export function noFailureTitle(campaign: CampaignTally): string {
  const { scenarios } = campaign;
  const hasKnown = findingsOf(campaign).some(({ status }) => status === 'known');
  if (campaign.isFallback === true) return 'This project was not tested';
  if (campaign.shard.of > 1) return `No ${hasKnown ? 'new ' : ''}failure in this shard`;
  if (scenarios.length > 0 && scenarios.every(isSkipped)) return 'Nothing was tried';
  // A selection that was cut short may have no counters yet.
  const isCut = scenarios.some(isPartial) && !campaign.complete;
  if (isCut || !isSelectionCovered(campaign)) return hasKnown ? 'No new failure so far' : 'No failure so far';
  if (scenarios.some(isPartial)) return `No ${hasKnown ? 'new ' : ''}failure in what was selected`;
  if (hasKnown) return 'No new failure';
  const isUnchecked = scenarios.some(isPartlyChecked) || uncalledChecks(campaign).length > 0;
  const ignored = sum(scenarios, ({ counters }) => sum(Object.values(counters?.['ignored'] ?? {})));
  const usual = isUnchecked
    ? NOT_ALL_CHECKED
    : ignored > 0
      ? 'All but the ignored findings passed'
      : 'Passed';
  return sections.reduce((title, section) => section.title?.(scenarios, title) ?? title, usual);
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
  return [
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
