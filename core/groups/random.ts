/**
 * Random numbers for one group's member, derived from the host's: what one group draws does not change the
 * draws of another. Marsaglia's xorshift128 (J. Stat. Soft. 8(14), 2003), with four draws of the host as its
 * state.
 */
import type { Random } from '../ports.ts';

const wordBound = 0x8000_0000;

/** Takes four draws of `source` now, and none later. */
export class DerivedRandom implements Random {
  #x: number;
  #y: number;
  #z: number;
  #w: number;

  constructor(source: Random) {
    this.#x = source.below(wordBound);
    this.#y = source.below(wordBound);
    this.#z = source.below(wordBound);
    // The generator never leaves a state of zeros, so set a bit.
    this.#w = source.below(wordBound) | 1;
  }

  below(bound: number): number {
    // The product may exceed 2^53 and be rounded, but never up to bound·2^32: its distance from there is at
    // least `bound`.
    return Math.floor((this.#next() * bound) / 4294967296);
  }

  between(min: number, max: number): number {
    return min + this.below(max - min + 1);
  }

  #next(): number {
    const t = this.#x ^ (this.#x << 11);
    this.#x = this.#y;
    this.#y = this.#z;
    this.#z = this.#w;
    this.#w ^= (this.#w >>> 19) ^ t ^ (t >>> 8);
    return this.#w >>> 0;
  }
}
