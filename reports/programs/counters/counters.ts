/** The counters that runs of programs keep, in the order of their lines in a summary. */
import type { Counter, SummaryLine } from '../../layer.ts';
import { withFewErrors } from '../../result/counts/call-errors.ts';
import { UNSYNCED_NAMES, unsyncedFolders } from '../../result/counts/folder-syncs.ts';
import { computedLines } from '../../terminal/computed-lines.ts';
import { textsAs } from '../../terminal/counter-lines.ts';
import { counted } from '../../words/figures.ts';
import { oneLine } from '../../words/visible-text.ts';
import { syncCounter } from '../sync/section.ts';
import { noteLines, sometimesLines } from './note-lines.ts';
import { addonLines, inVainLines } from './program-lines.ts';
import { groupLines, raftMessageLines, raftRuleLines, undecodedLines } from './raft-lines.ts';
import { callLines, crashLines, excusedLines, uncheckedLines } from './service-lines.ts';
import { reliesOnFileSystem } from '../../words/disk-words.ts';

/** The catalogue's own programs have a checker that decides of each call whether it may fail or wait. */
function unlessChecked(lines: NonNullable<Counter['lines']>): NonNullable<Counter['lines']> {
  return (counts, tally, most) =>
    tally.about.families?.some(({ family }) => family === 'client') ? [] : lines(counts, tally, most);
}

export const programCounters: readonly Counter[] = [
  { section: 'set-up-warnings', lines: textsAs('warning', 600) },
  { section: 'calls', lines: unlessChecked(callLines) },
  { section: 'errors', trim: (sum) => ({ ...sum, errors: withFewErrors(sum['errors']!) }) },
  { section: 'crashes', lines: crashLines },
  {
    section: 'mishaps',
    lines: (counts) =>
      Object.entries(counts).map(([text, times]): SummaryLine => [
        'warning',
        `${oneLine(text, 300)} (${counted(times, 'time')}). replay --trace shows what it printed.`,
      ]),
  },
  {
    section: UNSYNCED_NAMES,
    lines(_, { counters }) {
      const folders = unsyncedFolders(counters).map((folder) => oneLine(folder, 60));
      return folders.length === 0 ? [] : [['warning', reliesOnFileSystem(folders)]];
    },
  },
  { section: 'in-vain', lines: inVainLines },
  {
    section: 'raft-messages',
    lines: (counts, tally) => [...raftMessageLines(counts, tally), ...raftRuleLines(tally)],
  },
  { section: 'raft-groups', lines: groupLines },
  { section: 'raft-undecoded', lines: undecodedLines },
  {
    section: 'raft-undecoded-sample',
    trim(sum) {
      const first = Object.keys(sum['raft-undecoded-sample']!).slice(0, 1);
      return { ...sum, 'raft-undecoded-sample': Object.fromEntries(first.map((sample) => [sample, 0])) };
    },
  },
  { section: 'notes', lines: unlessChecked(noteLines) },
  { section: 'sometimes', lines: sometimesLines },
  syncCounter,
  { section: 'excused', lines: excusedLines },
  { section: 'unchecked', lines: uncheckedLines },
  { section: 'computed', lines: computedLines },
  { section: 'addons', lines: addonLines },
];
