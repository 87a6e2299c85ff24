/** What `converges()` adds to the reports. */
import { SYNC_SECTION } from '../../../properties/programs/data/sync-notes.ts';
import { detailKind, type Counter, type Section } from '../../layer.ts';
import { linesOfEach } from '../../terminal/counter-lines.ts';
import { NOT_ALL_CHECKED } from '../../terminal/no-failure.ts';
import { isolatedRunsIn, syncSentences, vanishedSentence, whyDurabilityUntried } from './counts.ts';

/** The last step tells how far an edit has got. */
const room = { lines: 70, messageLines: 5, steps: 25, stepLines: 6 };

export const syncDetail = detailKind('sync', {
  keys: ['stuck'],
  treatment: ({ stuck: { replica, edit } }) => ({
    room,
    pending: { hosts: edit === undefined ? [replica] : [replica, edit.author], fromUs: edit?.at },
  }),
});

const linesOf = (tally: Parameters<typeof syncSentences>[0]) =>
  syncSentences(tally).map((text) => ['sync', text] as const);

export const syncCounter: Counter = {
  section: SYNC_SECTION,
  lines: (_, tally) => linesOf(tally),
  idleRuns: (counters) => ({
    why: 'no replica showed an edit of another one',
    runs: isolatedRunsIn(counters),
  }),
};

export const syncSection: Section = {
  isPartlyChecked: (tally) => whyDurabilityUntried(tally) !== null,
  title: (scenarios, usual) =>
    usual === NOT_ALL_CHECKED || vanishedSentence(scenarios) === null ? usual : 'Passed, with lost edits',
  caveat(scenarios) {
    const sentence = vanishedSentence(scenarios);
    return sentence === null ? null : { check: 'edits survive a crash', sentence };
  },
  summary: (scenarios) => linesOfEach(scenarios, linesOf),
};
