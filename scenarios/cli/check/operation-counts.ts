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
  const ended = { ok: 0, fail: 0, info: 0 };
  const processes = new Set<number>();
  for (const { outcome, process } of operations) {
    ended[outcome] += 1;
    processes.add(process);
  }
  return {
    total: operations.length,
    ok: ended.ok,
    failed: ended.fail,
    unknown: ended.info,
    processes: processes.size,
    notChecked: Math.max(0, ended.ok + ended.info - checked),
    isKnown,
    names: operationNamesIn(operations),
  };
}
