/**
 * Selects the configurations to keep if there are too many. A *situation* is a state and the set of
 * operations that took effect. Configurations of one situation differ in which operations of unknown result
 * they have used.
 */
import { fields, stateField, usedField } from './configuration.ts';
import type { Multisets } from './multisets.ts';
import type { RecordTable } from './record-table.ts';

/**
 * The best configurations, in their original order: the best one of each situation, then the second best, and
 * so on. Those that used the fewest operations of unknown result are best.
 *
 * @param candidates indexes of records in `all`
 */
export function bestOf(
  candidates: readonly number[],
  most: number,
  all: RecordTable,
  stride: number,
  used: Multisets,
): readonly number[] {
  const totals = new Map(candidates.map((c) => [c, used.total(all.data[c * stride + usedField]!)]));
  const turns = new Map<number, number>();
  for (const group of situationsOf(candidates, all, stride)) {
    group.sort((a, b) => totals.get(a)! - totals.get(b)! || a - b);
    group.forEach((c, turn) => turns.set(c, turn));
  }
  return [...candidates]
    .sort((a, b) => turns.get(a)! - turns.get(b)! || totals.get(a)! - totals.get(b)! || a - b)
    .slice(0, most)
    .sort((a, b) => a - b);
}

/**
 * Merges each situation into one record. It has used only what all of them have used, so it allows everything
 * that one of them allows.
 */
export function mergedBySituation(
  candidates: readonly number[],
  all: RecordTable,
  stride: number,
  used: Multisets,
): readonly Int32Array[] {
  return situationsOf(candidates, all, stride).map((group) => {
    const merged = all.data.slice(group[0]! * stride, (group[0]! + 1) * stride);
    for (const c of group) {
      merged[usedField] = used.intersection(merged[usedField]!, all.data[c * stride + usedField]!);
    }
    return merged;
  });
}

function situationsOf(candidates: readonly number[], all: RecordTable, stride: number): number[][] {
  const situations = Map.groupBy(candidates, (c) => {
    const start = c * stride;
    const masks = all.data.subarray(start + fields, start + stride);
    return `${all.data[start + stateField]} ${masks.join(' ')}`;
  });
  return [...situations.values()];
}
