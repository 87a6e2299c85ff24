/** What entries take from the notes of a record. */
import type { Origin } from '../../../../core/observe.ts';
import type { RunRecord } from '../../../../properties/run/run-record.ts';
import type { Entry } from './entry.ts';

export interface Moment {
  readonly step: number;
  /** The index in `record.observations`. */
  readonly observed: number;
}

export function whenAndWho(
  { steps }: RunRecord,
  { step, observed }: Moment,
): Pick<Entry, 'seq' | 'at' | 'order' | 'host'> {
  return { seq: steps.seq[step]!, at: steps.at[step]!, order: observed, host: steps.host[step]! };
}

export function whyAndWhere({ cause, place, within }: Origin): Pick<Entry, 'cause' | 'place' | 'within'> {
  return { cause, ...(place !== '' && { place }), ...(within !== '' && { within }) };
}

export function inOrder(entries: readonly Entry[]): readonly Entry[] {
  return entries.toSorted((a, b) => a.order - b.order);
}
