/** A sorted list in short blocks, so that an insert moves only a few items. */
import { countWhile } from '../../../../../core/text/count-while.ts';

const BLOCK_MAX = 256;

type Place = readonly [block: number, at: number];

export class SortedList<T> {
  /** Only the last block may be empty. */
  readonly #blocks: T[][] = [[]];
  readonly #compare: (a: T, b: T) => number;

  constructor(compare: (a: T, b: T) => number) {
    this.#compare = compare;
  }

  add(item: T): void {
    const [block, at] = this.#placeOf(item);
    const items = this.#blocks[block]!;
    items.splice(at, 0, item);
    if (items.length > BLOCK_MAX) this.#blocks.splice(block + 1, 0, items.splice(BLOCK_MAX / 2));
  }

  /** The list must have an equal item. */
  remove(item: T): void {
    const [block, at] = this.#placeOf(item);
    const items = this.#blocks[block]!;
    items.splice(at, 1);
    if (items.length === 0 && block < this.#blocks.length - 1) this.#blocks.splice(block, 1);
  }

  /** The items after `start` (1) or before it (-1). It sees changes that are made on the way. */
  *beyond(start: T, step: 1 | -1): Generator<T> {
    for (let last = start; ;) {
      let [block, at] = this.#placeOf(last, step === 1);
      if (step === -1) at -= 1;
      if (at < 0) at = (this.#blocks[(block -= 1)]?.length ?? 0) - 1;
      if (this.#blocks[block]?.[at] === undefined) return;
      do {
        yield (last = this.#blocks[block]![at]!);
      } while (this.#blocks[block]?.[at] === last && this.#blocks[block]![(at += step)] !== undefined);
    }
  }

  /** Finds the first item that is not less than this one. With `isAfter`, it must be greater. */
  #placeOf(item: T, isAfter = false): Place {
    const isBefore = (other: T): boolean => {
      const order = this.#compare(other, item);
      return isAfter ? order <= 0 : order < 0;
    };
    const block = countWhile(this.#blocks.length - 1, (i) => isBefore(this.#blocks[i]!.at(-1)!));
    const items = this.#blocks[block]!;
    return [block, countWhile(items.length, (i) => isBefore(items[i]!))];
  }
}
