/** The states of the processes of a user's protocol, as `describe()` has shown them in a recorded run. */

/**
 * The fields of a state, as data that JSON can hold. A state that is no object has the one field `state`.
 * A list or an object that a step has not changed is the very same one as in the host's state before.
 */
export type StateFields = Readonly<Record<string, unknown>>;

/** The state of a host after one of its steps. It is recorded only if it differs from the one before. */
export interface RecordedState {
  readonly step: number;
  readonly host: number;
  /** A process starts with a state of its own, so each boot has at least one. */
  readonly boot: number;
  readonly fields: StateFields;
  /** A field has too many values, so its first ones are left out. */
  readonly isCut?: true;
  /** The JSON text of the message that the step received, unless the system's codec describes it. */
  readonly message?: string;
}

/** The first and the last step after which the states of all hosts are known. */
export interface StateSpan {
  readonly from: number;
  readonly to: number;
}

/** The names of the fields that differ, in the order of the later state. */
export function changedFields(before: StateFields, after: StateFields): readonly string[] {
  return Object.keys({ ...after, ...before }).filter((name) => before[name] !== after[name]);
}

/** Undefined if the state has no such field. A field may be called `constructor`. */
export function fieldOf(fields: StateFields, name: string): unknown {
  return Object.hasOwn(fields, name) ? fields[name] : undefined;
}
