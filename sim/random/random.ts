/**
 * Random numbers. Every purpose has its own stream, derived from the run's seed and an ASCII name such as
 * `0/network/2>4` (group first; hosts are numbered servers first, then clients). So another draw in one part
 * of a run never changes the draws of other parts.
 *
 * The generator is seedrandom's xor128 (Marsaglia, Xorshift RNGs, 2003), which is linear over GF(2). With
 * the library's own seeding, the draws of two names that differ in one letter would always differ by a
 * constant, and the spelling of a name could decide a split vote. So the state comes from a non-linear mixer
 * of seed and name (multiplications modulo 2^32 between rotations, finished as in MurmurHash3).
 */
import xor128 from 'seedrandom/lib/xor128.js';
import type { Random } from '../../core/ports.ts';

/** The state of a stream: four 32-bit words, as JSON. */
export interface StreamState {
  readonly x: number;
  readonly y: number;
  readonly z: number;
  readonly w: number;
}

export class Stream implements Random {
  private generator!: ReturnType<typeof xor128>;
  /** The generator's `int32`. Every message takes six draws, so it is not looked up each time. */
  private next!: () => number;

  /** @param state not all words zero. Use `streamOf` for a stream by name, and `save` to keep a state */
  constructor(state: StreamState) {
    this.restart(state);
  }

  /** A signed 32-bit integer. */
  int32(): number {
    return this.next();
  }

  /** An unsigned 32-bit integer. */
  u32(): number {
    return this.int32() >>> 0;
  }

  /** An integer in [0, bound); bound from 1 to 2^31. One draw. */
  below(bound: number): number {
    // The product may exceed 2^53 and be rounded, but never up to bound·2^32, because it differs from that by
    // at least `bound`.
    return Math.floor(((this.int32() >>> 0) * bound) / 4294967296);
  }

  /** An integer in [min, max], both included. One draw. */
  between(min: number, max: number): number {
    return min + this.below(max - min + 1);
  }

  /** The current state. `new Stream(stream.save())` continues from here. */
  save(): StreamState {
    return this.generator.state();
  }

  /** Continues from another state. */
  restart(state: StreamState): void {
    this.generator = xor128('', { state });
    this.next = this.generator.int32;
  }
}

/** MurmurHash3's finaliser: every bit of the input affects every bit of the output. */
function finish(word: number): number {
  let h = word ^ (word >>> 16);
  h = Math.imul(h, 0x85ebca6b);
  h ^= h >>> 13;
  h = Math.imul(h, 0xc2b2ae35);
  return h ^ (h >>> 16);
}

/** The initial state of a named stream. */
export function stateOf(seed: number, name: string): StreamState {
  const low = (seed % 4294967296) | 0;
  const high = Math.floor(seed / 4294967296) | 0;
  let x = finish(low ^ 0x9e3779b9);
  let y = finish(high ^ 0x7f4a7c15 ^ x);
  let z = finish(x ^ Math.imul(y, 0x2545f491));
  let w = finish(y ^ Math.imul(z, 0x5851f42d));
  for (let i = 0; i < name.length; i += 1) {
    const c = name.charCodeAt(i) + 1;
    // Each word mixes in the letter multiplied by itself and by its neighbour, so that the states of two
    // names never differ by a constant.
    x = Math.imul(x ^ c, 0x2c1b3c6d);
    x = ((x << 13) | (x >>> 19)) + y;
    y = Math.imul(y ^ x, 0x297a2d39);
    y = ((y << 17) | (y >>> 15)) + z;
    z = Math.imul(z ^ y, 0x85ebca6b);
    z = ((z << 11) | (z >>> 21)) + w;
    w = Math.imul(w ^ z, 0xc2b2ae35);
    w = ((w << 15) | (w >>> 17)) + x;
  }
  x = finish(x ^ name.length);
  y = finish(y ^ x);
  z = finish(z ^ y);
  w = finish(w ^ z);
  // xor128 never leaves the all-zero state, so at least one bit must be set.
  return { x: x | 0, y: y | 0, z: z | 0, w: w | 1 | 0 };
}

/**
 * The stream for a purpose.
 * @param seed an integer from 0 to 2^53 − 1
 * @param name ASCII. Equal (seed, name) give equal streams, in any order of creation
 */
export function streamOf(seed: number, name: string): Stream {
  return new Stream(stateOf(seed, name));
}

/** The streams of one run, by name. `reseed` changes all of them at once, including those already in use. */
export class Streams {
  readonly #seed: number;
  readonly #delaySeed: number;
  readonly #open: { readonly seed: number; readonly name: string; readonly stream: Stream }[] = [];
  #salt: number | null = null;

  /** Both seeds are integers from 0 to 2^53 − 1. */
  constructor(seed: number, delaySeed = seed) {
    this.#seed = seed;
    this.#delaySeed = delaySeed;
  }

  /** The stream for a purpose, at its beginning: as from `streamOf`, or another one after `reseed`. */
  of(name: string): Stream {
    return this.#openStream(this.#seed, name);
  }

  /** As `of`, for a stream that decides timing. It comes from the seed of delays. */
  ofDelays(name: string): Stream {
    return this.#openStream(this.#delaySeed, name);
  }

  /**
   * From now on, the numbers of every stream also depend on the salt. Numbers that were already drawn stay
   * the same.
   * @param salt an integer of at least 0
   */
  reseed(salt: number): void {
    this.#salt = salt;
    for (const { seed, name, stream } of this.#open) stream.restart(this.#stateOf(seed, name));
  }

  #openStream(seed: number, name: string): Stream {
    const stream = new Stream(this.#stateOf(seed, name));
    this.#open.push({ seed, name, stream });
    return stream;
  }

  #stateOf(seed: number, name: string): StreamState {
    return stateOf(seed, this.#salt === null ? name : `${name}/salt/${this.#salt}`);
  }
}
