/** Runs tries in a thread that can be stopped, because a program may loop for ever. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { optimizeLater, tuneEngine } from '../../engine/campaign/engine.ts';
import { goLoopIn, whereBusy } from '../../engine/run/where-busy.ts';
import type { TryOrder, TryResult } from './contract.ts';

const LOOK_MS = 500;
/**
 * A thread that counts its events is searched for a loop of Go if one of them takes so much processor time.
 */
const EVENT_SECONDS = 10;

/** The processor time of this process, with all its threads. */
export function usedSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

export function unfinishedTry(cause: string): TryResult {
  const failure = { program: undefined, lines: [cause], isRefusal: true };
  return { programs: [], failure, responses: [], columns: [], rules: [] };
}

export class TryThread<Order = TryOrder, Result = TryResult> {
  readonly #entry: URL;
  readonly #failed: (cause: string) => Result;
  #worker: Worker | null = null;
  /** The thread may count its events here. It gets this as its `workerData`. */
  readonly #events = new Int32Array(new SharedArrayBuffer(4));

  /**
   * @param entry the file of the thread, which answers each order with a result
   * @param failed makes the result of a try that the thread has not finished
   */
  constructor(entry: URL, failed: (cause: string) => Result) {
    this.#entry = entry;
    this.#failed = failed;
  }

  /** @param limitSeconds of processor time */
  async run(order: Order, limitSeconds: number): Promise<Result> {
    const worker = (this.#worker ??= startWorker(this.#entry, this.#events));
    const until = usedSeconds() + limitSeconds;
    const late = new AbortController();
    const watchdog = setInterval(() => usedSeconds() > until && late.abort(), LOOK_MS);
    const loopWatch = this.#watchForGoLoop(worker, (words) => late.abort(words));
    try {
      worker.postMessage(order);
      const [result] = await once(worker, 'message', { signal: late.signal });
      return result as Result;
    } catch (error) {
      await this.stop();
      if (typeof late.signal.reason === 'string') return this.#failed(late.signal.reason);
      const cause = late.signal.aborted
        ? `The attempt was stopped after ${Math.round(limitSeconds)} s of CPU time.`
        : `Stormglass has failed in this attempt: ${String(error)}`;
      return this.#failed(cause);
    } finally {
      clearInterval(watchdog);
      clearInterval(loopWatch);
    }
  }

  #watchForGoLoop(worker: Worker, found: (words: string) => void): NodeJS.Timeout {
    let last = { events: 0, untilSeconds: Infinity };
    return setInterval(() => {
      const events = Atomics.load(this.#events, 0);
      if (events !== last.events) last = { events, untilSeconds: usedSeconds() + EVENT_SECONDS };
      if (usedSeconds() < last.untilSeconds) return;
      last.untilSeconds = Infinity;
      void whereBusy(worker).then((frames) => {
        const loop = goLoopIn(frames);
        if (loop !== null) found([loop.message, ...loop.next].join(' '));
      });
    }, LOOK_MS);
  }

  /** The next try gets a new thread, which reads all files again. */
  async stop(): Promise<void> {
    await this.#worker?.terminate();
    this.#worker = null;
  }
}

function startWorker(entry: URL, workerData: Int32Array): Worker {
  // Programs run only a few times, so little of their code is worth optimizing.
  tuneEngine();
  optimizeLater();
  return new Worker(entry, { workerData });
}
