/** The end of a campaign in a few lines: the verdict, what was really tried, and what was left out. */
import { sum } from 'd3-array';
import { isRoute } from '../../../core/text/call-names.ts';
import { callsByFunction, failedWithoutFaults } from '../../result/counts/call-counts.ts';
import { newFindingsOf } from '../../result/findings.ts';
import { hasNoWorkingCall } from '../../result/idle-baseline.ts';
import { leftToTry } from '../../result/left-to-try.ts';
import { idleIn } from '../../result/idle-runs.ts';
import { campaignHash, type CampaignTally } from '../../result/tally.ts';
import { missedIn } from '../../result/untested.ts';
import { verdictOf } from '../../result/verdict.ts';
import { countedTests } from '../../words/experiment-words.ts';
import { counted, duration, exact } from '../../words/figures.ts';
import type { Style } from '../../words/style.ts';
import { checkedProperties, linearizableOperations, verifiedRuns } from '../checked-properties.ts';
import { busiestSentences } from '../computed-lines.ts';
import { workingWrites } from '../../result/counts/writes.ts';
import { indentOf, warningLinesOf, leadingLinesOf } from '../counter-lines.ts';
import { injectedFaults } from '../injected-faults.ts';
import { formatSelections } from '../selection-lines.ts';
import {
  formatLostRepros,
  formatOpen,
  formatTroubles,
  nextSteps,
  paint,
  verdictMentionsWarnings,
  verdictSentence,
} from '../terminal.ts';
import { formatAllUnchecked } from '../unchecked-lines.ts';
import { paragraph, width } from './width.ts';
import { sections } from '../../layer.ts';

/** @param listsUntried also list each pair that could not be tried */
export function formatShortEnd(
  campaign: CampaignTally,
  style: Style,
  { traces, listsUntried }: { readonly traces: boolean; readonly listsUntried: boolean },
): string[] {
  const isOpen = campaign.scenarios.some((one) => one.undecided.length + missedIn(one).length > 0);
  const notes = [
    ...formatWrites(campaign),
    ...formatSelections(campaign),
    ...formatNotes(campaign),
    ...busiestSentences(campaign).flatMap((text) => paragraph('  slow     ', text, 3)),
    ...(isOpen || verdictOf(campaign) === 'held'
      ? formatOpen(campaign, false)
      : formatAllUnchecked(campaign.scenarios)),
    ...(campaign.nondeterminism.length > 0 ? nextSteps(campaign) : []),
  ];
  return [
    ...formatTroubles(campaign, style, traces),
    ...formatLostRepros(campaign),
    ...(listsUntried ? formatUntried(campaign) : []),
    ...(notes.length === 0 ? [] : [...notes, '']),
    ...formatShortSummary(campaign, style),
  ];
}

/** With an empty line at its end. */
export function formatUntried(campaign: CampaignTally): string[] {
  const { pairsNotTried: pairs } = leftToTry(campaign);
  const heading = `${countedTests(pairs.length)} could not be completed:`;
  return pairs.length === 0 ? [] : [heading, ...pairs.flatMap((pair) => paragraph('  · ', pair, 2)), ''];
}

/** A warning may quote a response, and its advice comes after that. */
const WARNING_LINES_MAX = 6;
const WRITE_LINES_MAX = 9;
/** The verdict goes on to say what is left to try, and with which command. */
const VERDICT_LINES_MAX = 6;
/** The summary shows this many failed requests for each cause. More would scroll the findings away. */
const REQUESTS_MAX = 4;

/** The progress has shown the same, but a long run has scrolled that away. */
function formatWrites({ scenarios }: CampaignTally): string[] {
  return scenarios.flatMap((tally) =>
    leadingLinesOf(tally, REQUESTS_MAX).flatMap(([name, text]) => {
      const whose = scenarios.length === 1 || name === '' ? '' : `${tally.about.name}: `;
      return paragraph(`  ${name.padEnd(9)}${indentOf(text)}`, whose + text, WRITE_LINES_MAX);
    }),
  );
}

/** Lists all that weakens the verdict, such as a function that never succeeded. */
function formatNotes(campaign: CampaignTally): string[] {
  const { scenarios } = campaign;
  // If no call works, the line `not covered` has the cause, and warnings would only repeat its effects.
  const withWarnings = scenarios.filter((tally) => !hasNoWorkingCall(tally) || idleIn(tally) === null);
  const isMentioned = verdictMentionsWarnings(campaign);
  const notes = (isMentioned ? scenarios : withWarnings).flatMap((tally) =>
    warningLinesOf(tally)
      // The summary already counts what a list would show, so its heading is usually left out.
      .flatMap(([, text, withoutList]) =>
        withoutList === undefined ? [text] : isMentioned ? [withoutList] : [],
      )
      .map((text) => (scenarios.length === 1 ? text : `${tally.about.name}: ${text}`)),
  );
  return notes.flatMap((text) => paragraph('  warning  ', text, WARNING_LINES_MAX));
}

