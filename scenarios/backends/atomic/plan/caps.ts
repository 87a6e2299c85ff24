/** The limits on the work of `atomicCalls()`, and the log of skipped work that the summary prints. */
import type { LeftOut } from '../../../../properties/backends/atomic/left-out.ts';
import type { Counters } from '../../../../reports/result/counts/counters.ts';

/** Each with what it counts. The option `effort` multiplies all of them. */
const CAPS = {
  trials: [25, 'trials for one set of requests'],
  partners: [7, 'variants of the competing request'],
  states: [3, 'starting states for a route'],
  savedStates: [64, 'saved states'],
  otherRoutes: [8, 'routes of other users'],
  foreignValues: [200, 'values of other users'],
  readers: [2, 'reads and competing writes for each write'],
  timers: [200, 'timers'],
  repeats: [120, 'repeats in the search for a limit'],
  variedFields: [2, 'fields varied in the search for a limit'],
  variedValues: [12, 'values for each varied field'],
  toLimit: [500, 'requests to reach a limit'],
  poolRequests: [100, 'requests to fill a pool'],
  callRequests: [200, 'requests for one call'],
  responseCharacters: [6_000, 'characters of a response'],
  worlds: [3, 'simulations for a seed'],
  freshRuns: [150, 'runs from a fresh start for a pair'],
  suspects: [12, 'suspected races to confirm for a pair'],
} as const;

export type Cap = keyof typeof CAPS;

export interface LeftOutEntry extends LeftOut {
  readonly cap?: Cap;
}

export class LeftOutLog {
  readonly #effort: number;
  readonly #entries = new Map<string, LeftOutEntry>();

  constructor(effort = 1) {
    this.#effort = effort;
  }

  get entries(): readonly LeftOutEntry[] {
    return [...this.#entries.values()];
  }

  add(...entries: readonly LeftOutEntry[]): void {
    for (const entry of entries) this.#entries.set(`${entry.subject}: ${entry.reason}`, entry);
  }

  /** @param cost of one item. Work that is several times as expensive gets as many times fewer items */
  most(cap: Cap, cost = 1): number {
    return Math.ceil((CAPS[cap][0] * this.#effort) / cost);
  }

  /** Keeps the first items of a list, and enters the rest. */
  take<T>(cap: Cap, subject: string, listed: readonly T[], cost = 1): readonly T[] {
    const kept = listed.slice(0, this.most(cap, cost));
    if (kept.length < listed.length) this.reached(cap, subject, `${kept.length} of ${listed.length}`);
    return kept;
  }

  /** @param amount how much was taken */
  reached(cap: Cap, subject: string, amount: number | string = this.most(cap)): void {
    this.add({ subject, reason: `it got only ${amount} ${CAPS[cap][1]}`, cap });
  }

  /** @param count 0 for what each seed lists again */
  counters(count: number): Counters {
    const section = (isGuess: boolean): Counters[string] =>
      Object.fromEntries(
        [...this.#entries].flatMap(([text, entry]) =>
          (entry.isGuess === true) === isGuess ? [[text, count]] : [],
        ),
      );
    const reached = (Object.keys(CAPS) as Cap[]).map((cap) => [
      `${this.most(cap)} ${CAPS[cap][1]}`,
      Number(this.entries.some((entry) => entry.cap === cap)),
    ]);
    const sections = {
      'atomic-left-out': section(false),
      'atomic-guessed': section(true),
      'atomic-caps': Object.fromEntries(reached),
    };
    return Object.fromEntries(
      Object.entries(sections).filter(([, counts]) => Object.keys(counts).length > 0),
    );
  }
}
