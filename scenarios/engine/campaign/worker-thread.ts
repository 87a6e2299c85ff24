/**
 * A worker thread as the main thread uses it: one request at a time. A synchronous event that never ends can
 * be stopped only from outside, so a worker that shows no sign of life for too long is terminated.
 */
import { Worker } from 'node:worker_threads';
import { ownFile } from '../input/own-files.ts';
import { freeLocksOf } from '../../../sim/platform/once.ts';
import { joinThreads } from '../../../sim/platform/shared-map.ts';
import { WholeLines } from '../run/console-lines.ts';
import { printAsText } from '../run/print-as-text.ts';
import { goLoopIn, whereBusy } from '../run/where-busy.ts';
import { masked } from '../secrets/mask.ts';
import { masking } from './masking.ts';
import { Watchdog, WorkerTime } from './watchdog.ts';
import {
  heartbeats,
  type Part,
  type Printed,
  type Reply,
  type Request,
  type ThreadState,
} from './worker-messages.ts';

/** Workers with a request under way. */
let busyWorkers = 0;

export interface LostAt {
  readonly seq: number;
  readonly atUs: number;
  readonly host: number;
}

/** A worker showed no sign of life and was terminated, or its thread died. */
export class WorkerLost extends Error {
  readonly reason: 'silent' | 'died';
  /** Virtual time at its last sign of life. */
  readonly virtualMs: number;
  /** The event that it was handling; null unless the request had `locate`. */
  readonly event: LostAt | null;
  /** The stack frames that it was stuck in, innermost first; empty where unknown. */
  readonly frames: readonly string[];
  constructor(
    reason: 'silent' | 'died',
    message: string,
    virtualMs: number,
    event: LostAt | null = null,
    frames: readonly string[] = [],
  ) {
    super(message);
    this.event = event;
    this.frames = frames;
    this.name = 'WorkerLost';
    this.reason = reason;
    this.virtualMs = virtualMs;
  }
}

export interface RunWorker {
  /**
   * @param watchdogMs processor time without a sign of life after which the worker is terminated
   * @throws WorkerLost; the worker cannot be used again
   */
  ask(request: Request, watchdogMs: number, onPart?: (part: Part) => void): Promise<Reply>;
  /** Terminates the worker; a request under way is rejected with WorkerLost. */
  stop(): Promise<void>;
  /**
   * Gives an idle worker back. The next `acquireWorker` in this turn of the event loop reuses it, with all
   * that it has loaded; else it is stopped.
   */
  release(): void;
}

/** Gives a worker. Campaigns take this function as an argument; tests pass one without threads. */
export type AcquireWorker = () => RunWorker;

/** Workers that were released in this turn of the event loop. */
const released = new Set<WorkerThread>();

/** The next worker will be a new one. */
export function stopReleasedWorkers(): void {
  for (const worker of released) void worker.stop();
}

export const acquireWorker: AcquireWorker = () => {
  const [worker = new WorkerThread()] = released;
  released.delete(worker);
  return masking(worker);
};

/**
 * Size of the young generation in a worker's heap: three semi-spaces of 32 MB, twice the default of Node. A
 * world creates many short-lived objects (queue entries, messages, observations). With the default, copying
 * the live ones took an eighth of the time.
 */
const youngGenerationMb = 96;

/** Wall time that a thread has to finish what a process left to the runtime, before it is replaced. */
const restMs = 250;

class WorkerThread implements RunWorker {
  readonly #life = new Int32Array(new SharedArrayBuffer(4 * heartbeats.slots));
  #settle: { resolve(reply: Reply): void; reject(error: Error): void } | null = null;
  #onPart: ((part: Part) => void) | undefined;
  /** Why its thread ended, if that was between two requests. */
  #death: string | null = null;
  /** The worker's thread may still run what a process left to the runtime. */
  #isBusy = false;
  #onRest: (() => void) | undefined;
  #thread = this.#begin();

