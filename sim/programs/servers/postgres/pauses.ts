/** Decides whether a statement gives way to others, as on a real server when it loses its core. */
import { crc32 } from 'node:zlib';
import type { Random } from '../../../../core/ports.ts';
import { streamOf } from '../../../random/random.ts';
import type { Pause } from './processes/process.ts';

/** One statement in this many gets a pause. It has none if it ends before the drawn place. */
const ONE_IN = 4;
/** The first place follows the snapshot, and the second precedes the first row that is written. */
const places = [1, 2, 2, 2, 3, 3, 4, 6];
/** Long enough for a statement that was sent at the same time. */
const MS_MAX = 3;

/**
 * Each statement has a random stream of its own. So it keeps its pauses if shrinking or an experiment removes
 * or moves other statements.
 */
export class Pauses {
  readonly #seed: number;
  readonly #streams = new Map<number, Random>();

  constructor(seed: number) {
    this.#seed = seed;
  }

  /** @param statement the first of its messages */
  draw(statement: Uint8Array): Pause | null {
    const key = crc32(statement);
    const random = this.#streams.get(key) ?? streamOf(this.#seed, String(key));
    this.#streams.set(key, random);
    if (random.below(ONE_IN) !== 0) return null;
    return { places: 'all', nth: places[random.below(places.length)]!, ms: 1 + random.below(MS_MAX) };
  }
}
