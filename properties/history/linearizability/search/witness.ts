/**
 * Tries to prove a history linearizable with the order that the system itself claims: operations carry their
 * place (a log index). It replays the model in that order, in nearly linear time. Success is a proof. Failure
 * proves nothing, because another order may be valid, and a search must decide.
 */
import type { Operation } from '../../history.ts';
import { identityOf, type AnyModel } from '../model.ts';

/**
 * The greatest number of states that operations of unknown result may leave open. An answer soon shows which
 * of them took effect.
 */
const statesMax = 16;

/**
 * Whether the places prove that the operations of one component are linearizable: each completed operation
 * has a place; the model allows every result in order of place; and none completed before one with a lower
 * place was invoked. An operation of unknown result takes effect at its place or not at all, and never
 * without a place.
 */
export function isWitnessed(model: AnyModel, operations: readonly Operation[]): boolean {
  const placed: Operation[] = [];
  for (const operation of operations) {
    if (operation.place > 0) placed.push(operation);
    else if (operation.outcome === 'ok') return false;
  }
  placed.sort(
    (a, b) =>
      a.place - b.place ||
      readsLast(model, a, b) ||
      turn(model, a) - turn(model, b) ||
      a.invokedAt - b.invokedAt ||
      a.id - b.id,
  );
  let states: readonly unknown[] = [model.init()];
  let latestInvocation = -Infinity;
  for (const operation of placed) {
    if (operation.completedAt < latestInvocation) return false;
    if (operation.invokedAt > latestInvocation) latestInvocation = operation.invokedAt;
    const known = operation.outcome !== 'info';
    const next: unknown[] = [];
    for (const state of states) {
      const after = model.step(state, operation.op, known ? operation.value : undefined);
      if (after !== null) next.push(after);
    }
    if (known) {
      if (next.length === 0) return false;
      states = next.length === 1 ? next : distinct(model, next);
    } else states = distinct(model, [...next, ...states]);
  }
  return true;
}

/** Removes states that an earlier one covers, and limits their number. */
function distinct(model: AnyModel, states: readonly unknown[]): readonly unknown[] {
  const kept: unknown[] = [];
  for (const state of states) {
    if (kept.length === statesMax) break;
    const name = identityOf(model, state);
    const covered = kept.some((k) => model.covers?.(k, state) ?? identityOf(model, k) === name);
    if (!covered) kept.push(state);
  }
  return kept;
}

/** One log entry can free a lock and grant it to a waiter. The model knows the order of these operations. */
function turn(model: AnyModel, o: Operation): number {
  return model.turn?.(o.op, o.outcome === 'info' ? undefined : o.value) ?? 0;
}

/**
 * Several operations can have the same index: the log entry itself, and the reads that saw the state after
 * it. The entry comes first, whenever they were invoked. Reads are in order of invocation, which never
 * contradicts real time.
 */
function readsLast(model: AnyModel, a: Operation, b: Operation): number {
  const reads = (o: Operation): number =>
    o.outcome !== 'info' && model.readOnly?.(o.op, o.value) === true ? 1 : 0;
  return reads(a) - reads(b);
}