  #begin(): Worker {
    joinThreads();
    // Our own modules load first. That time must not count against the user's file.
    Atomics.store(this.#life, heartbeats.ownWork, 1);
    const worker = new Worker(ownFile('scenarios/worker/main'), {
      workerData: { life: this.#life.buffer },
      // Reports go to standard output, so the output of processes under test must not.
      stdout: true,
      stderr: true,
      resourceLimits: { maxYoungGenerationSizeMb: youngGenerationMb },
    });
    const lines = new WholeLines((text) => printAsText(text, 'stderr'));
    for (const output of [worker.stdout, worker.stderr])
      output.setEncoding('utf8').on('data', (piece: string) => lines.add(piece));
    worker.on('exit', () => lines.end());
    worker.on('message', (message: Reply | Part | ThreadState | Printed) => {
      if (message.type === 'printed') lines.add(message.text);
      else if (isPart(message)) this.#onPart?.(message);
      else if (message.type === 'busy') this.#isBusy = true;
      else if (message.type === 'rested') this.#rested();
      else this.#take()?.resolve(message);
    });
    const lost = (message: string): void => {
      if (worker === this.#thread) this.#lost('died', masked(message));
    };
    worker.on('error', (error: unknown) => lost(error instanceof Error ? error.message : String(error)));
    const { threadId } = worker;
    worker.on('exit', (code) => {
      freeLocksOf(threadId);
      lost(`its thread ended with code ${code}`);
    });
    return worker;
  }

  #rested(): void {
    this.#isBusy = false;
    this.#onRest?.();
  }

  /** Waits until the thread is idle, and replaces it if it does not become idle. */
  async #rest(): Promise<void> {
    await new Promise<void>((resolve) => {
      const limit = setTimeout(resolve, restMs);
      this.#onRest = () => {
        clearTimeout(limit);
        resolve();
      };
    });
    this.#onRest = undefined;
    if (!this.#isBusy) return;
    const spent = this.#thread;
    this.#thread = this.#begin();
    this.#isBusy = false;
    this.#death = null;
    void spent.terminate();
  }

  ask(request: Request, watchdogMs: number, onPart?: (part: Part) => void): Promise<Reply> {
    if (this.#settle !== null) throw new Error('a worker takes one request at a time');
    return new Promise<Reply>((resolve, reject) => {
      this.#onPart = onPart;
      const watch = this.#watch(watchdogMs);
      busyWorkers += 1;
      const leave = (): void => {
        clearInterval(watch);
        busyWorkers -= 1;
      };
      this.#settle = {
        resolve: (reply) => {
          leave();
          resolve(reply);
        },
        reject: (error) => {
          leave();
          reject(error);
        },
      };
      const post = (): void => {
        if (this.#death === null) this.#thread.postMessage(request);
        else this.#lost('died', this.#death);
      };
      if (this.#isBusy) void this.#rest().then(post);
      else post();
    });
  }

  async stop(): Promise<void> {
    released.delete(this);
    await this.#thread.terminate();
  }

  release(): void {
    released.add(this);
    // A thread that is not reused would keep the process from ending.
    setImmediate(() => {
      if (released.delete(this)) void this.stop();
    });
  }

  #watch(watchdogMs: number): NodeJS.Timeout {
    const watchdog = new Watchdog(this.#life, watchdogMs);
    let thread = this.#thread;
    let time = new WorkerTime(thread);
    const watch = setInterval(() => {
      if (thread !== this.#thread) {
        thread = this.#thread;
        time = new WorkerTime(thread);
      }
      if (!watchdog.add(time.sinceLast(busyWorkers))) return;
      clearInterval(watch);
      void this.#giveUp();
    }, watchdog.everyMs);
    return watch;
  }

  async #giveUp(): Promise<void> {
    const asked = this.#settle;
    const frames = await whereBusy(this.#thread);
    // The worker answered meanwhile.
    if (this.#settle !== asked) return;
    const problem = goLoopIn(frames);
    if (problem !== null) this.#take()?.resolve({ type: 'refused', problem });
    this.#lost('silent', 'it showed no sign of life', frames);
    void this.#thread.terminate();
  }

  #take(): { resolve(reply: Reply): void; reject(error: Error): void } | null {
    const settle = this.#settle;
    this.#settle = null;
    return settle;
  }

  #lost(reason: 'silent' | 'died', message: string, frames: readonly string[] = []): void {
    this.#death ??= message;
    const virtualMs = Atomics.load(this.#life, heartbeats.virtualMs);
    const seq = Atomics.load(this.#life, heartbeats.event);
    const atUs = virtualMs * 1000 + Atomics.load(this.#life, heartbeats.microseconds);
    const event = seq === 0 ? null : { seq, atUs, host: Atomics.load(this.#life, heartbeats.host) };
    this.#take()?.reject(new WorkerLost(reason, message, virtualMs, event, frames));
  }
}

function isPart(message: Reply | Part | ThreadState): message is Part {
  return [
    'traced',
    'status',
    'found',
    'smaller',
    'trying',
    'known',
    'seed-begins',
    'second-run-begins',
  ].includes(message.type);
}
