/**
 * Decides whether a worker without a heartbeat is stuck. On a busy machine its thread waits for a processor,
 * and so do other processes that it waits for. So only processor time counts, and time in which the thread
 * slept: a file may wait for something that never comes.
 */
import type { Worker } from 'node:worker_threads';
import { msOf, processMs } from '../run/thread-time.ts';
import { heartbeats } from './worker-messages.ts';

/**
 * Making files and pages of a run always ends, but takes longer for a long run: the limit is multiplied by
 * this.
 */
const reportFactor = 30;
/** Sleep counts as a part of its length, because files and other threads are slower on a busy machine. */
const sleepPart = 1 / 4;
/** How often a worker is looked at within its time limit. */
const looksPerLimit = 20;

/** The time that a thread has spent since it was looked at last, in milliseconds. */
interface Spent {
  readonly workedMs: number;
  readonly sleptMs: number;
}

/** Adds up what a worker did since its last heartbeat. */
export class Watchdog {
  readonly #life: Int32Array;
  readonly #limitMs: number;
  /** Call `add` in this interval. */
  readonly everyMs: number;
  #beats = -1;
  #countedMs = 0;

  constructor(life: Int32Array, limitMs: number) {
    this.#life = life;
    this.#limitMs = limitMs;
    this.everyMs = Math.max(1, Math.floor(limitMs / looksPerLimit));
  }

  /** @returns whether the limit is reached */
  add({ workedMs, sleptMs }: Spent): boolean {
    if (Atomics.load(this.#life, heartbeats.ownWork) === 1) return false;
    const beats = Atomics.load(this.#life, heartbeats.beats);
    // More means that the machine slept, or that the whole process was stopped.
    const slept = Math.min(sleptMs, this.everyMs) * sleepPart;
    this.#countedMs = beats === this.#beats ? this.#countedMs + workedMs + slept : 0;
    this.#beats = beats;
    const isReporting = Atomics.load(this.#life, heartbeats.reporting) === 1;
    const limitMs = isReporting ? this.#limitMs * reportFactor : this.#limitMs;
    return this.#countedMs >= limitMs;
  }
}

/** Measures what the thread of a worker does. */
export class WorkerTime {
  readonly #worker: Worker;
  /** The processor time of the thread, as it last reported it. Null: it has not answered yet. */
  #reportedMs: number | null = null;
  /** The processor time up to which `sinceLast` has counted. */
  #countedMs = 0;
  #isAsking = false;
  #processMs = processMs();
  #loop: ReturnType<Worker['performance']['eventLoopUtilization']>;

  constructor(worker: Worker) {
    this.#worker = worker;
    this.#loop = worker.performance.eventLoopUtilization();
  }

  /** @param busyWorkers the number of workers that share the time of the process */
  sinceLast(busyWorkers: number): Spent {
    const shareMs = (processMs() - this.#processMs) / busyWorkers;
    this.#processMs = processMs();
    // A thread answers also in a loop without end, but not during a native call. Then its time is estimated.
    const workedMs = this.#isAsking ? shareMs : Math.max(0, (this.#reportedMs ?? 0) - this.#countedMs);
    this.#countedMs += workedMs;
    if (!this.#isAsking) void this.#ask();
    const before = this.#loop;
    this.#loop = this.#worker.performance.eventLoopUtilization();
    return { workedMs, sleptMs: this.#loop.idle - before.idle };
  }

  async #ask(): Promise<void> {
    this.#isAsking = true;
    try {
      const nowMs = msOf(await this.#worker.cpuUsage());
      // The thread has worked for other requests before.
      if (this.#reportedMs === null) this.#countedMs = nowMs;
      this.#reportedMs = nowMs;
    } catch {
      // The thread has not started yet, or has ended.
    }
    this.#isAsking = false;
  }
}
