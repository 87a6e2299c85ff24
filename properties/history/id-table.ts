/**
 * A hash table with integer keys that come and go, such as requests in flight and open operations.
 *
 * A `Map` would do the same, but V8 rebuilds its table after enough insertions and deletions, and the old
 * table keeps a link to the new one for live iterators. In a long-lived map, these links keep deleted values
 * alive until a full collection. This table uses open addressing with linear probing. A deletion moves later
 * entries into the gap (Knuth, The Art of Computer Programming 3, 6.4, algorithm R), so nothing is left
 * behind, and steady use allocates nothing.
 */

const CAPACITY_MIN = 16;
/**
 * 2^32 / golden ratio: spreads consecutive numbers, and multiples of a number, over the table (Knuth 3, 6.4).
 */
const SPREAD = 0x9e3779b1;

/** `V` must not include `undefined`. */
export class IdTable<V extends object | number> {
  #ids: number[] = [];
  /** By slot; `undefined`: free. */
  #values: (V | undefined)[] = [];
  #size = 0;
  /** The number of slots, a power of two. */
  #capacity = 0;
  /** The shift that turns a hash into a slot. */
  #shift = 0;

  constructor() {
    this.#rehash(CAPACITY_MIN);
  }

  get size(): number {
    return this.#size;
  }

  get(id: number): V | undefined {
    return this.#values[this.#find(id)];
  }

  has(id: number): boolean {
    return this.#values[this.#find(id)] !== undefined;
  }

  set(id: number, value: V): void {
    let place = this.#find(id);
    if (this.#values[place] === undefined) {
      if (this.#size * 2 >= this.#capacity) {
        this.#rehash(this.#capacity * 2);
        place = this.#find(id);
      }
      this.#size += 1;
      this.#ids[place] = id;
    }
    this.#values[place] = value;
  }

  /** @returns whether the id was present */
  delete(id: number): boolean {
    let gap = this.#find(id);
    if (this.#values[gap] === undefined) return false;
    const ids = this.#ids;
    const values = this.#values;
    const mask = this.#capacity - 1;
    for (let place = (gap + 1) & mask; ; place = (place + 1) & mask) {
      const value = values[place];
      if (value === undefined) break;
      const other = ids[place]!;
      // The other entry's home is at or before the gap.
      if (((place - this.#homeOf(other)) & mask) >= ((place - gap) & mask)) {
        ids[gap] = other;
        values[gap] = value;
        gap = place;
      }
    }
    values[gap] = undefined;
    this.#size -= 1;
    if (this.#capacity > CAPACITY_MIN && this.#size * 8 < this.#capacity) this.#rehash(this.#capacity / 2);
    return true;
  }

  clear(): void {
    this.#size = 0;
    this.#rehash(CAPACITY_MIN);
  }

  /** A copy of all ids, ascending. */
  ids(): readonly number[] {
    return this.#ids.filter((_, place) => this.#values[place] !== undefined).sort((a, b) => a - b);
  }

  #homeOf(id: number): number {
    // Only the lower bits of a number above 2^32 are used.
    return Math.imul(id, SPREAD) >>> this.#shift;
  }

  /** The slot of the id, or the free slot where it belongs. */
  #find(id: number): number {
    const mask = this.#capacity - 1;
    let place = this.#homeOf(id);
    while (this.#values[place] !== undefined && this.#ids[place] !== id) place = (place + 1) & mask;
    return place;
  }

  #rehash(capacity: number): void {
    const ids = this.#ids;
    const values = this.#values;
    this.#capacity = capacity;
    this.#shift = Math.clz32(capacity) + 1;
    this.#ids = new Array<number>(capacity).fill(0);
    this.#values = new Array<V | undefined>(capacity).fill(undefined);
    if (this.#size === 0) return;
    values.forEach((value, from) => {
      if (value === undefined) return;
      const id = ids[from]!;
      const place = this.#find(id);
      this.#ids[place] = id;
      this.#values[place] = value;
    });
  }
}
