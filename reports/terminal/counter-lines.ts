/** The lines of the summary for what runs have counted. A section without an entry here is only stored. */
import { SYNC_SECTION } from '../../properties/programs/data/sync-notes.ts';
import type { Counters, Counts } from '../result/counts/counters.ts';
import { UNSYNCED_NAMES, unsyncedFolders } from '../result/counts/folder-syncs.ts';
import { reliesOnFileSystem } from '../words/disk-words.ts';
import { newestOf } from '../backends/refusals.ts';
import { syncSentences } from '../programs/sync/counts.ts';
import type { CampaignTally, ScenarioTally } from '../result/tally.ts';
import { counted, hanging, label } from '../words/figures.ts';
import { oneLine } from '../words/visible-text.ts';
import { computedLines } from './computed-lines.ts';
import { noteLines, sometimesLines } from '../programs/counters/note-lines.ts';
import { addonLines, inVainLines } from '../programs/counters/program-lines.ts';
import { groupLines, raftMessageLines, raftRuleLines, undecodedLines } from '../programs/counters/raft-lines.ts';
import { refusalLines } from '../backends/refusal-lines.ts';
import { callLines, crashLines, excusedLines, ignoredLines, uncheckedLines } from '../programs/counters/service-lines.ts';
import { pairLines, unsweptLines } from '../backends/sweep-lines.ts';
import {
  boundsLines,
  guessLines,
  leftOutLines,
  trialLines,
  unfinishedLines,
  untriedLines,
} from '../backends/trial-lines.ts';

/**
 * A label of at most 11 characters, and a text of any length. A warning that introduces a list also has a
 * text for summaries that leave the list out.
 */
export type SummaryLine = readonly [label: string, text: string, withoutList?: string];

/** Puts one section of one scenario into words. */
type Format = (counts: Counts, tally: ScenarioTally) => readonly SummaryLine[];

/** In the order of the summary. */
const formats: { readonly [section: string]: Format } = {
  discovered: (_, { counters = {} }) => searchLines(counters, Infinity),
  'discovered-edits': (counts) => Object.keys(counts).map((text) => ['accounts', oneLine(text, 700)]),
  'discovered-warnings': (counts) => Object.keys(counts).map((text) => ['warning', oneLine(text, 900)]),
  pairs: pairLines,
  unswept: unsweptLines,
  'atomic-pairs': trialLines,
  'atomic-unfinished': unfinishedLines,
  'atomic-untried': untriedLines,
  'atomic-left-out': leftOutLines,
  'atomic-guessed': guessLines,
  'atomic-caps': boundsLines,
  'set-up-warnings': (counts) => Object.keys(counts).map((text) => ['warning', oneLine(text, 600)]),
  'document-warnings': (counts) => Object.keys(counts).map((text) => ['warning', oneLine(text, 700)]),
  recorded: (counts) => Object.keys(counts).map((text) => ['recorded', text]),
  'recorded-warnings': (counts) => Object.keys(counts).map((text) => ['warning', oneLine(text, 700)]),
  calls: callLines,
  crashes: crashLines,
  mishaps: (counts) =>
    Object.entries(counts).map(([text, times]) => [
      'warning',
      `${oneLine(text, 300)} (${counted(times, 'time')}). replay --trace shows what it printed.`,
    ]),
  [UNSYNCED_NAMES]: (_, { counters }) => {
    const folders = unsyncedFolders(counters).map((folder) => oneLine(folder, 60));
    return folders.length === 0 ? [] : [['warning', reliesOnFileSystem(folders)]];
  },
  'in-vain': inVainLines,
  'raft-messages': (counts, tally) => [...raftMessageLines(counts, tally), ...raftRuleLines(tally)],
  'raft-groups': groupLines,
  'raft-undecoded': undecodedLines,
  notes: noteLines,
  sometimes: sometimesLines,
  [SYNC_SECTION]: (_, tally) => syncSentences(tally).map((text) => ['sync', text]),
  excused: excusedLines,
  unchecked: uncheckedLines,
  ignored: ignoredLines,
  computed: computedLines,
  addons: addonLines,
};

export function counterLines({ scenarios }: CampaignTally): string[] {
  return scenarios.flatMap((tally) => {
    const whose = scenarios.length === 1 ? '' : `${tally.about.name}: `;
    return summaryLinesOf(tally).flatMap(([name, text]) =>
      hanging(label(name) + indentOf(text), whose + text.trim()),
    );
  });
}

/** A line that belongs to the one above it begins with spaces. */
export function indentOf(text: string): string {
  return text.slice(0, text.length - text.trimStart().length);
}

/** Only the warnings, for a test that passes. */
export function warningLines(tally: ScenarioTally): string[] {
  return warningLinesOf(tally).flatMap(([, text]) =>
    hanging(label('warning'), `${tally.about.name}: ${text}`),
  );
}

export function warningLinesOf(tally: ScenarioTally): readonly SummaryLine[] {
  return summaryLinesOf(tally).filter(([name]) => name === 'warning');
}

/** Which writes of `discovered()` work, why the others do not, and which accounts it has changed. */
export function writeLinesOf(tally: ScenarioTally, most: number): readonly SummaryLine[] {
  return [...searchLines(tally.counters ?? {}, most), ...summaryLinesOf(tally, ['discovered-edits'])];
}

/** @param most how many requests of each cause it shows */
function searchLines(counters: Counters, most: number): readonly SummaryLine[] {
  const textsOf = (section: 'discovered' | 'discovered-help'): readonly string[] =>
    Object.keys(counters[newestOf(section, counters)] ?? {});
  return [
    ...textsOf('discovered').map((text): SummaryLine => ['writes', text]),
    ...refusalLines(counters, most),
    ...textsOf('discovered-help').map((text): SummaryLine => ['help', oneLine(text, 700)]),
  ];
}

function summaryLinesOf(tally: ScenarioTally, sections = Object.keys(formats)): readonly SummaryLine[] {
  // The catalogue's own programs have a checker that decides of each call whether it may fail or wait.
  const isJudged = tally.about.families?.some(({ family }) => family === 'client') === true;
  return sections.flatMap((section) => {
    if (isJudged && (section === 'calls' || section === 'notes')) return [];
    const counts = tally.counters?.[section];
    return counts === undefined ? [] : (formats[section]?.(counts, tally) ?? []);
  });
}
