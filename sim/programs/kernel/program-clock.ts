/**
 * The clock of one program. The world's events take no time, but a program may wait for its disk, or
 * busy-wait until time has passed.
 */
import type { Ports } from '../../../core/ports.ts';
import type { Hiccups } from '../../faults/hiccups.ts';

/**
 * Time does not pass during an event. If a program polls the clock in a loop, it advances after this many
 * reads.
 */
const READS_MAX = 20_000;
const BUSY_WAIT_US = 1_000;

export class ProgramClock {
  readonly #clock: Ports['clock'];
  readonly #hiccups: Hiccups;
  readonly #blocks: (untilUs: number) => void;
  #startedAtUs = 0;
  /** How often the program has read the clock in this callback. */
  #reads = 0;
  /** Whether its own code has looked at the clock in this callback. */
  #hasLooked = false;
  /** Until then, the program is blocked. */
  #waitsUntilUs = 0;

  /** @param blocks gets the time until which the program is blocked */
  constructor(clock: Ports['clock'], hiccups: Hiccups, blocks: (untilUs: number) => void) {
    this.#clock = clock;
    this.#hiccups = hiccups;
    this.#blocks = blocks;
  }
  begin(): void {
    this.#startedAtUs = this.#clock.monotonicUs();
  }
  beginCallback(): void {
    this.#reads = 0;
    this.#hasLooked = false;
  }
  /** @returns how long a hiccup has just taken */
  beforeLook(): number {
    const us = this.#hasLooked ? this.#hiccups.beforeLook(this.us) : 0;
    this.#hasLooked = true;
    return us;
  }

  /** Local monotonic time, for the machine itself. */
  get us(): number {
    return this.#clock.monotonicUs() + this.#aheadUs();
  }
  nowUs(): number {
    this.#countRead();
    return this.us;
  }
  uptimeUs(): number {
    return this.nowUs() - this.#startedAtUs;
  }
  /** The time of the event loop, which timers use. */
  loopMs(): number {
    return Math.floor((this.us - this.#startedAtUs) / 1000);
  }
  wallMs(): number {
    this.#countRead();
    return Math.floor((this.#clock.wallUs() + this.#aheadUs()) / 1000);
  }
  spend(us: number): void {
    this.#waitsUntilUs = this.us + us;
    this.#blocks(this.#waitsUntilUs);
  }

  #countRead(): void {
    this.#reads += 1;
    if (this.#reads > READS_MAX) this.spend(BUSY_WAIT_US);
  }
  #aheadUs(): number {
    return Math.max(0, Math.max(this.#waitsUntilUs, this.#hiccups.untilUs) - this.#clock.monotonicUs());
  }
}
