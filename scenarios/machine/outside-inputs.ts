/**
 * Gives a user's function a simulated clock and `Math.random()`, and notes which of them it reads. Reading
 * one is no mistake yet, because a line of a log may have the time. So each can be set to two extremes, to
 * see whether the function then does something else.
 */
import { noticingSecureRandom, wrapSecureRandom } from './secure-random.ts';
import { withSwapped, type Swap } from './swaps.ts';
import { clockSwaps } from './simulated-dates.ts';

export type Extreme = 'low' | 'high';

export interface Conditions {
  /** What the clock shows, unless it is varied. */
  readonly timeMs: number;
  readonly varied?: { readonly source: string; readonly to: Extreme } | undefined;
}

export interface Observed<T> {
  readonly value: T;
  /** What the work has read, such as `Date.now()`, and the stack of the first read. */
  readonly stacks: ReadonlyMap<string, Error>;
  /** The first of them that is not simulated, and so differs each time: `randomUUID()`. */
  readonly secureRandom: string | undefined;
}

/** A time in 2262, with another weekday and hour than 1970 began with. */
const LATE_MS = 9_223_372_036_854;

export class OutsideInputs {
  readonly #swaps: readonly Swap[];
  #conditions: Conditions = { timeMs: 0 };
  #stacks = new Map<string, Error>();
  /** Values move a little with each read, or a loop that waits for another one would never end. */
  #reads = 0;

  /** @param realm the globals that the user's code sees. Jest gives each test file its own */
  constructor(realm: typeof globalThis) {
    wrapSecureRandom();
    this.#swaps = [
      ...clockSwaps(realm, (source) => this.#time(source)),
      [realm.Math, 'random', () => this.#random()],
      [realm.performance, 'now', () => this.#time('performance.now()')],
    ];
  }

  observe<T>(conditions: Conditions, work: () => T): Observed<T> {
    this.#conditions = conditions;
    this.#stacks = new Map();
    this.#reads = 0;
    let secureRandom: string | undefined;
    const onRandom = (source: string): void => {
      secureRandom ??= source;
      this.#read(source);
    };
    const value = noticingSecureRandom(onRandom, () => withSwapped(this.#swaps, work));
    return { value, stacks: this.#stacks, secureRandom };
  }

  /** @returns the extreme to which this source is set, if any */
  #read(source: string): Extreme | undefined {
    const { varied } = this.#conditions;
    if (!this.#stacks.has(source)) this.#stacks.set(source, new Error());
    this.#reads += 1;
    return varied?.source === source ? varied.to : undefined;
  }

  #time(source: string): number {
    const to = this.#read(source);
    return (to === undefined ? this.#conditions.timeMs : { low: 0, high: LATE_MS }[to]) + this.#reads;
  }

  #random(): number {
    const to = this.#read('Math.random()');
    if (to !== undefined && this.#reads === 1) return { low: 0.000_001, high: 0.999_999 }[to];
    // Multiples of the golden ratio spread evenly.
    return (this.#reads * 0.618_033_988_749 + { usual: 0, low: 0.3, high: 0.7 }[to ?? 'usual']) % 1;
  }
}
