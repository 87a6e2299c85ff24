/**
 * A wrong element proves a violation without a search. That matters for large collections, whose search may
 * run out of budget before it reaches the wrong response.
 */
import type { Operation } from '../../history.ts';
import type { AnyModel } from '../model.ts';
import type { WrongElement } from '../history-rules.ts';
import { isBuiltIn } from '../models-by-name.ts';

/** Each costs a pass over the history. What is lost stays lost, so the last reads are enough. */
const readsMax = 20;

/** A user's copy of a model may have another `step`, for which the proof does not hold. */
export function wrongElementOf(
  model: AnyModel,
  operations: readonly Operation[],
  failed: Operation,
): WrongElement | null {
  return isBuiltIn(model) ? (model.wrongElement?.(operations, failed) ?? null) : null;
}

/** @param operations one component */
export function readWithWrongElement(
  model: AnyModel,
  operations: readonly Operation[],
): Operation | undefined {
  if (model.wrongElement === undefined) return undefined;
  return operations
    .filter((o) => o.outcome === 'ok' && model.readOnly?.(o.op, o.value) === true)
    .slice(-readsMax)
    .find((o) => wrongElementOf(model, operations, o) !== null);
}
