/**
 * Handles the requests of the main thread: one reply for each. It does not use threads, so tests can call it
 * directly.
 */
import { onHeartbeat, onOwnWork } from '../../../sim/heartbeat.ts';
import { InputError } from '../input/input-error.ts';
import { inMacrotask } from '../run/macrotask.ts';
import { onStatus } from '../run/phases.ts';
import { heartbeats, type Part, type Reply, type Request } from './worker-messages.ts';

/** The part of a job that makes runs. It is synchronous, because programs cannot run inside a promise. */
export type Work = () => Reply;

/** The seam between a worker and its jobs: loads what a request needs, and returns the work. */
export type Prepare = (request: Request, worker: WorkerTools) => Promise<Work>;

/** The ways in which a job tells the main thread how far it is. */
export interface WorkerTools {
  /** Shows that the worker is alive, and how far its run has come. */
  readonly beat: (virtualUs?: number) => void;
  readonly send: (part: Part) => void;
  /** Says that all events have ended. Making reports may take longer than an event may. */
  readonly beginReports: () => void;
  /** Reports an event before it is handled, so that the main thread can name one that never ends. */
  readonly onEntering: (seq: number, atUs: number, host: number) => void;
  /** Waits for modules of Stormglass. That time must not count against a limit of the user's code. */
  readonly loading: <T>(modules: () => Promise<T>) => Promise<T>;
  /** Called right before the last event of a replay with `until`. */
  readonly onBeforeLast: (() => void) | undefined;
}

export class WorkerService implements WorkerTools {
  readonly send: WorkerTools['send'];
  readonly onBeforeLast: WorkerTools['onBeforeLast'];
  readonly #life: Int32Array;
  readonly #prepare: Prepare;

  /** @param life shared with the main thread: `heartbeats` names its slots */
  constructor(life: Int32Array, send: WorkerTools['send'], prepare: Prepare, onBeforeLast?: () => void) {
    this.send = send;
    this.onBeforeLast = onBeforeLast;
    this.#life = life;
    this.#prepare = prepare;
    onHeartbeat(() => void Atomics.add(life, heartbeats.beats, 1));
    const showOwnWork = (is: boolean): void => void Atomics.store(life, heartbeats.ownWork, Number(is));
    // Our modules are loaded.
    showOwnWork(false);
    onOwnWork(showOwnWork);
    onStatus((status) => send({ type: 'status', status }));
  }

  /** Returns the reply to a request; never rejects. */
  answer(request: Request): Promise<Reply> {
    return new Promise((resolve) => void this.serve(request, resolve));
  }

  /**
   * Sends the reply as soon as it is ready. Work that a process left to the runtime runs right after, and may
   * never end.
   */
  async serve(request: Request, give: (reply: Reply) => void): Promise<void> {
    this.beat(0);
    Atomics.store(this.#life, heartbeats.reporting, 0);
    try {
      const work = await this.#prepare(request, this);
      await inMacrotask(() => give(work()));
    } catch (error) {
      give(problemOf(error));
    }
  }

  readonly beat = (virtualUs = 0): void => {
    Atomics.add(this.#life, heartbeats.beats, 1);
    Atomics.store(this.#life, heartbeats.virtualMs, Math.floor(virtualUs / 1000));
  };

  readonly loading = async <T>(modules: () => Promise<T>): Promise<T> => {
    Atomics.store(this.#life, heartbeats.ownWork, 1);
    const loaded = await modules().finally(() => Atomics.store(this.#life, heartbeats.ownWork, 0));
    this.beat();
    return loaded;
  };

  readonly beginReports = (): void => void Atomics.store(this.#life, heartbeats.reporting, 1);

  readonly onEntering = (seq: number, atUs: number, host: number): void => {
    Atomics.store(this.#life, heartbeats.host, host);
    Atomics.store(this.#life, heartbeats.microseconds, atUs % 1000);
    Atomics.store(this.#life, heartbeats.event, seq);
    this.beat(atUs);
  };
}

/**
 * Some errors of a user appear only when a plan is drawn (a fault aims at an unknown selector), when a run is
 * checked (a property returns no state), or when its history is checked (the model does not fit an
 * operation). They have a code and advice.
 */
function problemOf(error: unknown): Reply {
  if (error instanceof InputError) return { type: 'refused', problem: error.problem };
  const known: Error & { code?: unknown; next?: unknown } =
    error instanceof Error ? error : new Error(String(error));
  const { code, message, next, stack: trace = message } = known;
  if (typeof code !== 'string' || typeof next !== 'string') return { type: 'failed', message, trace };
  // Indented lines are details, such as what a program printed last.
  const [first = '', ...details] = message.split('\n  ');
  return { type: 'refused', problem: { code, message: first, next: [...details, `try: ${next}`], trace } };
}
