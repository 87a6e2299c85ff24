/** A custom model in ten lines: cells with read, write, and compare-and-set. */
import type { Model } from '../../../properties/history/linearizability/model.ts';

export type CellOp =
  | { readonly f: 'read'; readonly key: string }
  | { readonly f: 'write'; readonly key: string; readonly value: number }
  | { readonly f: 'cas'; readonly key: string; readonly from: number; readonly to: number };
/** A read gives the value (`null` before the first write), a cas whether it wrote, and a write `null`. */
export type CellValue = number | boolean | null;

export const cell: Model<{ readonly now: number | null }, CellOp, CellValue> = {
  name: 'cell',
  init: () => ({ now: null }),
  key: (op) => op.key,
  readOnly: (op, answer) => op.f === 'read' || answer === false,
  step(state, op, answer) {
    if (op.f === 'write') return { now: op.value };
    const right = op.f === 'read' ? state.now : state.now === op.from;
    if (answer !== undefined && answer !== right) return null;
    return op.f === 'cas' && right === true ? { now: op.to } : state;
  },
  describeState: (state) => String(state.now),
};
