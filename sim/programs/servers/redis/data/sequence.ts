/** A list in blocks. A change moves the items of one block, however long the list is. */
import { countWhile } from '../../../../../core/text/count-while.ts';

const BLOCK_MAX = 512;

export class Sequence<T> implements Iterable<T> {
  /** None is empty, except for the only one of an empty list. */
  readonly #blocks: T[][] = [[]];
  #length = 0;

  static of<T>(items: Iterable<T>): Sequence<T> {
    const sequence = new Sequence<T>();
    for (const item of items) sequence.push(item);
    return sequence;
  }

  get length(): number {
    return this.#length;
  }

  copy(): Sequence<T> {
    return Sequence.of(this);
  }

  /** @param index negative: from the end */
  at(index: number): T | undefined {
    const place = index < 0 ? this.#length + index : index;
    if (place < 0 || place >= this.#length) return undefined;
    const [block, offset] = this.#find(place);
    return this.#blocks[block]![offset];
  }

  /** Replaces an item. */
  put(index: number, item: T): void {
    const [block, offset] = this.#find(index);
    this.#blocks[block]![offset] = item;
  }

  push(item: T): void {
    const last = this.#blocks.at(-1)!;
    if (last.length < BLOCK_MAX) last.push(item);
    else this.#blocks.push([item]);
    this.#length += 1;
  }

  /** Inserts an item before the one at this index. */
  insert(index: number, item: T): void {
    if (index === this.#length) {
      this.push(item);
      return;
    }
    const blocks = this.#blocks;
    const [block, offset] = index === 0 ? [0, 0] : this.#find(index);
    this.#length += 1;
    const items = blocks[block]!;
    if (items.length < BLOCK_MAX) items.splice(offset, 0, item);
    else if (index === 0) blocks.unshift([item]);
    else {
      const second = items.splice(BLOCK_MAX / 2);
      blocks.splice(block + 1, 0, second);
      if (offset <= items.length) items.splice(offset, 0, item);
      else second.splice(offset - items.length, 0, item);
    }
  }

  /** Removes the items from one index (included) to another (excluded). @returns them */
  cut(from: number, to = this.#length): T[] {
    if (to === from + 1) return [this.#take(from)];
    const gone: T[] = [];
    if (to <= from) return gone;
    const blocks = this.#blocks;
    const [first, offset] = from === 0 ? [0, 0] : this.#find(from);
    let [block, start] = [first, offset];
    for (let left = to - from; left > 0; block += 1) {
      const cut = blocks[block]!.splice(start, left);
      left -= cut.length;
      start = 0;
      if (gone.length === 0 && left === 0) gone.push(...cut);
      else for (const item of cut) gone.push(item);
    }
    this.#length -= gone.length;
    this.#tidy(first, block);
    return gone;
  }

  #take(index: number): T {
    const blocks = this.#blocks;
    const [block, offset] = index === 0 ? [0, 0] : this.#find(index);
    const items = blocks[block]!;
    let item: T;
    if (offset === items.length - 1) item = items.pop()!;
    else if (offset === 0) item = items.shift()!;
    else item = items.splice(offset, 1)[0]!;
    this.#length -= 1;
    if (blocks.length > 1 && items.length < BLOCK_MAX / 4) this.#tidy(block, block + 1);
    return item;
  }

  /** Removes empty blocks, and unites small ones. @param to excluded */
  #tidy(from: number, to: number): void {
    const blocks = this.#blocks;
    const start = blocks[from]!.length > 0 ? from + 1 : from;
    const end = blocks[to - 1]!.length > 0 ? to - 1 : to;
    if (end > start) blocks.splice(start, end - start);
    if (blocks.length === 0) blocks.push([]);
    const [block, next] = [blocks[from], blocks[from + 1]];
    if (next === undefined || block!.length + next.length > BLOCK_MAX / 2) return;
    block!.push(...next);
    blocks.splice(from + 1, 1);
  }

  /** Copies the items from one index (included) to another (excluded). */
  slice(from = 0, to = this.#length): T[] {
    const end = Math.min(to, this.#length);
    if (end <= from) return [];
    let [block, offset] = this.#find(from);
    const found = this.#blocks[block]!.slice(offset, offset + end - from);
    while (found.length < end - from) {
      block += 1;
      offset = end - from - found.length;
      const items = this.#blocks[block]!;
      for (let i = 0; i < items.length && i < offset; i += 1) found.push(items[i]!);
    }
    return found;
  }

  /** The index of the first item for which `isPast` is true. It must be true for all later ones. */
  firstPast(isPast: (item: T) => boolean): number {
    const blocks = this.#blocks;
    if (this.#length === 0) return 0;
    const block = countWhile(blocks.length, (i) => !isPast(blocks[i]!.at(-1)!));
    if (block === blocks.length) return this.#length;
    const items = blocks[block]!;
    return this.#before(block) + countWhile(items.length, (i) => !isPast(items[i]!));
  }

  *[Symbol.iterator](): IterableIterator<T> {
    for (const block of this.#blocks) yield* block;
  }

  /** From the last item to the first. */
  *reversed(): IterableIterator<T> {
    for (let i = this.#blocks.length - 1; i >= 0; i -= 1) {
      const block = this.#blocks[i]!;
      for (let j = block.length - 1; j >= 0; j -= 1) yield block[j]!;
    }
  }

  /** How many items the blocks before this one have. */
  #before(block: number): number {
    const blocks = this.#blocks;
    let count = 0;
    if (block <= blocks.length / 2) {
      for (let i = 0; i < block; i += 1) count += blocks[i]!.length;
      return count;
    }
    for (let i = block; i < blocks.length; i += 1) count += blocks[i]!.length;
    return this.#length - count;
  }

  /** The block of an index, and the place in it. The search starts at the nearer end. */
  #find(index: number): [block: number, offset: number] {
    const blocks = this.#blocks;
    if (index < this.#length / 2) {
      let [block, left] = [0, index];
      for (; left >= blocks[block]!.length; block += 1) left -= blocks[block]!.length;
      return [block, left];
    }
    let [block, start] = [blocks.length - 1, this.#length - blocks.at(-1)!.length];
    for (; start > index; start -= blocks[block]!.length) block -= 1;
    return [block, index - start];
  }
}
