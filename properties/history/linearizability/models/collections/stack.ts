/** A stack: `push`, and `pop`, which answers `null` if the stack is empty. */
import type { Model } from '../../model.ts';
import { container } from './container.ts';
import { canonical } from '../json-value.ts';
import type { Keyed } from '../keyed.ts';
import {
  foreseeTakes,
  identityOfItems,
  isNeverTaken,
  itemOf,
  mayTake,
  shownItems,
  type Item,
  type Put,
} from './taken.ts';
import { lostOf } from './wrong-element.ts';

/** A request to a `stack`. */
export type StackOp = (Put & { readonly f: 'push' }) | (Keyed & { readonly f: 'pop' });

/** A pop answers the top value, or `null` if there was none. The response of `push` is ignored. */
export type StackValue = unknown;

/** The contents, with the top last. */
export type StackState = readonly Item[];

/** A stack: last in, first out. */
export const stack: Model<StackState, StackOp, StackValue> = {
  ...container<StackOp>('stack', 'push', 'pop'),
  init: () => [],

  step(items, op, value) {
    const top = items.at(-1);
    if (op.f === 'pop') {
      if (!mayTake(top, value)) return null;
      return top === undefined ? items : items.slice(0, -1);
    }
    const item = itemOf(op);
    // This value leaves before the values below it.
    if (items.some((other) => other.takenBy < item.takenFrom)) return null;
    return top !== undefined && isNeverTaken(top) && isNeverTaken(item) ? items : [...items, item];
  },

  identity: identityOfItems,
  foresee: (operations, doubted) => foreseeTakes(operations, 'push', doubted),
  alike: (op, value) =>
    op.f === 'pop' ? [op.f, value] : isNeverTaken(op) ? [op.f] : [op.f, canonical(op.value)],

  wrongElement: lostOf('stack'),
  describeState: (items) =>
    items.length === 0 ? 'an empty stack' : `a stack of ${shownItems(items)} (the top last)`,
};
