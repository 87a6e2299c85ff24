/** A thread of a simulated process, as the other threads see it. Each is a program of the machine. */
import type { ChildGuest, Guest } from '../../program/guest.ts';
import { currentRequest, isTraced, workOn } from '../../trace/tracing.ts';
import { timingOf } from '../../program/timing.ts';

/** The time until a thread notices what another one has sent. */
const SIGNAL_US = [5, 100] as const;
/** For one of this many signals, the operating system first runs something else. */
const SLOW_EVERY = 32;
const SLOW_US = [500, 4_000] as const;

/** A thread that waits at a place of shared memory. */
export interface Waiter {
  readonly thread: Thread;
  readonly buffer: SharedArrayBuffer;
  /** In bytes. */
  readonly offset: number;
  readonly untilUs: number;
  wake(by: Thread): void;
}

/** An open `BroadcastChannel`. */
export interface Subscriber {
  readonly name: string;
  post(from: Thread, value: unknown): void;
}

/** The state that the threads of one process share. */
export class Threads {
  /** The threads that have not ended, oldest first. */
  readonly all = new Set<Thread>();
  /** In the order in which they began to wait. */
  readonly waiters = new Set<Waiter>();
  readonly subscribers = new Set<Subscriber>();
  lastId = 0;
}

export class Thread {
  readonly guest: ChildGuest;
  readonly process: Threads;
  /** 0 for the main thread. */
  readonly id: number;
  /** The thread runs nothing before this time. */
  readonly startsAtUs: number;
  hasEnded = false;
  /** Set while it is inside `Atomics.wait`: the time at which it could go on. */
  blockedUntilUs: number | null = null;
  environmentData = new Map<unknown, unknown>();
  parentPort: object | null = null;
  workerData: unknown = null;
  resourceLimits: object = {};
  /** The time at which its last signal reaches each other thread. Signals keep their order. */
  #arrivals = new WeakMap<Thread, number>();
  /**
   * The thread's clock may be ahead when it is terminated. What it has sent after this time does not count.
   */
  #terminatedAtUs = Infinity;

  constructor(guest: ChildGuest, process: Threads, id: number, startsAtUs: number) {
    this.guest = guest;
    this.process = process;
    this.id = id;
    this.startsAtUs = startsAtUs;
    process.all.add(this);
    known.set(guest, this);
    guest.life.atEnd(() => {
      this.hasEnded = true;
      process.all.delete(this);
      for (const waiter of process.waiters) if (waiter.thread === this) process.waiters.delete(waiter);
    });
  }

  /**
   * Schedules a callback in the loop of a thread. It does not come before the time on this thread's clock.
   */
  signal(to: Thread, callback: () => void): void {
    if (to.hasEnded) return;
    const { guest } = to;
    if (to === this) return guest.io(this, callback);
    const random = timingOf(guest.ports);
    const [min, max] = random.below(SLOW_EVERY) === 0 ? SLOW_US : SIGNAL_US;
    const atUs = Math.max(this.nowUs + random.between(min, max), this.#arrivals.get(to) ?? 0);
    this.#arrivals.set(to, atUs);
    guest.timer(atUs - guest.clockUs, () => guest.io(this, callback));
  }

  get nowUs(): number {
    return Math.min(this.guest.clockUs, this.#terminatedAtUs);
  }
  livedAt(us: number): boolean {
    return us <= this.#terminatedAtUs;
  }

  /**
   * Ends it at once. Its listeners of `exit` do not run.
   * @returns whether it was still running on the clock of `by`
   */
  terminate(by: Thread): boolean {
    if (this.#terminatedAtUs < Infinity || (this.hasEnded && this.nowUs <= by.nowUs)) return false;
    this.#terminatedAtUs = by.nowUs;
    // Signals that count arrive before the following ones.
    this.#arrivals = new WeakMap();
    this.#arrivals.set(by, by.nowUs + SLOW_US[1]);
    this.guest.life.end({ code: 1, failure: null, isClean: true });
    return true;
  }

  /**
   * In a recorded run, the returned function runs work as a part of the request that this thread works on
   * now.
   */
  follow(): (work: () => void) => void {
    const { guest } = this;
    if (!isTraced(guest)) return (work) => work();
    const request = currentRequest(guest);
    return (work) => workOn(guest, request, work);
  }
}

const known = new WeakMap<Guest, Thread>();

/** A main thread is made when its program first needs it. A program that is started again gets a new one. */
export function threadOf(guest: Guest): Thread {
  const thread = known.get(guest);
  if (thread !== undefined && (!thread.hasEnded || guest.hasEnded)) return thread;
  return new Thread(guest as ChildGuest, new Threads(), 0, 0);
}
