/** The lines of the summary that say what `atomicCalls()` has tried, and what is left. */
import { CHECKED_SECTION } from '../../properties/data/checked.ts';
import { NEVER_SUCCEEDED, type Counts } from '../result/counts/counters.ts';
import type { ScenarioTally } from '../result/tally.ts';
import { counted, exact } from '../words/figures.ts';
import { oneLine as shortLine } from '../words/observation-words.ts';
import { oneLine } from '../words/visible-text.ts';

type Line = readonly [label: string, text: string, withoutList?: string];

const LISTED_MAX = 5;
const TEXT_MAX = 300;
/** No option raises these. Only the loser of a race meets a third request. */
export const BOUNDS = 'Each race test overlapped two requests, and paused one of them once.';

export function hasTrials({ counters }: Pick<ScenarioTally, 'counters'>): boolean {
  return counters?.['atomic-pairs'] !== undefined;
}

export function trialLines(
  pairs: Counts,
  { counters = {} }: Pick<ScenarioTally, 'counters'>,
): readonly Line[] {
  const singles = counters['atomic-singles'] ?? {};
  const leftIn = (counts: Counts): string[] => Object.keys(counts).filter((name) => counts[name] === 0);
  const share = (counts: Counts, noun: string, plural?: string): string => {
    const all = Object.keys(counts).length;
    return `${exact(all - leftIn(counts).length)} of ${counted(all, noun, plural)}`;
  };
  const trials = counted(counters[CHECKED_SECTION]?.['atomic-calls trials'] ?? 0, 'trial');
  const ofSingles =
    Object.keys(singles).length === 0 ? '' : `, and ${share(singles, 'request')} for partial writes`;
  const tried = `Tested ${share(pairs, 'pair of operations', 'pairs of operations')} for races${ofSingles}. That took ${trials} (a trial forces one order of steps, or one fault).`;
  const unfinished = counters['atomic-unfinished'] ?? {};
  const left = [...leftIn(pairs), ...leftIn(singles)].filter((name) => !(name in unfinished));
  const begun = left.filter((name) => name in (counters['atomic-begun'] ?? {})).length;
  const partly = begun === 0 ? '' : ` ${exact(begun)} more ${begun === 1 ? 'was' : 'were'} tested in part.`;
  return [
    ['atomic', `${tried}${partly}${left.length === 0 ? '' : ' Left for other seeds:'}`],
    ...listed(left, 'atomic-pairs'),
  ];
}

export function unfinishedLines(
  counts: Counts,
  { counters = {} }: Pick<ScenarioTally, 'counters'>,
): readonly Line[] {
  // Another pass through the list may have finished it.
  const tried = { ...counters['atomic-pairs'], ...counters['atomic-singles'] };
  const names = Object.keys(counts).filter((name) => (tried[name] ?? 0) === 0);
  const text =
    'atomicCalls() could not complete some tests, because a request was always refused, or the runs could not be compared';
  return names.length === 0 ? [] : [warningWithList(text), ...listed(names, 'atomic-unfinished')];
}

const FOR_REFUSED =
  'To test a refused route, provide what its response asks for: initial data, a login that may call it, or other values in the request.';

/** @param counts by sentences */
export function untriedLines(counts: Counts): readonly Line[] {
  const sentences = Object.keys(counts);
  return sentences.length === 0
    ? []
    : [
        warningWithList(
          'atomicCalls() could test some operations only together with another route, or not at all',
        ),
        ...listed(sentences, 'atomic-untried'),
        ...(sentences.some((one) => one.includes(NEVER_SUCCEEDED)) ? [['', FOR_REFUSED] as const] : []),
      ];
}

/** @param counts by sentences */
export function leftOutLines(counts: Counts): readonly Line[] {
  const sentences = Object.keys(counts).sort();
  const heading: Line = ['left out', 'atomicCalls() skipped these cases, or ignored these differences:'];
  return sentences.length === 0
    ? []
    : [heading, ...sentences.map((text): Line => ['', `· ${oneLine(text, TEXT_MAX)}`])];
}

/** @param counts by sentences */
export function guessLines(counts: Counts): readonly Line[] {
  const sentences = Object.keys(counts).sort();
  const more = sentences.length - LISTED_MAX;
  return [
    ...sentences.slice(0, LISTED_MAX).map((text): Line => ['warning', `${oneLine(text, TEXT_MAX)}.`]),
    ...(more > 0
      ? [['warning', `${exact(more)} more are under counters.atomic-guessed in the JSON report.`] as const]
      : []),
  ];
}

/** It adds what the warnings have had no room for. @param caps how often each was reached */
export function boundsLines(
  caps: Counts,
  { counters = {} }: Pick<ScenarioTally, 'counters'>,
): readonly Line[] {
  const further = [
    ...Object.keys(counters['atomic-untried'] ?? {}).slice(LISTED_MAX),
    ...Object.keys(counters['atomic-guessed'] ?? {})
      .sort()
      .slice(LISTED_MAX),
  ];
  return [
    ...further.map((text): Line => ['left out', oneLine(text, TEXT_MAX)]),
    ['bounds', `${BOUNDS} The search was limited to ${Object.keys(caps).join(', ')}.`],
  ];
}

/** One line on all that the trials of a campaign have left out. Null: it has no trials, or nothing. */
export function leftOutSentence(scenarios: readonly Pick<ScenarioTally, 'counters'>[]): string | null {
  const sections = ['atomic-left-out', 'atomic-guessed', 'atomic-untried'];
  const entries = scenarios.flatMap(({ counters }) =>
    sections.flatMap((section) => Object.keys(counters?.[section] ?? {})),
  );
  const isCapped = scenarios.some(({ counters }) =>
    Object.values(counters?.['atomic-caps'] ?? {}).some((times) => times > 0),
  );
  const raise = isCapped ? ' To skip fewer, raise its option effort.' : '';
  if (entries.length === 0) return null;
  return `${counted(entries.length, 'case')} that atomicCalls() left out (--verbose says why).${raise}`;
}

function warningWithList(text: string): Line {
  return ['warning', `${text}:`, `${text}. --verbose lists them.`];
}

function listed(texts: readonly string[], section: string): readonly Line[] {
  const more = texts.length - LISTED_MAX;
  return [
    ...texts.slice(0, LISTED_MAX).map((text): Line => ['', `· ${shortLine(text)}`]),
    ...(more > 0
      ? [['', `· and ${exact(more)} more, under counters.${section} in the JSON report`] as const]
      : []),
  ];
}
