/**
 * Finds the operation that a wrong response contradicts, for any model. For example, a counter is incremented
 * twice and then read as 1. That response was legal until the second increment, so the read contradicts it.
 */
import type { Operation } from '../../history.ts';
import type { AnyModel } from '../model.ts';

/** The response is tried only after this many last operations, because each try may copy a large state. */
const triedMax = 1_000;

/**
 * Returns null if the response was never legal, or if no completed operation shows why it no longer is.
 *
 * @param order a valid order of the operations before `failed` returned
 * @param proof the operations that are not linearizable by themselves
 */
export function contradictedBy(
  model: AnyModel,
  failed: Operation,
  order: readonly Operation[],
  proof: readonly Operation[],
): Operation | null {
  const change = lastLegalPlace(model, failed, order);
  const cause = order[change];
  if (cause === undefined) return null;
  const proving = new Set(proof.map((o) => o.id));
  const precedes = (o: Operation): boolean => o.outcome === 'ok' && o.completedAt < failed.invokedAt;
  const later = order.slice(change + 1).filter((o) => proving.has(o.id) && precedes(o));
  // The proof keeps a read only if the order of the writes is not certain without it.
  const read = later.findLast((o) => model.readOnly?.(o.op, o.value) === true);
  if (read !== undefined) return read;
  if (precedes(cause)) return cause;
  return later.at(-1) ?? (cause.outcome === 'ok' && proving.has(cause.id) ? cause : null);
}

/** The position of the last operation before which the response of `failed` is legal; −1 if there is none. */
function lastLegalPlace(model: AnyModel, failed: Operation, order: readonly Operation[]): number {
  let last = -1;
  let state = model.init();
  for (const [place, { op, value }] of order.entries()) {
    if (place >= order.length - triedMax && model.step(state, failed.op, failed.value) !== null) last = place;
    state = model.step(state, op, value);
    if (state === null) return -1;
  }
  return last;
}
