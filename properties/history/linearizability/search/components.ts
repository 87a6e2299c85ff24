/**
 * Splits a history into parts that can be checked separately. Linearizability is local: a history is
 * linearizable if and only if its part for each object is (Herlihy and Wing 1990, theorem 1). Here an object
 * is a key.
 */
import type { Operation } from '../../history.ts';
import { keyOfOperation } from '../bad-model.ts';
import type { AnyModel } from '../model.ts';

/** The operations on one key, in the order of the history. */
export interface Component {
  /** `null` if the model has no keys. */
  readonly key: string | number | null;
  readonly operations: Operation[];
}

/**
 * The components of a history, in order of their first operation. Operations of other models are left out. So
 * are failed operations, because they had no effect. The value of an operation of unknown result (an error
 * text, for example) is not a result, and is dropped.
 *
 * @throws BadModel for an invalid key
 */
export function componentsOf(model: AnyModel, operations: readonly Operation[]): readonly Component[] {
  const components = new Map<string | number | null, Component>();
  let last: Component | undefined;
  for (const operation of operations) {
    if (operation.outcome === 'fail') continue;
    if (model.handles !== undefined && !model.handles(operation.op)) continue;
    const key = keyOfOperation(model, operation.op);
    let component = key === last?.key ? last : components.get(key);
    if (component === undefined) components.set(key, (component = { key, operations: [] }));
    last = component;
    const hearsay = operation.outcome === 'info' && operation.value !== undefined;
    component.operations.push(hearsay ? { ...operation, value: undefined } : operation);
  }
  return [...components.values()];
}
