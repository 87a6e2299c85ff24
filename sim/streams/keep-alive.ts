/**
 * Probes a silent peer if a program wants that (SO_KEEPALIVE). Otherwise an end that only waits never notices
 * that its peer has lost power.
 */
import type { Alarm } from './connection.ts';

/** The number of probes and their interval, as Node sets them. */
const QUESTIONS_MAX = 10;
const QUESTION_US = 1_000_000;

export class KeepAlive {
  readonly #later: (us: number, callback: () => void) => Alarm;
  readonly #idleUs: number;
  readonly #ask: () => void;
  readonly #giveUp: () => void;
  #alarm: Alarm;
  #hasReceived = false;
  #asked = 0;

  constructor(
    later: (us: number, callback: () => void) => Alarm,
    idleUs: number,
    ask: () => void,
    giveUp: () => void,
  ) {
    this.#later = later;
    this.#idleUs = idleUs;
    this.#ask = ask;
    this.#giveUp = giveUp;
    this.#alarm = this.#later(idleUs, () => this.#look());
  }

  heard(): void {
    this.#hasReceived = true;
    this.#asked = 0;
  }

  stop(): void {
    this.#alarm.cancel();
  }

  #look(): void {
    if (this.#asked === QUESTIONS_MAX) return this.#giveUp();
    const wasIdle = !this.#hasReceived;
    this.#hasReceived = false;
    if (wasIdle) {
      this.#asked += 1;
      this.#ask();
    }
    this.#alarm = this.#later(wasIdle ? QUESTION_US : this.#idleUs, () => this.#look());
  }
}
