/**
 * Finds the other side of a conflict for a property that gave no evidence. Such a property fails at one
 * observation, such as `decided tx t7, outcome abort`, but the reader also needs the earlier one that
 * contradicts it. That one usually shares a value with the failing one, and the rarer the value, the more
 * it says: few observations name t7, while many say abort.
 */
import type { Observation } from '../../core/observe.ts';
import { isReferredTo, type Finding } from '../../properties/finding.ts';
import { firstOfEach } from '../../properties/map-entries.ts';
import type { ObservedStep, RunRecord } from '../../properties/run/run-record.ts';

const SHOWN_MAX = 3;

export interface SharedField {
  readonly name: string;
  readonly value: string | number | boolean;
}

export interface HeardBefore extends ObservedStep {
  /** The field that it shares with the failing observation. Null: it was only heard late. */
  readonly shared: SharedField | null;
}

/** The most telling one comes first. Empty if the property gave evidence of its own. */
export function heardBefore(record: RunRecord, { detail, seq, evidence }: Finding): readonly HeardBefore[] {
  if (detail?.kind !== 'heard' || record.traits?.tracesRequests === true) return [];
  const { steps, observations } = record;
  const heard = observations
    .filter(
      ({ step, observation }) => steps.seq[step]! <= seq && detail.heardKinds.includes(observation.kind),
    )
    .reverse();
  // One step may emit further observations after the failing one. A check at the end of a run has none.
  const reference = evidence.at(-1)?.observation;
  const isFailing = ({ step, observation }: ObservedStep): boolean =>
    steps.seq[step] === seq && (reference === undefined || isReferredTo(reference, observation));
  const failing = heard.splice(0, heard.findIndex(isFailing) + 1).at(-1)?.observation;
  const byField = fieldsOf(failing)
    .map((shared) => heard.filter((one) => has(one.observation, shared)).map((one) => ({ ...one, shared })))
    .sort((a, b) => a.length - b.length);
  // One of each kind comes first, so that many reads of a key do not hide its last write.
  const ranked = [
    ...byField.flatMap((sharing) => firstOfEach(sharing, ({ observation }) => observation.kind)),
    ...byField.flatMap((sharing) => sharing.slice(0, SHOWN_MAX)),
    ...heard.slice(0, SHOWN_MAX).map((one) => ({ ...one, shared: null })),
  ];
  return firstOfEach(ranked, ({ step }) => step).slice(0, SHOWN_MAX);
}

function fieldsOf(observation: Observation | undefined): SharedField[] {
  return Object.entries(observation ?? {}).flatMap(([name, value]: [string, unknown]) =>
    name !== 'kind' && (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean')
      ? { name, value }
      : [],
  );
}

function has(observation: Observation, { name, value }: SharedField): boolean {
  return (observation as { readonly [field: string]: unknown })[name] === value;
}
