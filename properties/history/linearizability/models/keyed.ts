/**
 * Shared by the general models: an operation is `{ f, key?, … }`. A history may contain several objects of
 * one kind, distinguished by key.
 */
import type { Operation } from '../../history.ts';
import type { Clues, OperationKinds } from '../history-rules.ts';

/** The object's key. Absent if there is only one object. */
export interface Keyed {
  readonly key?: string | number;
}

/** The key of an operation; `null` if it has none. */
export function keyOf(op: Keyed): string | number | null {
  return op.key ?? null;
}

/** Declares the operations of a model. Spread the result into the model. */
export function withOperations(operationKinds: OperationKinds): {
  readonly operationKinds: OperationKinds;
  readonly handles: (op: unknown) => boolean;
} {
  // Called twice for each operation. A few comparisons are several times faster than a lookup in an array or
  // a set.
  const [a, b, c, ...others] = Object.keys(operationKinds);
  const handles = (op: unknown): boolean => {
    if (typeof op !== 'object' || op === null) return false;
    const { f } = op as { readonly f?: string };
    return f !== undefined && (f === a || f === b || f === c || others.includes(f));
  };
  return { operationKinds, handles };
}

/** Whether an operation with one of these names has answered an object with a `version`. */
export function showsVersions(clues: Clues, ...names: readonly string[]): boolean {
  return names.some((name) => clues.answered(name, (answer) => answer === 'versioned'));
}

/** The operation as readable text: `get k7`, or `get` without a key. */
export function asked(f: string, { key }: Keyed): string {
  return key === undefined ? f : `${f} ${key}`;
}

/** The answer of a lock as readable text. */
export function answered(value: unknown): string {
  if (value === undefined) return '';
  return ` → ${value === true ? 'done' : value === false ? 'refused' : JSON.stringify(value)}`;
}

/** The missing field of an operation; `null` if there is none. A field that is `null` counts as present. */
export function demandFields(op: { readonly f: string }, ...fields: readonly string[]): string | null {
  if (fields.every((field) => (op as { readonly [name: string]: unknown })[field] !== undefined)) return null;
  return `A ${op.f} needs ${fields.map((field) => `\`${field}\``).join(' and ')}.`;
}

/** The problem with an operation of a register with `read`, `write` and `cas`; `null` if there is none. */
export function demandWritten(op: { readonly f: string }): string | null {
  // The fields are looked at first, because this runs several times for each operation.
  const { value, from, to } = op as { readonly [name: string]: unknown };
  if (op.f === 'write' && value === undefined) return demandFields(op, 'value');
  return op.f === 'cas' && (from === undefined || to === undefined) ? demandFields(op, 'from', 'to') : null;
}

/** `null` cannot be put in, because it is the answer of an empty object. */
export function demandValue(value: unknown): string | null {
  return value === null || value === undefined
    ? 'The `value` must not be null: null is the response of an empty object.'
    : null;
}

/** The history contains an operation that the model cannot check. */
export class BadOperation extends Error {
  readonly code = 'BAD_OPERATION';
  readonly operation: number;
  /** How to correct the operation. */
  readonly next: string;
  constructor(model: string, operation: Operation, next: string) {
    super(`operation ${operation.id} of the ${model} asks ${JSON.stringify(operation.op)}. ${next}`);
    this.name = 'BadOperation';
    this.operation = operation.id;
    this.next = next;
  }
}

/**
 * Checks that the model can check each operation that it handles, and returns them unchanged.
 *
 * @param demand what is wrong with an operation; `null` if nothing is
 * @throws BadOperation for the first invalid operation
 */
export function wellFormed<Op extends object>(
  model: { readonly name: string; handles?(op: Op): boolean },
  operations: readonly Operation[],
  demand?: (op: Op) => string | null,
): readonly Operation[] {
  for (const operation of operations) {
    const op = operation.op as Op;
    if (model.handles?.(op) === false) continue;
    const { key }: { readonly key?: unknown } = op;
    const next =
      key !== undefined && key !== null && typeof key !== 'string' && typeof key !== 'number'
        ? 'A key is a string or a number.'
        : demand?.(op);
    if (typeof next === 'string') throw new BadOperation(model.name, operation, next);
  }
  return operations;
}
