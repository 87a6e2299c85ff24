/** Sorts the names of operations by their meanings, as the built-in models declare them. */
import type { OperationKind } from '../linearizability/history-rules.ts';
import { modelNamed, modelNames } from '../linearizability/models-by-name.ts';

const declared = modelNames.flatMap((model) => Object.entries(modelNamed(model).operationKinds ?? {}));

export function operationsOfKind(...kinds: readonly OperationKind[]): ReadonlySet<string> {
  return new Set(declared.filter(([, kind]) => kinds.includes(kind)).map(([name]) => name));
}

/** Operations whose `:value` is their argument, even if it is nil. */
export const given = operationsOfKind('write', 'update', 'query');

/** Operations that answer whether they took effect. If the answer repeats the request, they did. */
export const answersDone = operationsOfKind('attempt');

/** Operations that take no argument, and return a value of the object. */
export const returnsValue = operationsOfKind('read');

/** Whether name and value describe the whole request. Other operations depend on the model. */
export function isKnownOperation(f: string): boolean {
  return given.has(f) || answersDone.has(f) || returnsValue.has(f) || f === 'txn' || f === 'drain';
}
