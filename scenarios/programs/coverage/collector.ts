/**
 * Gets the counts out of the workers of a campaign. Taking them walks over all code of a thread, so it is not
 * done after each seed. A lost worker takes the counts of its last seeds with it, and these run again.
 */
import { deserialize } from 'node:v8';
import { loadingFactor, orLost } from '../../engine/campaign/replies.ts';
import type { Taken } from './count-code.ts';
import type { Request } from '../../engine/campaign/worker-messages.ts';
import { WorkerLost, type AcquireWorker, type RunWorker } from '../../engine/campaign/worker-thread.ts';
import { Counts } from './counts.ts';

type Run = Request & { readonly type: 'run' };

/** A worker runs seeds this many times longer than it took to hand over its counts. */
const RUNS_PER_TAKE = 30;
/** A shorter campaign takes the counts only once. */
const FIRST_TAKE_MS = 4_000;

/** A worker, and what is known about its counts. */
interface Counting {
  readonly worker: RunWorker;
  readonly add: (taken: Taken) => void;
  /** Seeds that have ended, and whose counts are still in the worker. */
  readonly waiting: Run[];
  takeAtMs: number;
}

export class Collector {
  readonly counts = new Counts();
  /** Seeds of programs that have ended, or in which a worker was lost. */
  readonly #ran = new Set<string>();
  readonly #acquire: AcquireWorker;
  readonly #scenarios: ReadonlySet<string>;
  readonly #patienceMs: number;
  readonly #firstTakeMs: number;
  readonly #released: Counting[] = [];
  readonly #again: Run[] = [];

  /** @param scenarios the names of those that count */
  constructor(
    acquire: AcquireWorker,
    scenarios: ReadonlySet<string>,
    watchdogMs: number,
    firstTakeMs = FIRST_TAKE_MS,
  ) {
    this.#firstTakeMs = firstTakeMs;
    this.#acquire = acquire;
    this.#scenarios = scenarios;
    this.#patienceMs = watchdogMs * loadingFactor;
  }

  get seedsRan(): number {
    return this.#ran.size;
  }

  acquire(): RunWorker {
    const one = this.#begin();
    const { worker } = one;
    const lose = (): void => void this.#again.push(...one.waiting.splice(0));
    return {
      ask: async (request, watchdogMs, onPart) => {
        const isCounted = request.type === 'run' && this.#scenarios.has(request.ref.name);
        if (isCounted) this.#ran.add(`${request.seed} ${request.ref.name}`);
        try {
          const reply = await worker.ask(
            isCounted ? { ...request, coverage: true } : request,
            watchdogMs,
            onPart,
          );
          if (!isCounted) return reply;
          one.waiting.push(request);
          if (performance.now() >= one.takeAtMs) await this.#take(one, false);
          return reply;
        } catch (error) {
          lose();
          throw error;
        }
      },
      stop: () => {
        lose();
        return worker.stop();
      },
      release: () => void this.#released.push(one),
    };
  }

  /** Takes the last counts, and releases the workers. After an interruption no seed runs again. */
  async finish(stop: AbortSignal): Promise<void> {
    const all = this.#released.splice(0);
    const interrupt = (): void => all.forEach(({ worker }) => void worker.stop());
    stop.addEventListener('abort', interrupt);
    const takeLast = async (one: Counting): Promise<RunWorker[]> =>
      (await this.#take(one, true)) ? [one.worker] : [];
    const alive = (await Promise.all(all.map(takeLast))).flat();
    if (this.#again.length > 0 && !stop.aborted) {
      const one = this.#begin();
      all.push(one);
      for (const run of this.#again.splice(0)) {
        const request = { ...run, verify: false, coverage: true };
        if ((await orLost(one.worker.ask(request, this.#patienceMs))) instanceof WorkerLost) break;
        one.waiting.push(run);
      }
      alive.push(...(await takeLast(one)));
    }
    stop.removeEventListener('abort', interrupt);
    for (const { worker } of all)
      if (alive.includes(worker) && !stop.aborted) worker.release();
      else void worker.stop();
  }

  #begin(): Counting {
    const takeAtMs = performance.now() + this.#firstTakeMs;
    return { worker: this.#acquire(), add: this.counts.ofNewWorker(), waiting: [], takeAtMs };
  }

  /** @returns false if the worker is lost */
  async #take(one: Counting, isLast: boolean): Promise<boolean> {
    const runs = one.waiting.splice(0);
    const reply = await orLost(one.worker.ask({ type: 'take-coverage', isLast }, this.#patienceMs));
    if (reply instanceof WorkerLost || reply.type !== 'coverage') {
      this.#again.push(...runs);
      return !(reply instanceof WorkerLost);
    }
    const taken = deserialize(reply.taken) as Taken;
    one.add(taken);
    // A thread that did not come to rest was replaced, and the new one has only the later seeds.
    this.#again.push(...runs.slice(0, runs.length - taken.seeds));
    one.takeAtMs = performance.now() + RUNS_PER_TAKE * reply.cpuMs;
    return true;
  }
}
