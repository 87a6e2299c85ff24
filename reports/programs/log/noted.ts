/** Reads what entries need from the notes of a record. */
import type { KnownObservation, ObservationOf, Origin } from '../../../core/observe.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import type { Entry } from './entry.ts';

export interface Moment {
  readonly step: number;
  /** The index in `record.observations`. */
  readonly observed: number;
}

export function notedIn<Kind extends KnownObservation['kind']>(
  { observations }: RunRecord,
  kind: Kind,
): readonly (ObservationOf<Kind> & Moment)[] {
  return observations.flatMap(({ step, observation }, observed) =>
    observation.kind === kind ? [{ ...(observation as ObservationOf<Kind>), step, observed }] : [],
  );
}

export function whenAndWho(
  { steps }: RunRecord,
  { step, observed }: Moment,
): Pick<Entry, 'seq' | 'at' | 'order' | 'host'> {
  return { seq: steps.seq[step]!, at: steps.at[step]!, order: observed, host: steps.host[step]! };
}

export function whyAndWhere({
  cause,
  place,
  within,
  wrapper,
}: Origin): Pick<Entry, 'cause' | 'place' | 'within' | 'wrapper'> {
  return {
    cause,
    ...(place !== '' && { place }),
    ...(within !== '' && { within }),
    ...(wrapper !== undefined && { wrapper }),
  };
}

export function inOrder(entries: readonly Entry[]): readonly Entry[] {
  return entries.toSorted((a, b) => a.order - b.order);
}
