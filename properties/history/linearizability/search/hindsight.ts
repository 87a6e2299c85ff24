/**
 * Uses later answers to decide whether operations of unknown result took effect. Otherwise the search has to
 * consider both cases. If an answer shows a value that only one operation can have left, that operation took
 * effect before the answer returned. If no answer shows a value, its write is interchangeable with others
 * like it.
 */
import { countAt } from '../../../map-entries.ts';
import type { Operation } from '../../history.ts';
import type { AnyModel } from '../model.ts';
import { comparableJson } from '../models/json-value.ts';

export interface Hindsight {
  /** At their original positions. Operations that are known to have taken effect are now completed. */
  readonly operations: readonly Operation[];
  /** A description of the operation at `position`, equal for interchangeable ones. */
  alike(position: number): unknown;
  /**
   * The position of the answer that proves that the operation at `position` took effect; `position` itself if
   * no proof was needed.
   */
  shownBy(position: number): number;
}

/** Answers that show one value. */
interface Shown {
  /** The first of them whose outcome is certain. */
  first: number | null;
  /** Each different answer once. */
  readonly answers: Map<string, unknown>;
}

/**
 * Examines the operations of one component.
 *
 * @param use whether to conclude anything; otherwise returns the operations unchanged
 * @param doubted position of an operation whose answer proves nothing; −1: none
 */
export function inHindsight(
  model: AnyModel,
  operations: readonly Operation[],
  use: boolean,
  doubted: number,
): Hindsight {
  const rules = model.hindsight;
  if (rules === undefined || !use || operations.every((o) => o.outcome === 'ok')) {
    return { operations, alike: (p) => operations[p]!.op, shownBy: (p) => p };
  }
  const leavers = new Map<string, number>();
  const shown = new Map<string, Shown>();
  operations.forEach((o, position) => {
    const left = rules.leaves(o.op);
    if (left !== undefined) countAt(leavers, comparableJson(left));
    // An operation of unknown result may still have a known answer, in case it took effect.
    if (o.value === undefined) return;
    const value = rules.shows(o.op, o.value);
    if (value === undefined) return;
    const name = comparableJson(value);
    const known = shown.getOrInsertComputed(name, () => ({ first: null, answers: new Map() }));
    known.answers.set(comparableJson(o.value), o.value);
    if (o.outcome !== 'ok' || position === doubted) return;
    if (known.first === null || o.completedAt < operations[known.first]!.completedAt) known.first = position;
  });
  const proofs = new Map<number, number>();
  const settled = operations.map((o, position) => {
    if (o.outcome === 'ok' || o.value !== undefined) return o;
    const left = rules.leaves(o.op);
    const name = left === undefined ? '' : comparableJson(left);
    const proof = left === undefined ? undefined : shown.get(name);
    if (proof === undefined || proof.first === null || leavers.get(name) !== 1) return o;
    const witness = operations[proof.first]!;
    const value = rules.answerOf(o.op, witness.value);
    // The value was shown before the write was invoked. The search must find this violation.
    if (value === undefined || o.invokedAt >= witness.completedAt) return o;
    // Contradictory answers prove nothing.
    for (const other of proof.answers.values()) {
      if (comparableJson(rules.answerOf(o.op, other)) !== comparableJson(value)) return o;
    }
    proofs.set(position, proof.first);
    return { ...o, outcome: 'ok' as const, value, completedAt: witness.completedAt };
  });
  return {
    operations: settled,
    alike: (p) => {
      const { op } = settled[p]!;
      const left = rules.leaves(op);
      return left === undefined || shown.has(comparableJson(left)) ? op : rules.unseen(op);
    },
    shownBy: (p) => proofs.get(p) ?? p,
  };
}
