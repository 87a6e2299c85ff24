/**
 * The event loop of one program, with the phases of Node: timers that are due, then all I/O that is ready,
 * then immediates. Whatever becomes ready meanwhile waits for the next round. Within a round, the seed
 * decides which socket, file or other source comes first. Callbacks of one source keep their order, and so do
 * timers and immediates. Many programs rely on an order that is not guaranteed.
 *
 * Callbacks take time, because otherwise hardly two would ever be ready at once: mostly some microseconds,
 * sometimes milliseconds, as for a garbage collection or a large document.
 */
import type { Random } from '../../../core/ports.ts';
import { Alarms } from '../../streams/alarms.ts';
import type { Alarm } from '../../streams/connection.ts';

const COST_US = [10, 100] as const;
/** One of this many callbacks … */
const LONG_EVERY = 64;
/** … blocks the loop for this long. */
const LONG_COST_US = [1_000, 8_000] as const;
/** One of this many callbacks finds the loop busy. */
const BUSY_EVERY = 8;

/** A callback with its source. Callbacks of one source keep their order. */
interface Ready {
  readonly source: object;
  readonly callbacks: (() => void)[];
}
type Run = (callback: () => void) => void;

/** The phases of the loop. If nothing is ready, it sleeps in `poll`. */
type Phase = 'timers' | 'poll' | 'immediates';
const PHASES = 3;

export class EventLoop {
  readonly #random: Random;
  readonly #timers = new Alarms();
  /** Callbacks for the next round. */
  #ready: Ready[] = [];
  /** Callbacks of this round. */
  #polled: Ready[] = [];
  #immediates: (() => void)[] = [];
  #phase: Phase = 'timers';
  #busyUntilUs = 0;

  constructor(random: Random) {
    this.#random = random;
  }

  /** The program's first module took time as well. */
  begin(nowUs: number): void {
    if (this.#random.below(2) === 0) this.hold(nowUs + this.#random.between(...LONG_COST_US));
  }

  timer(atUs: number, callback: () => void): Alarm {
    return this.#timers.set(atUs, callback);
  }

  immediate(callback: () => void): Alarm {
    let wanted = true;
    this.#immediates.push(() => wanted && callback());
    return { cancel: () => void (wanted = false) };
  }

  /** Schedules a callback for a socket, a file or a name lookup. It runs when the loop reaches it. */
  io(source: object, callback: () => void, nowUs: number): void {
    const isIts = (one: Ready): boolean => one.source === source;
    const known = this.#polled.find(isIts) ?? this.#ready.find(isIts);
    if (known !== undefined) {
      known.callbacks.push(callback);
      return;
    }
    if (this.#sleepsAt(nowUs)) {
      this.#phase = 'poll';
      if (this.#random.below(BUSY_EVERY) === 0) {
        this.hold(nowUs + this.#cost());
        // Timers may be due before the loop polls again.
        if (this.#random.below(2) === 0) this.#phase = 'timers';
      }
    }
    this.#ready.push({ source, callbacks: [callback] });
  }

  /** Runs the next callbacks, unless the loop is busy. Time passes before the ones after them. */
  turn(nowUs: number, run: Run): void {
    if (nowUs < this.#busyUntilUs) return;
    for (let phases = 0; phases <= PHASES; phases += 1) {
      if (!this.#goOn(nowUs, run)) continue;
      this.hold(nowUs + this.#cost());
      return;
    }
  }

  /** The current callback takes until then. */
  hold(untilUs: number): void {
    this.#busyUntilUs = Math.max(this.#busyUntilUs, untilUs);
  }

  /** When the loop wants to continue; Infinity: when there is input. */
  get nextAtUs(): number {
    return Math.max(this.#busyUntilUs, this.hasWork ? 0 : this.#timers.nextAtUs);
  }

  /** @returns whether there was something to do in this phase */
  #goOn(nowUs: number, run: Run): boolean {
    switch (this.#phase) {
      case 'timers': {
        this.#phase = 'poll';
        const areDue = this.#timers.nextAtUs <= nowUs;
        // One by one, because a timer may cancel the next.
        for (let due = this.#timers.takeDue(nowUs); due !== null; due = this.#timers.takeDue(nowUs)) run(due);
        return areDue;
      }
      case 'poll': {
        if (this.#polled.length === 0) [this.#polled, this.#ready] = [this.#ready, []];
        const { length } = this.#polled;
        const next =
          length === 0 ? [] : this.#polled.splice(length === 1 ? 0 : this.#random.below(length), 1);
        if (length <= 1) this.#phase = 'immediates';
        for (const { callbacks } of next) callbacks.forEach(run);
        return length > 0;
      }
      case 'immediates': {
        this.#phase = 'timers';
        const now = this.#immediates.splice(0);
        now.forEach(run);
        return now.length > 0;
      }
    }
  }

  /** Whether callbacks are ready, other than timers. */
  get hasWork(): boolean {
    return this.#ready.length > 0 || this.#polled.length > 0 || this.#immediates.length > 0;
  }

  #sleepsAt(nowUs: number): boolean {
    return this.#busyUntilUs <= nowUs && !this.hasWork && this.#timers.nextAtUs > nowUs;
  }

  #cost(): number {
    const [min, max] = this.#random.below(LONG_EVERY) === 0 ? LONG_COST_US : COST_US;
    return this.#random.between(min, max);
  }
}