function formatShortSummary(campaign: CampaignTally, style: Style): string[] {
  const [first = '', ...rest] = paragraph('', shortVerdict(campaign), VERDICT_LINES_MAX);
  const line = (name: string, text: string | null): string[] =>
    text === null ? [] : paragraph(`  ${name.padEnd(7)} `, text, WARNING_LINES_MAX);
  return [
    paint(first, campaign, style),
    ...rest,
    ...line('checked', verdictOf(campaign) === 'violated' ? null : checkedSentence(campaign)),
    `  faults  ${injectedFaults(campaign, width - 10)}`,
    ...line('tried', testsSentence(campaign)),
    ...line('calls', callsSentence(campaign)),
    ...sections
      .flatMap((section) => section.summary?.(campaign.scenarios, verdictOf(campaign) === 'violated') ?? [])
      .flatMap(([name, text]) => line(name, text)),
    // Scripts look for "hash", one space and the digits.
    `  events  hash ${campaignHash(campaign)} (the same seeds reproduce it)`,
  ];
}

function checkedSentence(campaign: CampaignTally): string {
  const parts = [checkedProperties(campaign), linearizableOperations(campaign), verifiedRuns(campaign)];
  return parts.filter((part) => part !== null).join('; ');
}

/** How many tests of `atomicCalls()` and `production()` have run. Null if the scenarios have none. */
function testsSentence(campaign: CampaignTally): string | null {
  const { pairs, pairsLeft, pairsNotTried, kindsLeft } = leftToTry(campaign);
  if (pairs === 0) return null;
  // A kind of experiment lists its pairs only in its first seed.
  const soFar = kindsLeft.some((kind) => kind !== 'storms') ? ' (later seeds may add more)' : '';
  const finished = pairs - pairsLeft.length - pairsNotTried.length;
  // The first seed gives each pair only its likeliest trials. Those may have made findings already.
  const begun = sum(
    campaign.scenarios,
    ({ counters }) => Object.keys(counters?.['atomic-begun'] ?? {}).length,
  );
  const isEarly = campaign.interrupted || finished === 0;
  const inPart = isEarly && begun > finished ? ` in full, and ${exact(begun - finished)} in part` : '';
  return `${exact(finished)} of ${countedTests(pairs)}${inPart}${soFar}`;
}

/** How much of the workload has worked. Null if no call was counted. */
function callsSentence(campaign: CampaignTally): string | null {
  const { functions, neverSucceeded, notCalled, dropped } = leftToTry(campaign);
  const calls = sum(campaign.scenarios, ({ counts }) => counts.operationsOk);
  const failed = sum(campaign.scenarios, ({ counters }) =>
    sum(callsByFunction(counters), failedWithoutFaults),
  );
  const noun = nounOfCalls(campaign);
  const working = functions - neverSucceeded.length - notCalled.length;
  const parts = [
    ...(functions === 0
      ? []
      : [
          `${exact(calls)} succeeded; ${exact(working)} of ${counted(functions, noun)} in the workload succeeded at least once`,
        ]),
    ...(failed === 0 ? [] : [`${counted(failed, 'call')} failed without any fault`]),
    ...(notCalled.length === 0 ? [] : [`${counted(notCalled.length, noun)} not called`]),
    ...(dropped.length === 0
      ? []
      : [`${counted(dropped.length, 'recorded write')} dropped from the workload`]),
  ];
  return parts.length === 0 ? null : parts.join('; ');
}

function nounOfCalls({ scenarios }: CampaignTally): string {
  // The lines above have counted the routes of `discovered()` that do not work.
  if (scenarios.every(({ counters }) => counters?.['discovered'] && workingWrites(counters).length > 0))
    return 'working route';
  const functions = scenarios.flatMap(({ counters }) => callsByFunction(counters));
  return functions.every(({ name }) => isRoute(name)) ? 'route' : 'function';
}

function shortVerdict(campaign: CampaignTally): string {
  if (verdictOf(campaign) !== 'violated') return verdictSentence(campaign);
  const { scenarios, wallMs, complete } = campaign;
  const failing = sum(scenarios, ({ violations }) => new Set(violations.map(({ seed }) => seed)).size);
  const runs = counted(
    sum(scenarios, ({ seeds }) => seeds),
    'run',
  );
  const found = counted(newFindingsOf(campaign).length, 'finding');
  return `Failed: ${found} in ${exact(failing)} of ${runs}, in ${duration(wallMs * 1_000)}.${complete ? '' : ' Cut short.'}`;
}
