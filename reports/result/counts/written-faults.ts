/** Reads how often each fault that an author has listed in `exactly()` has struck. */
import { oneLine } from '../../words/visible-text.ts';
import type { Counters } from './counters.ts';
import { whatWasEmitted } from './emitted.ts';

/** The keys describe the entries of `exactly()`. The counts are those of the runs in which they struck. */
export const WRITTEN_FAULTS_SECTION = 'written-faults';
/** The keys are the descriptions of those entries that wait for an observation or a note. */
export const WAITING_FAULTS_SECTION = 'waiting-faults';

export function unstruckFaultsIn(
  counters: Counters | undefined,
): readonly { readonly why: string; readonly details: string }[] {
  return Object.entries(counters?.[WRITTEN_FAULTS_SECTION] ?? {})
    .filter(([, runs]) => runs === 0)
    .map(([entry]) => ({
      why: `${oneLine(entry, 200)} of exactly() never struck`,
      details: [
        ...(counters?.[WAITING_FAULTS_SECTION]?.[entry] === undefined ? [] : [whatWasEmitted(counters)]),
        'Correct that entry, or remove it if your code no longer does what it waits for.',
      ].join(' '),
    }));
}
