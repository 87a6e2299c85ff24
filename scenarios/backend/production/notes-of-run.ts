import type { CustomObservation, KnownObservation } from '../../../core/observe.ts';
import type { Handlers } from '../../../properties/property.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';

export interface PlacedNote {
  readonly note: KnownObservation;
  readonly host: number;
  readonly atUs: number;
}

/** Lists the observations of a run in order, each with the host and the time of its event. */
export function notesOf({ observations, steps }: RunRecord): readonly PlacedNote[] {
  return observations.map(({ step, observation }) => ({
    note: observation as KnownObservation,
    host: steps.host[step]!,
    atUs: steps.at[step]!,
  }));
}

/** Calls the handlers as the run would have. */
export function replayNotes(notes: readonly PlacedNote[], on: Handlers): void {
  for (const { note, host: node, atUs: at } of notes)
    on[note.kind as string]?.(note as CustomObservation, { at, node, group: 0, boot: 0, seq: 0 });
}
