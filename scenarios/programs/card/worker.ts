/**
 * A *worker* is a simulated process that runs a user's lock for its report card. This code calls the user's
 * *adapter*, such as `withLock(name, work)`, and supplies the `work`. So it sees exactly when a caller enters
 * and leaves the lock, and emits that for the checkers. A *step* is a request or a file operation of the
 * library.
 */
import { inspect } from 'node:util';
import type { CardObservation, StepKind } from '../../../properties/programs/data/card-observations.ts';
import { idOfCall } from '../../../core/text/causes.ts';
import { formatError } from '../../../core/text/errors.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import { blameSimulatorFor, workOn, type Guest } from '../../../sim/programs/index.ts';
import type { Hook } from '../../../sim/notes.ts';
import type { CardCall } from './load.ts';
import { DEFAULT_PARTIES, type Stated } from './options.ts';

export type Adapter = (name: unknown, ...rest: readonly unknown[]) => unknown;

/** A call that a caller has handed to a worker. */
export interface Task {
  readonly id: number;
  readonly call: CardCall;
  phase: 'queued' | 'asking' | 'inside' | 'releasing';
  /** The number of its steps so far. */
  steps: number;
  /** Set while the library's next step should end the work, so that the release races with a renewal. */
  onStep?: (() => void) | undefined;
  /** The signal that its work has got, and a function that hears when it aborts. */
  signal?: AbortSignal | undefined;
  onTold?: () => void;
  /** Set while it waits at a barrier. */
  abandon?: () => void;
  /**
   * Set in a scripted run, which decides itself when the work ends. It is called when the work begins, with
   * the function that ends it.
   */
  readonly onWork?: ((leave: () => void) => void) | undefined;
}

export interface Round {
  readonly name: string;
  readonly generation: number;
}

/** In leases: the pause before a call that was refused is made again. */
const AGAIN_AFTER = 0.05;
const ERROR_MAX = 200;

export function errorText(error: unknown): string {
  const { name, message } = formatError(error);
  return `${name}: ${message.split('\n')[0]!}`.slice(0, ERROR_MAX);
}

/** One life of a worker's process, from the moment at which it has loaded the adapter. */
export class Worker {
  readonly guest: Guest;
  readonly number: number;
  /** For people: `worker-2`, or `pid 2001`. */
  readonly process: string;
  /** On the clock of its host: its last step, and when it last began its work or arrived at a barrier. */
  steppedUs = -Infinity;
  beganUs = -Infinity;
  readonly #adapter: Adapter;
  readonly #stated: Stated;
  readonly #unitUs: number;

  constructor(guest: Guest, number: number, adapter: Adapter, stated: Stated, unitUs: number) {
    const { name, process } = guest.program;
    this.guest = guest;
    this.number = number;
    this.process = process === undefined ? name : `pid ${process.pid}`;
    this.#adapter = adapter;
    this.#stated = stated;
    this.#unitUs = unitUs;
  }

  /** Emits nothing once the process has ended, although its code may still run up to the next `await`. */
  emit(observation: CardObservation): void {
    if (!this.guest.hasEnded) this.#tell(observation);
  }

  crashed(error: string, place: string): void {
    this.#tell({ kind: 'cardCrashed', worker: this.number, process: this.process, error, place });
  }

  /** As `emit`, but the observation is left out of the run's hash. */
  note(observation: CardObservation): void {
    if (!this.guest.hasEnded) this.guest.ports.note?.(observation);
  }

