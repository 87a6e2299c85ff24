import type { KnownObservation } from '../../../core/observe.ts';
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
