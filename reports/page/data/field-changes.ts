/** Turns the recorded states of a user's protocol into changes of single fields. */
import { groups } from 'd3-array';
import { HostStates } from '../../../properties/run/host-states.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { changedFields, fieldOf, type StateFields } from '../../../properties/run/states.ts';
import { withoutSharedStart } from './long-lists.ts';

export interface FieldChange {
  readonly step: number;
  readonly host: number;
  /** Null: the condition of the process, such as `crashed`. */
  readonly name: string | null;
  /** '' if the field is gone. */
  readonly text: string;
}

/** In the order of their steps. A restart is compared with the last state, to show what was lost. */
export function fieldChanges(record: RunRecord): FieldChange[] {
  const last = new Map<number, StateFields>();
  const values = (record.states ?? []).flatMap(({ step, host, fields }) => {
    const names = changedFields(last.get(host) ?? {}, fields);
    last.set(host, fields);
    return names.map((name) => ({ step, host, name, value: fieldOf(fields, name) }));
  });
  const shown = new Map(
    groups(values, ({ host, name }) => `${host} ${name}`).flatMap(([, same]) =>
      withoutSharedStart(same.map(({ value }) => value)).map((value, i) => [same[i]!, value] as const),
    ),
  );
  const changes = values.map((one): FieldChange => {
    const { step, host, name } = one;
    return { step, host, name, text: JSON.stringify(shown.get(one)) ?? '' };
  });
  const conditions = conditionChanges(record).filter(({ host }) => last.has(host));
  return [...changes, ...conditions].sort((a, b) => a.step - b.step);
}

/** By step and not by time, because a process throws at the same instant as the steps that led to it. */
function conditionChanges({ observations, steps }: RunRecord): FieldChange[] {
  const states = new HostStates();
  const changes: FieldChange[] = [];
  for (const { step, observation } of observations) {
    const host = steps.host[step]!;
    const before = states.of(host);
    states.observe(observation, { node: host });
    const text = observation.kind === 'threw' ? 'threw' : states.of(host);
    if (states.of(host) !== before) changes.push({ step, host, name: null, text });
  }
  return changes;
}