  /** Timelines tell the processes of one host apart by `subprocess`. */
  #tell(observation: CardObservation): void {
    const { ports, program } = this.guest;
    ports.emit(program.process === undefined ? observation : { ...observation, subprocess: this.process });
  }

  step(kind: StepKind): void {
    this.steppedUs = this.guest.ports.clock.monotonicUs();
    this.emit({ kind, worker: this.number });
  }

  /** Asks until the work has run, as an application would. */
  hold(task: Task): Promise<void> {
    return workOn(this.guest, idOfCall(task.id), async () => {
      while (!(await this.#try(task))) await this.#sleep(AGAIN_AFTER * this.#unitUs);
    });
  }

  /**
   * Waits at the barrier. A failed call is not repeated, because the barrier might count both arrivals.
   * @returns whether the barrier has released the caller
   */
  wait(task: Task, { name, generation }: Round): Promise<boolean> {
    const { id, call } = task;
    const { parties = DEFAULT_PARTIES } = this.#stated;
    const participant = `caller-${call.caller}`;
    const abort = new (this.guest.globals['globalThis'] as typeof globalThis).AbortController();
    task.abandon = () => {
      this.emit({ kind: 'cardAbandoned', call: id });
      abort.abort();
    };
    return workOn(this.guest, idOfCall(id), async () => {
      this.beganUs = this.guest.ports.clock.monotonicUs();
      this.#asks(task, [name], generation);
      this.#note('barrier.arriving', name, { parties, participant, generation });
      const options = { parties, participant, generation, signal: abort.signal };
      const error = await this.#errorOf(() => this.#adapter(name, options));
      // An adapter may return when its signal aborts.
      if (abort.signal.aborted) return false;
      if (error === null) this.#note('barrier.released', name, { participant, generation });
      this.emit({ kind: 'cardSettled', call: id, error });
      return error === null;
    });
  }

  async #try(task: Task): Promise<boolean> {
    const thrown = new Error('the work has failed on purpose');
    const state: { work: Promise<void> | null; isOver: boolean } = { work: null, isOver: false };
    // An election library may call `work` at each win, even after `lead()` has returned. It runs only once.
    const work = (given: unknown): Promise<void> =>
      state.isOver ? Promise.resolve() : (state.work ??= this.#work(task, given, thrown));
    this.#asks(task, task.call.names ?? [], 0);
    const error = await this.#errorOf(() => this.#callAdapter(task, work), thrown);
    state.isOver = true;
    this.emit({ kind: 'cardSettled', call: task.id, error });
    await state.work?.catch(() => {});
    return state.work !== null;
  }

  #asks(task: Task, names: readonly string[], generation: number): void {
    const { caller, reads, workMs = 0 } = task.call;
    const mode = reads === true ? 'read' : 'write';
    const { number: worker, process } = this;
    task.phase = 'asking';
    this.emit({ kind: 'cardAsked', call: task.id, caller, worker, process, names, mode, workMs, generation });
  }

  #callAdapter({ id, call: { names = [], reads } }: Task, work: (given: unknown) => Promise<void>): unknown {
    const name = this.#stated.severalNames === true ? [...names] : names[0];
    return this.#adapter(name, work, { owner: `call-${id}`, mode: reads === true ? 'read' : 'write' });
  }

  /** The work ignores its abort signal, as real work can. If it stopped, no overlap could be seen. */
  async #work(task: Task, given: unknown, thrown: Error): Promise<void> {
    const { id, call } = task;
    const { names = [], workMs = 0, nests, throws = false } = call;
    const { signal, token } = this.#heldOf(given);
    const holder = `caller ${call.caller}`;
    const told = (): void => {
      this.emit({ kind: 'cardTold', call: id });
      task.onTold?.();
    };
    task.signal = signal;
    task.phase = 'inside';
    this.beganUs = this.guest.ports.clock.monotonicUs();
    for (const name of names) this.#note('lock.acquired', name, { holder, token: token ?? undefined });
    const state = signal === undefined ? 'none' : signal.aborted ? 'aborted' : 'live';
    this.emit({ kind: 'cardEntered', call: id, token, signal: state });
    signal?.addEventListener('abort', told);
    const directed = task.onWork && new Promise<void>(task.onWork);
    if (nests === true) await this.#nest(task, workMs * 200);
    await (directed ?? this.#workAsPlanned(task));
    signal?.removeEventListener('abort', told);
    task.phase = 'releasing';
    for (const name of names) this.#note('lock.releasing', name, { holder });
    this.emit({ kind: 'cardLeft', call: id, threw: throws });
    // A fault that this observation sets off begins before the library sends its release.
    await this.#sleep(1);
    if (throws) throw thrown;
  }

  async #workAsPlanned(task: Task): Promise<void> {
    const { workMs = 0, nests, endsAtStep } = task.call;
    await this.#sleep(workMs * (nests === true ? 300 : 500));
    await new Promise<void>((resolve) => {
      this.guest.work(workMs * 500, resolve);
      if (endsAtStep === true) task.onStep = () => this.guest.work(1, resolve);
    });
    task.onStep = undefined;
  }

  async #nest(task: Task, workUs: number): Promise<void> {
    let hasEntered = false;
    const work = async (): Promise<void> => {
      hasEntered = true;
      this.emit({ kind: 'cardNested', call: task.id, hasEntered, error: null });
      await this.#sleep(workUs);
      task.phase = 'releasing';
    };
    this.emit({ kind: 'cardNests', call: task.id });
    const error = await this.#errorOf(() => this.#callAdapter(task, work));
    task.phase = 'inside';
    if (!hasEntered) this.emit({ kind: 'cardNested', call: task.id, hasEntered, error });
    else if (error !== null) this.note({ kind: 'cardNestRejected', call: task.id, error });
  }

  /** Many libraries pass their callback a bare signal, or an object of their own, so both are fine. */
  #heldOf(given: unknown): { readonly signal: AbortSignal | undefined; readonly token: string | null } {
    const isSignal = (one: unknown): one is AbortSignal =>
      typeof (one as Partial<AbortSignal> | null | undefined)?.addEventListener === 'function';
    if (isSignal(given)) return { signal: given, token: null };
    const { signal, token = null } = (given ?? {}) as { signal?: unknown; token?: unknown };
    const isWhole = ['number', 'bigint', 'string'].includes(typeof token) && /^\d+$/.test(String(token));
    if (token !== null && !isWhole)
      this.guest.cannotRun(
        new CannotRun(
          'BAD_ADAPTER',
          `the adapter gave work the token ${inspect(token)}, but a fencing token is a whole number that rises with each grant.`,
          'Pass such a number, or leave the token out: work({ signal }).',
        ),
      );
    return { signal: isSignal(signal) ? signal : undefined, token: isWhole ? String(token) : null };
  }

  /** Returns the text of the call's error, or null if it resolves or just passes on the error of the work. */
  async #errorOf(call: () => unknown, ofWork?: Error): Promise<string | null> {
    try {
      await call();
      return null;
    } catch (error) {
      if (ofWork !== undefined && error === ofWork) return null;
      blameSimulatorFor(this.guest, error);
      return errorText(error);
    }
  }

  #sleep(us: number): Promise<void> {
    return new Promise((resolve) => void this.guest.work(Math.round(us), resolve));
  }

  /** The page of a run draws locks and barriers from these notes, and the checker of barriers reads them. */
  #note(name: string, ...given: readonly unknown[]): void {
    const global = this.guest.globals['globalThis'] as { readonly [key: symbol]: Hook };
    global[Symbol.for('stormglass.notes')]!.protocol?.(name, given, this.#note);
  }
}
