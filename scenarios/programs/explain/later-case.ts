/** Background work may meet the same bug again in the extra time of an experiment, with other data. */
import { noteWords } from '../../../core/text/note-words.ts';
import type { Finding } from '../../../properties/finding.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { notedIn } from '../../../reports/programs/log/noted.ts';
import { happenedAtUs } from '../../engine/run/what-led-to.ts';
import { isInSlack, type Setup } from './setup.ts';

/**
 * Whether the original failure is gone, and another record fails later.
 * A cause must explain the case that the timeline shows, so such a run counts as one that held.
 */
export function isLaterCase(found: Finding, shown: Finding, setup: Setup, record: RunRecord): boolean {
  const note = shown.evidence[0]?.text;
  return (
    isInSlack(setup, happenedAtUs(found)) &&
    !found.evidence.some(({ text }) => text === note) &&
    notedIn(record, 'recorded').some((one) => noteWords(one) === note)
  );
}
