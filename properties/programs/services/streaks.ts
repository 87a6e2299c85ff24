/** Decides when calls that fail again and again will never work. */
import type { Handlers } from '../../property.ts';
import type { EndedCall } from './calls.ts';
import { collectSilences, type Silence } from './silences.ts';

/** A connection that a fault broke may fail once, and a pool has several. */
const TRIES_LEAST = 8;
/** A plan tries each function this many times. */
export const TRIES_MAX = 40;
/** The dependencies of a program have this long to come up after the faults. */
export const GIVES_UP_US = 30_000_000;

/** Broken calls of one function by one client, without another result in between. */
export class Streaks {
  readonly #withinUs: number;
  readonly #streaks = new Map<string, EndedCall[]>();
  /** Each silent connection may use up a whole time limit. */
  readonly #silences: Silence[] = [];

  constructor(withinUs: number) {
    this.#withinUs = withinUs;
  }

  readonly on: Handlers = collectSilences(this.#silences);

  get silences(): readonly Silence[] {
    return this.#silences;
  }

  /** Takes each call that began after the healing. @returns its streak, once that is long enough */
  add(call: EndedCall): readonly EndedCall[] | null {
    const key = `${call.client} ${call.name}`;
    const streak = call.result === 'broken' ? [...(this.#streaks.get(key) ?? []), call] : [];
    const isHopeless =
      streak.length >= Math.min(TRIES_MAX, TRIES_LEAST + this.#silences.length) &&
      call.fromUs - streak[0]!.fromUs >= this.#withinUs;
    this.#streaks.set(key, isHopeless ? [] : streak);
    return isHopeless ? streak : null;
  }
}
