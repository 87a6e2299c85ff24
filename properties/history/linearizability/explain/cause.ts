/**
 * Why the object cannot have held the value that a wrong answer shows. This works for objects whose answers
 * show what a write left (`Model.hindsight`). It uses only what is certain: a write took effect after it was
 * invoked, and before it completed or another answer showed its value.
 */
import { countAt } from '../../../map-entries.ts';
import type { Operation } from '../../history.ts';
import { comparableJson } from '../models/json-value.ts';
import type { AnyModel } from '../model.ts';
import type { HindsightRules } from '../search-hints.ts';

/** Facts about the value that the answer shows. */
export type Cause =
  /** No operation wrote it. `refused`: one that would have written it is recorded as failed. */
  | { readonly why: 'never written'; readonly refused: Operation | null }
  /** The value was written only after the answer; this was the first such write. */
  | { readonly why: 'not yet written'; readonly writer: Operation }
  /**
   * The value was written, and then overwritten before the answer was asked for. `writer`: the last write of
   * it, as far as is known. `by`: the write that followed. `shownBy`: the answer that shows that `by` had
   * taken effect; null if `by` itself had completed.
   */
  | {
      readonly why: 'overwritten';
      readonly writer: Operation;
      readonly by: Operation;
      readonly shownBy: Operation | null;
    }
  /** The operation took it out of the object, and so did `by`, although it was there once. */
  | { readonly why: 'taken'; readonly writer: Operation; readonly by: Operation }
  /** One of these wrote it, and as far as is certain no other write followed. In order of invocation. */
  | { readonly why: 'written'; readonly writers: readonly Operation[] }
  /** The object held it before the first write, and the write `by` had completed. */
  | { readonly why: 'no longer the first state'; readonly by: Operation };

/** A write had taken effect at `at`: when it completed, or when an answer that shows it did. */
interface Done {
  readonly at: number;
  readonly shownBy: Operation | null;
}

/** The greatest number of writes to examine if the answer shows no written value. */
const writesMax = 10_000;

/**
 * Finds the origin of the value in the answer of `failed`; `null` if it shows none.
 *
 * @param operations all of the component
 * @param refused operations of the component that are recorded as failed
 */
export function causeOf(
  model: AnyModel,
  operations: readonly Operation[],
  refused: readonly Operation[],
  failed: Operation,
): Cause | null {
  const rules = model.hindsight;
  if (rules === undefined) return null;
  const shown = rules.shows(failed.op, failed.value);
  if (shown === undefined) {
    return rules.overwrites === true ? firstState(model, rules, operations, failed) : null;
  }
  const isShown = (o: Operation): boolean => comparableJson(rules.leaves(o.op)) === comparableJson(shown);
  const writers = operations
    .filter((o) => o !== failed && !isRead(model, o) && isShown(o))
    .sort((a, b) => a.invokedAt - b.invokedAt || a.id - b.id);
  const [writer] = writers;
  if (writer === undefined) {
    return { why: 'never written', refused: refused.find((o) => isShown(o)) ?? null };
  }
  const possible = writers.filter((o) => o.invokedAt <= failed.completedAt);
  if (possible.length === 0) return { why: 'not yet written', writer };
  if (writers.length === 1 && isTaking(model, rules, failed)) {
    const name = comparableJson(shown);
    const by = operations.find(
      (o) =>
        o !== failed &&
        isTaking(model, rules, o) &&
        comparableJson(rules.shows(o.op, o.value as unknown)) === name,
    );
    if (by !== undefined) return { why: 'taken', writer, by };
  }
  if (rules.overwrites !== true) return { why: 'written', writers: possible };
  const left = new Map<string, number>();
  for (const o of operations) {
    const value = rules.leaves(o.op);
    if (value !== undefined && !isRead(model, o)) countAt(left, comparableJson(value));
  }
  const answers = firstAnswers(rules, operations, failed);
  const doneBy = (o: Operation): Done => {
    const name = comparableJson(rules.leaves(o.op));
    const answer = left.get(name) === 1 ? answers.get(name) : undefined;
    if (answer !== undefined && answer.completedAt < o.completedAt) {
      return { at: answer.completedAt, shownBy: answer };
    }
    return { at: o.completedAt, shownBy: null };
  };
  const written = possible.map((o) => doneBy(o).at);
  const last = written.reduce((a, b) => Math.max(a, b));
  let first: { by: Operation; done: Done } | null = null;
  let overwrittenUntil = -Infinity;
  for (const by of operations) {
    if (by === failed || isRead(model, by) || rules.leaves(by.op) === undefined || isShown(by)) continue;
    const done = doneBy(by);
    if (done.at >= failed.invokedAt) continue;
    overwrittenUntil = Math.max(overwrittenUntil, by.invokedAt);
    if (by.invokedAt > last && (first === null || done.at < first.done.at)) first = { by, done };
  }
  if (first === null) {
    return { why: 'written', writers: possible.filter((_, i) => written[i]! >= overwrittenUntil) };
  }
  const { by, done } = first;
  return { why: 'overwritten', writer: possible[written.indexOf(last)]!, by, shownBy: done.shownBy };
}

/** By value: the first answer that shows it, except for that of `failed`. */
function firstAnswers(
  rules: HindsightRules<unknown, unknown>,
  operations: readonly Operation[],
  failed: Operation,
): ReadonlyMap<string, Operation> {
  const answers = new Map<string, Operation>();
  for (const o of operations) {
    if (o === failed || o.outcome !== 'ok') continue;
    const value = rules.shows(o.op, o.value);
    if (value === undefined) continue;
    const name = comparableJson(value);
    const known = answers.get(name);
    if (known === undefined || o.completedAt < known.completedAt) answers.set(name, o);
  }
  return answers;
}

/**
 * Whether the answer fits only the first state, although a write had completed. If something else can change
 * the state (a delete), the first state may have come back, and nothing is certain.
 */
function firstState(
  model: AnyModel,
  rules: HindsightRules<unknown, unknown>,
  operations: readonly Operation[],
  failed: Operation,
): Cause | null {
  if (!isRead(model, failed) || model.step(model.init(), failed.op, failed.value) === null) return null;
  let by: Operation | null = null;
  let writes = 0;
  for (const o of operations) {
    if (isRead(model, o) || o.invokedAt > failed.completedAt) continue;
    writes += 1;
    if (rules.leaves(o.op) === undefined || writes > writesMax) return null;
    const after = model.step(model.init(), o.op, o.value);
    if (after !== null && model.step(after, failed.op, failed.value) !== null) return null;
    if (o.completedAt < failed.invokedAt && (by === null || o.completedAt < by.completedAt)) by = o;
  }
  return by === null ? null : { why: 'no longer the first state', by };
}

function isRead(model: AnyModel, o: Operation): boolean {
  return model.readOnly?.(o.op, o.value) === true;
}

/** Whether the operation removed the value that it shows, and left none, as those of queues and stacks do. */
function isTaking(
  model: AnyModel,
  rules: HindsightRules<unknown, unknown>,
  { op, value, outcome }: Operation,
): boolean {
  return (
    outcome === 'ok' &&
    value !== undefined &&
    model.readOnly?.(op, value) !== true &&
    rules.leaves(op) === undefined &&
    rules.shows(op, value) !== undefined
  );
}
