/**
 * Names in buckets by their hashes, as in the hash tables of Redis. So a scan can go on from a cursor, while
 * names come and go and the table grows: it returns every name that was there all the time.
 */

const LEAST = 4;

export class Buckets {
  /** The number of buckets is a power of two. */
  #buckets: (string[] | undefined)[] = new Array(LEAST);
  #size = 0;
  /** No bucket has ever had more names. */
  #deepest = 1;

  constructor(names: Iterable<string>) {
    for (const name of names) this.add(name);
  }

  /** @param name a new one */
  add(name: string): void {
    this.#size += 1;
    if (this.#size > this.#buckets.length) this.#resize(2 * this.#buckets.length);
    this.#put(name);
  }

  /** @param name a known one */
  remove(name: string): void {
    const buckets = this.#buckets;
    const place = hashOf(name) & (buckets.length - 1);
    const bucket = buckets[place]!;
    if (bucket.length === 1) buckets[place] = undefined;
    else bucket.splice(bucket.indexOf(name), 1);
    this.#size -= 1;
    if (buckets.length > LEAST && this.#size < buckets.length / 8) this.#resize(buckets.length / 4);
  }

  #put(name: string): void {
    const place = hashOf(name) & (this.#buckets.length - 1);
    const bucket = this.#buckets[place];
    if (bucket === undefined) this.#buckets[place] = [name];
    else this.#deepest = Math.max(this.#deepest, bucket.push(name));
  }

  #resize(count: number): void {
    const old = this.#buckets;
    this.#buckets = new Array(Math.max(LEAST, count));
    this.#deepest = 1;
    for (const bucket of old) if (bucket !== undefined) for (const name of bucket) this.#put(name);
  }

  /**
   * @param cursor 0: start
   * @returns about this many names, and the cursor to go on with. 0: these were the last ones
   */
  scan(cursor: number, count: number): { readonly next: number; readonly names: readonly string[] } {
    const names: string[] = [];
    let next = cursor >>> 0;
    let looks = 10 * count;
    do {
      const bucket = this.#buckets[next & (this.#buckets.length - 1)];
      if (bucket !== undefined) names.push(...bucket);
      next = after(next, this.#buckets.length);
      looks -= 1;
    } while (next !== 0 && names.length < count && looks > 0);
    return { next, names };
  }

  /** Each name is equally likely. @param below draws a number */
  any(below: (count: number) => number): string {
    for (;;) {
      const name = this.#buckets[below(this.#buckets.length)]?.[below(this.#deepest)];
      if (name !== undefined) return name;
    }
  }
}

/**
 * The next bucket, counted from the highest bit. Then a bucket that was split or united when the table
 * changed its size is neither left out nor begun again.
 */
function after(cursor: number, count: number): number {
  return reversed(reversed(cursor | ~(count - 1)) + 1);
}

/** The 32 bits in opposite order. */
function reversed(bits: number): number {
  let all = bits;
  for (const [width, mask] of halves) all = ((all >>> width) & mask) | ((all & mask) << width);
  return ((all >>> 16) | (all << 16)) >>> 0;
}
const halves = [
  [1, 0x55555555],
  [2, 0x33333333],
  [4, 0x0f0f0f0f],
  [8, 0x00ff00ff],
] as const;

/** FNV-1a. */
function hashOf(name: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < name.length; i += 1) hash = Math.imul(hash ^ name.charCodeAt(i), 0x01000193);
  return hash;
}
