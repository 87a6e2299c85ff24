/** What a fault does to a host in one step. A crash may damage the disk, too, and a reader needs both. */
import { firstOfEach } from '../../properties/map-entries.ts';
import { observationsOf, type RunRecord } from '../../properties/run/run-record.ts';
import { observationText } from '../words/step-words.ts';

/** The kinds of observation by which a host shows that a fault has hit it. */
export const strikes: ReadonlySet<string> = new Set(['crashed', 'paused', 'damaged']);

/** `crashed, and had bytes 3–3 of 0/segment-1 damaged`. Empty if no fault has hit the host in this step. */
export function strikeText(record: RunRecord, step: number): string {
  const effects = observationsOf(record, step).filter(({ observation }) => strikes.has(observation.kind));
  return firstOfEach(effects, ({ observation }) => observation.kind)
    .map(({ observation }) => observationText(record, step, observation))
    .join(', and ');
}
