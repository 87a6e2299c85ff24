/** Copies what a process says of its state, because it goes on changing the objects that it has returned. */
import type { Process } from '../../../core/ports.ts';
import { valuesMax } from '../../../core/text/left-out.ts';
import { fieldOf, type StateFields } from '../../../properties/run/states.ts';
import { plainCopy, type PlainCopy } from '../../../sim/plain-copy.ts';

/** A state with more fields is a table, such as a store by key, and counts as one field. */
const fieldsMax = 200;

export interface CopiedState extends Omit<PlainCopy, 'value'> {
  readonly fields: StateFields;
  /** As in `RecordedState`. */
  readonly isCut: boolean;
}

/**
 * Null if the process has no `describe()`. An error of `describe()` becomes the state, because the run that
 * is being repeated did not call it, and must go on in the same way.
 * @param earlier the last state of the host, with which this one shares all that has not changed
 */
export function copyState(process: Process, earlier: StateFields = {}): CopiedState | null {
  try {
    const state = process.describe?.();
    if (state === undefined) return null;
    const isRecord = typeof state === 'object' && state !== null && !(Symbol.iterator in state);
    return copyFields(isRecord && Object.keys(state).length <= fieldsMax ? state : { state }, earlier);
  } catch (error) {
    return copyFields({ 'describe() threw': error instanceof Error ? error.message : 'no Error' }, earlier);
  }
}

function copyFields(state: object, earlier: StateFields): CopiedState {
  const copies = Object.entries(state).map(
    ([name, value]) => [name, plainCopy(value, fieldOf(earlier, name))] as const,
  );
  return {
    fields: Object.fromEntries(copies.map(([name, { value }]) => [name, value])),
    size: copies.reduce((sum, [, { size }]) => sum + size, 0),
    newSize: copies.reduce((sum, [, { newSize }]) => sum + newSize, 0),
    isCut: copies.some(([, { size }]) => size > valuesMax),
  };
}
