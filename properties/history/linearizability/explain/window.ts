/**
 * Cuts a short part out of a long history, such that the whole is not linearizable if the part is not. So a
 * violation late in a history can be proved and explained without a search through all that came before.
 *
 * A window begins with a write that replaces the whole state. In any valid order of the history, the
 * operations from that write on are a valid order by themselves. The window only demands less of them.
 */
import { countWhile } from '../../../../core/text/count-while.ts';
import type { Operation } from '../../history.ts';
import type { AnyModel } from '../model.ts';
import { kv } from '../models/kv.ts';

export interface Window {
  readonly operations: readonly Operation[];
  /** The write with which it begins, which rules out all earlier values; `null`: the history begins there. */
  readonly opening: Operation | null;
}

/** Whether the model has writes at which a window can begin. */
export function hasWindows(model: AnyModel): boolean {
  return model.reaches !== undefined || model.step === kv.step;
}

/** Whether the operation is legal in every state, and leaves the same state wherever it takes effect. */
export function replacesState(model: AnyModel, { op, value }: Operation): boolean {
  const { reaches } = model;
  if (reaches === undefined) return model.step === kv.step && (op as { readonly f: string }).f === 'put';
  const isWrite = model.readOnly?.(op, value) !== true;
  return isWrite && reaches.from(op, value) === undefined && reaches.to(op, value) !== undefined;
}

function isAlwaysLegal(model: AnyModel, operation: Operation): boolean {
  const isAppend = model.step === kv.step && (operation.op as { readonly f: string }).f === 'append';
  return isAppend || replacesState(model, operation);
}

/**
 * The window around the first return at `time` or later.
 *
 * @param operations one component, with a completed operation that returns then
 * @param radius the number of returns on each side that must be explained, too
 * @param keepsInside whether to keep what lies between the first write and those returns. Otherwise reads are
 *   dropped there, and writes become optional, which is quicker to search
 */
export function windowAround(
  model: AnyModel,
  operations: readonly Operation[],
  time: number,
  radius: number,
  keepsInside = radius > 0,
): Window {
  const returns = operations.filter((o) => o.outcome === 'ok').sort((a, b) => a.completedAt - b.completedAt);
  const middle = countWhile(returns.length, (i) => returns[i]!.completedAt < time);
  const required = returns.slice(Math.max(0, middle - radius), middle + radius + 1);
  const begins = required.reduce((first, o) => Math.min(first, o.invokedAt), Infinity);
  const ends = required.at(-1)!.completedAt;
  let first: Operation | null = null;
  for (const o of returns) {
    if (o.completedAt >= begins) break;
    if (o.invokedAt > (first?.invokedAt ?? -Infinity) && replacesState(model, o)) first = o;
  }
  const isRequired = new Set([first, ...required]);
  const window: Operation[] = [];
  for (const o of operations) {
    if (o.invokedAt > ends || (first !== null && o.completedAt < first.invokedAt)) continue;
    // An operation that overlaps the first write may have gone before it, in a state that the window lacks.
    const isAfterFirst = o.invokedAt > (first?.completedAt ?? -Infinity);
    const isInside = o.completedAt <= ends && (isAfterFirst || isAlwaysLegal(model, o));
    if (isRequired.has(o) || (keepsInside && isInside)) window.push(o);
    else if (model.readOnly?.(o.op, o.value) !== true) window.push(optional(o));
  }
  return { operations: window, opening: first };
}

/** The operation as an optional one: it took effect with this result, or never. */
export function optional<Op, Value>(operation: Operation<Op, Value>): Operation<Op, Value> {
  return { ...operation, outcome: 'info', completedAt: Infinity };
}
