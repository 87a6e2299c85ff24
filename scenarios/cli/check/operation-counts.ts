/** Counts the operations of a history by their outcome, and by whether the model knows them. */
import { visibleInLine } from '../../../core/text/visible.ts';
import type { Operation } from '../../../properties/history/history.ts';
import type { AnyModel } from '../../../properties/history/linearizability/model.ts';

export interface OperationCounts {
  readonly total: number;
  readonly ok: number;
  readonly failed: number;
  readonly unknown: number;
  readonly processes: number;
  /** Operations that the model does not know. */
  readonly notChecked: number;
  /** Whether the model knows any operation, including failed ones. */
  readonly isKnown: boolean;
  readonly names: readonly string[];
}

/**
 * Counts the operations that the model knows and that did not fail. `prepare` may add what the model needs to
 * recognise them.
 */
function checkedBy(model: AnyModel, operations: readonly Operation[]): { checked: number; isKnown: boolean } {
  const ids = new Set<number>();
  let checked = 0;
  let isKnown = false;
  const prepared = model.prepare?.(operations) ?? operations;
  for (const { id, op, outcome } of prepared) {
    if (model.handles?.(op) === false) continue;
    isKnown = true;
    if (outcome === 'fail') continue;
    checked += 1;
    // After `prepare`, several entries may come from one operation.
    if (prepared !== operations) ids.add(id);
  }
  return { checked: prepared === operations ? checked : ids.size, isKnown };
}

export const namesMax = 8;

export function operationNamesIn(operations: readonly Operation[]): string[] {
  const names = new Set<string>();
  const written = new Set<unknown>();
  for (const { op } of operations) {
    if (names.size === namesMax) break;
    const f = typeof op === 'object' && op !== null && 'f' in op ? op.f : op;
    if (written.has(f)) continue;
    if (typeof f === 'string') written.add(f);
    names.add(nameOfOperation(op));
  }
  return [...names];
}

export function nameOfOperation(op: unknown): string {
  const f: unknown = typeof op === 'object' && op !== null && 'f' in op ? op.f : op;
  return typeof f === 'string' ? visibleInLine(f.slice(0, 40)) : 'something without a name';
}

export function countOperations(model: AnyModel, operations: readonly Operation[]): OperationCounts {
  const { checked, isKnown } = checkedBy(model, operations);
  return countOutcomes(operations, checked, isKnown);
}

/** @param checked how many were checked, without the failed ones */
export function countOutcomes(
  operations: readonly Operation[],
  checked: number,
  isKnown = checked > 0,
): OperationCounts {
  const counts = new OutcomeCounts();
  for (const operation of operations) counts.add(operation);
  return { ...counts.counts(checked), isKnown };
}

export class OutcomeCounts {
  total = 0;
  readonly #ended = { ok: 0, fail: 0, info: 0 };
  readonly #processes = new Set<number>();
  /** One operation of each name. */
  readonly #samples = new Map<unknown, Operation>();

  add(operation: Operation): void {
    this.total += 1;
    this.#ended[operation.outcome] += 1;
    this.#processes.add(operation.process);
    const { f = operation.op } = (operation.op ?? {}) as { readonly f?: unknown };
    const name = typeof f === 'string' ? f : null;
    if (this.#samples.size < namesMax && !this.#samples.has(name)) this.#samples.set(name, operation);
  }

  counts(checked: number): OperationCounts {
    const { ok, fail: failed, info: unknown } = this.#ended;
    const notChecked = Math.max(0, ok + unknown - checked);
    const names = operationNamesIn([...this.#samples.values()]);
    return {
      total: this.total,
      ok,
      failed,
      unknown,
      processes: this.#processes.size,
      notChecked,
      isKnown: true,
      names,
    };
  }
}
