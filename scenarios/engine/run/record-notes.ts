/** Reads the observations of a recorded run, so that checks can learn from the baseline run afterwards. */
import assert from 'node:assert';
import type { CustomObservation, Envelope, KnownObservation } from '../../../core/observe.ts';
import type { Handlers } from '../../../properties/property.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';

export interface PlacedNote {
  readonly note: KnownObservation;
  readonly host: number;
  readonly atUs: number;
}

/** Lists the observations of a run in order, each with the host and the time of its event. */
export function notesOf(record: RunRecord): readonly PlacedNote[] {
  return record.observations.map(({ step, observation }) => {
    const { node: host, at: atUs } = eventOf(record, step);
    return { note: observation as KnownObservation, host, atUs };
  });
}

/** @param step its place in the record */
export function eventOf({ steps }: RunRecord, step: number): Pick<Envelope, 'at' | 'node' | 'seq'> {
  const at = steps.at[step];
  const node = steps.host[step];
  const seq = steps.seq[step];
  assert(
    at !== undefined && node !== undefined && seq !== undefined,
    'a record has each event that it names',
  );
  return { at, node, seq };
}

/** Calls the handlers as the run would have. */
export function replayNotes(notes: readonly PlacedNote[], on: Handlers): void {
  for (const { note, host: node, atUs: at } of notes)
    on[note.kind as string]?.(note as CustomObservation, { at, node, group: 0, boot: 0, seq: 0 });
}
