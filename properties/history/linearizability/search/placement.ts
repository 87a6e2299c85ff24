/**
 * An order under construction: which operations are placed, and which may go next as far as real time allows.
 * Operations are given by their positions in the history.
 */
import type { Operation } from '../../history.ts';

/** Hashes stay below 2^30, so that V8 stores them as small integers. */
const hashMask = 0x3fffffff;

export class Placement {
  /** The placed operations, in their order. */
  readonly order: number[] = [];
  /** The completed operations, in order of return. */
  readonly returns: readonly number[];
  /** The first `returned` of `returns` are placed, and the next one is not. */
  returned = 0;
  /** These depend only on the set of placed operations: the completed ones, and the others. */
  completedHash = 0;
  optionalHash = 0;
  /** The number of placed operations of unknown result. */
  optionalCount = 0;
  readonly #invokedAt: Float64Array;
  readonly #completedAt: Float64Array;
  /** The index in `returns`; −1 for an operation of unknown result. */
  readonly #returnOf: Int32Array;
  readonly #isPlaced: Uint8Array;
  /**
   * The completed operations that are not placed, in order of invocation. The list is a ring through the
   * position `#ring`. A removed entry keeps its links, so it can be put back (Knuth, "Dancing links", 2000).
   */
  readonly #following: Int32Array;
  readonly #preceding: Int32Array;
  readonly #ring: number;

  /** @param invoked all positions, in order of invocation */
  constructor(operations: readonly Operation[], invoked: readonly number[]) {
    const n = operations.length;
    this.#invokedAt = new Float64Array(n + 1).fill(Infinity);
    this.#completedAt = new Float64Array(n);
    operations.forEach(({ invokedAt, completedAt }, p) => {
      this.#invokedAt[p] = invokedAt;
      this.#completedAt[p] = completedAt;
    });
    const completed = invoked.filter((p) => operations[p]!.outcome === 'ok');
    const ends = this.#completedAt;
    this.returns = completed.toSorted((a, b) => ends[a]! - ends[b]! || a - b);
    this.#returnOf = new Int32Array(n).fill(-1);
    this.returns.forEach((p, i) => (this.#returnOf[p] = i));
    this.#isPlaced = new Uint8Array(n);
    this.#following = new Int32Array(n + 1);
    this.#preceding = new Int32Array(n + 1);
    this.#ring = n;
    let last = n;
    for (const p of [...completed, n]) {
      this.#following[last] = p;
      this.#preceding[p] = last;
      last = p;
    }
  }

  get isComplete(): boolean {
    return this.returned === this.returns.length;
  }

  isPlaced(p: number): boolean {
    return this.#isPlaced[p] === 1;
  }

  /** Whether `p` was invoked before the first return of an operation that is not placed. */
  mayGoNext(p: number): boolean {
    return !this.isComplete && this.#invokedAt[p]! <= this.#completedAt[this.returns[this.returned]!]!;
  }

  /** The first completed operation that may go next, in order of invocation; −1: none. */
  firstOpen(): number {
    return this.openAfter(this.#ring);
  }

  /** The one after `p`, which may have been placed meanwhile. */
  openAfter(p: number): number {
    const next = this.#following[p]!;
    return next !== this.#ring && this.mayGoNext(next) ? next : -1;
  }

  place(p: number): void {
    this.order.push(p);
    this.#isPlaced[p] = 1;
    this.#toggle(p);
    if (this.#returnOf[p]! < 0) return;
    this.#following[this.#preceding[p]!] = this.#following[p]!;
    this.#preceding[this.#following[p]!] = this.#preceding[p]!;
    while (!this.isComplete && this.isPlaced(this.returns[this.returned]!)) this.returned += 1;
  }

  /** Removes all placed operations except the first `count`. */
  takeBack(count: number): void {
    while (this.order.length > count) {
      const p = this.order.pop()!;
      this.#isPlaced[p] = 0;
      this.#toggle(p);
      if (this.#returnOf[p]! < 0) continue;
      this.#following[this.#preceding[p]!] = p;
      this.#preceding[this.#following[p]!] = p;
      this.returned = Math.min(this.returned, this.#returnOf[p]!);
    }
  }

  #toggle(p: number): void {
    if (this.#returnOf[p]! >= 0) {
      this.completedHash ^= hashOfPosition(p);
      return;
    }
    this.optionalHash ^= hashOfPosition(p);
    this.optionalCount += this.isPlaced(p) ? 1 : -1;
  }
}

/** The finalizer of MurmurHash3. */
function hashOfPosition(p: number): number {
  let x = Math.imul((p + 1) ^ ((p + 1) >>> 16), 0x85ebca6b);
  x = Math.imul(x ^ (x >>> 13), 0xc2b2ae35);
  return (x ^ (x >>> 16)) & hashMask;
}
