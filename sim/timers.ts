/**
 * The timers of one host: deadlines on its local clock, one per key.
 *
 * A replica moves its deadline with every message. So the queue has at most one live entry per key, no later
 * than the deadline, and a later deadline does not move it. If the entry comes up too early, it is scheduled
 * again. Entries that an earlier deadline has replaced carry an old generation, and are skipped.
 */
import type { HostClock } from './clocks.ts';
import { TIMER } from './events.ts';
import type { Scheduler } from './scheduler.ts';

/** Keys are integers from 0 to 63. */
export const TIMER_KEYS = 64;
const NONE = -1;

interface Timer {
  readonly key: number;
  /** Local time, or NONE. */
  deadline: number;
  /** Virtual time of the live queue entry, or NONE. */
  looksAt: number;
  generation: number;
}

export class HostTimers {
  private readonly host: number;
  private readonly clock: HostClock;
  private readonly scheduler: Scheduler;
  /**
   * By key, up to the highest that was ever set. A host uses a handful: servers low ones, clients the highest
   * as well.
   */
  private readonly timers: (Timer | null)[] = [];

  constructor(host: number, clock: HostClock, scheduler: Scheduler) {
    this.host = host;
    this.clock = clock;
    this.scheduler = scheduler;
  }

  /**
   * Sets or moves a deadline.
   * @throws RangeError for a key outside 0 … 63, or a time that is not a number below 2^53
   */
  set(key: number, localUs: number, nowUs: number): void {
    const timer = this.timers[key] ?? this.timerFor(key);
    if (!(localUs < Number.MAX_SAFE_INTEGER)) {
      throw new RangeError(`timer ${key} cannot be set to ${localUs}: give a local time in microseconds`);
    }
    timer.deadline = localUs > 0 ? Math.ceil(localUs) : 0;
    this.aimTimer(timer, nowUs);
  }

  cancel(key: number): void {
    const timer = this.timers[key];
    if (timer != null) timer.deadline = NONE;
  }

  /** Forgets all deadlines, because the process is gone. */
  clear(): void {
    for (const timer of this.timers) if (timer !== null) timer.deadline = NONE;
  }

  /** The current deadlines by key. */
  armed(): { readonly key: number; readonly atUs: number }[] {
    const armed: { key: number; atUs: number }[] = [];
    for (const timer of this.timers) {
      if (timer !== null && timer.deadline !== NONE) armed.push({ key: timer.key, atUs: timer.deadline });
    }
    return armed;
  }

  /** Ensures that the queue checks a deadline in time. */
  aim(key: number, nowUs: number): void {
    const timer = this.timers[key];
    if (timer != null) this.aimTimer(timer, nowUs);
  }

  /** The clock's rate has changed, so deadlines may be due earlier. */
  aimAll(nowUs: number): void {
    for (const timer of this.timers) if (timer !== null) this.aimTimer(timer, nowUs);
  }

  /**
   * A queue entry is due.
   * @returns whether the deadline of `key` has been reached; it stays set until `cancel`
   */
  isDue(key: number, generation: number, nowUs: number): boolean {
    const timer = this.timers[key];
    if (timer == null || generation !== timer.generation) return false;
    timer.looksAt = NONE;
    if (timer.deadline === NONE) return false;
    if (this.clock.monotonicAt(nowUs) >= timer.deadline) return true;
    this.aimTimer(timer, nowUs);
    return false;
  }

  private aimTimer(timer: Timer, nowUs: number): void {
    const { deadline, looksAt } = timer;
    if (deadline === NONE) return;
    // Usually the queue looks before the clock has reached the deadline. Then there is no need to compute
    // when it will.
    if (looksAt !== NONE && this.clock.monotonicAt(looksAt) < deadline) return;
    const due = this.clock.worldTimeOf(deadline);
    const at = due > nowUs ? due : nowUs;
    if (looksAt !== NONE && looksAt <= at) return;
    timer.generation += 1;
    timer.looksAt = at;
    this.scheduler.schedule(at, TIMER, this.host, timer.key, timer.generation, null);
  }

  /** The timer of a key that is armed for the first time. */
  private timerFor(key: number): Timer {
    if (!(key >= 0 && key < TIMER_KEYS) || !Number.isInteger(key)) {
      throw new RangeError(`timer key ${key} is not an integer from 0 to ${TIMER_KEYS - 1}`);
    }
    while (this.timers.length <= key) this.timers.push(null);
    // Avoid −0.
    const timer: Timer = { key: key + 0, deadline: NONE, looksAt: NONE, generation: 0 };
    this.timers[key] = timer;
    return timer;
  }
}
