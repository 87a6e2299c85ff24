/** Work under a lock, with promises (core/client/held-lock.ts has the rules). */
import { errorOf } from '../../client/answers.ts';
import type { Sent } from '../../client/client.ts';
import { holderOf } from '../../client/election.ts';
import { HeldLock } from '../../client/held-lock.ts';
import type { LockClient, LockEnd } from '../../client/held-lock.ts';
import { DeadlineQueue, newDeadline } from '../../deadline-queue.ts';
import type { Deadline } from '../../deadline-queue.ts';
import type { Guard } from '../../machine/locks/operations.ts';
import { never } from '../../never.ts';
import type { Outcome } from '../../observe.ts';
import { nextAfter } from './advice.ts';
import { valuesOf } from './operation-error.ts';

/** How `withLock` waits and renews. */
export interface WithLockOptions {
  /** How long to wait for the lock (default 10,000 ms; 0: not at all). */
  readonly waitMs?: number;
  /**
   * Length of the lease: 1 s … 60 s, and at most the client's `sessionTtlUs` (30 s). Default: 10 s at first,
   * then it adapts to the round trips.
   */
  readonly ttlMs?: number;
  /**
   * Cancels the wait. If the work has begun, its own signal is aborted. The lock is released when the work
   * has ended, and CANCELLED is thrown.
   */
  readonly signal?: AbortSignal;
}

/** A lock that is held, for the work under it. */
export interface Held {
  /** The fencing token. It is larger than the token of every earlier holder. */
  readonly token: number;
  /** Give this with every write that the lock protects. */
  readonly guard: Guard;
  /**
   * Aborted when the lease is lost, before another client can get the lock; and with the caller's own signal.
   */
  readonly signal: AbortSignal;
  /** Whether work may start now. */
  mayStart(): boolean;
  /** Acquires the same lock again for `work`. @throws LockError LOST if the lease is over, REENTRY_LIMIT */
  again<T>(work: () => Promise<T>): Promise<T>;
}

/** The lock was not acquired, or it was lost. */
export class LockError extends Error {
  /** `BUSY` | `TIMEOUT` | `CANCELLED` | `LOST` | `UNKNOWN`, or another code of locks in the manual. */
  readonly code: string;
  constructor(code: string, message: string) {
    super(`${code}: ${message}`);
    this.name = 'LockError';
    this.code = code;
  }
}

/** The functions of a client that its locks use. */
export interface HeldHost extends LockClient {
  nowUs(): number;
  /** There is something to send, or another deadline. */
  changed(): void;
  /** Why no replica is connected; `null` if one is. */
  problem(): string | null;
}

/** One call of `run`, until its holder waits for no answer any more. */
interface Holder {
  readonly wakeUp: Deadline<HeldLock>;
  /** Aborts the wait or the work. */
  cancel(reason: unknown): void;
  /** The client is being closed. */
  close(): void;
}

/** A caller that cancels its wait gives the group so long to confirm. The cancel goes on without it. */
const cancelMs = 1_000;

/** All locks that a client holds or waits for. */
export class HeldLocks {
  readonly #host: HeldHost;
  readonly #rhoPpm: number;
  readonly #locks = new Map<HeldLock, Holder>();
  /** The holder of each call in flight. A client may have thousands, so no step looks at all of them. */
  readonly #asking = new Map<number, HeldLock>();
  readonly #wakeUps = new DeadlineQueue<HeldLock>();
  /** The calls of `run` that have not ended. */
  readonly #runs = new Set<Promise<unknown>>();
  /** The holders whose work runs, each with the name of its lock. */
  readonly #atWork = new Map<HeldLock, string>();
  #holders = 0;
  isClosed = false;
  /** Work under a lock had begun when the client was closed, and may still run. */
  hasLeftWork = false;

  /** @param rhoPpm bound of the clocks' drift, in parts per million */
  constructor(host: HeldHost, rhoPpm: number) {
    this.#host = host;
    this.#rhoPpm = rhoPpm;
  }

  nextWakeUs(): number {
    return this.#wakeUps.nextAtUs();
  }

  wake(nowUs: number): void {
    const due: HeldLock[] = [];
    for (let next = this.#wakeUps.takeDue(nowUs); next !== null; next = this.#wakeUps.takeDue(nowUs))
      due.push(next.owner);
    for (const lock of due) {
      lock.wake(nowUs);
      this.#update(lock);
    }
  }

  completed(id: number, outcome: Outcome, value: unknown, session: number, sent: Sent): void {
    const lock = this.#asking.get(id);
    this.#asking.delete(id);
    if (lock === undefined || !this.#locks.has(lock)) return;
    lock.completed(this.#host.nowUs(), id, outcome, value, session, sent);
    this.#update(lock);
  }

  /** No lease outlives its session, so the holders must look at their deadlines again. */
  sessionEnded(): void {
    for (const lock of [...this.#locks.keys()]) this.#update(lock);
  }

  #update(lock: HeldLock): void {
    const holder = this.#locks.get(lock);
    if (holder === undefined) return;
    const atUs = lock.nextWakeUs();
    if (atUs === never) holder.wakeUp.atUs = never;
    else this.#wakeUps.set(holder.wakeUp, atUs);
    if (lock.isOver) this.#locks.delete(lock);
  }

  /** Cancels all waits and all work. Resolves when they have ended, and their locks are released. */
  async cancelAll(reason: LockError): Promise<void> {
    this.isClosed = true;
    for (const holder of [...this.#locks.values()]) holder.cancel(reason);
    await Promise.allSettled(this.#runs);
  }

  /** The locks under which the caller's work runs. */
  get locksAtWork(): readonly string[] {
    return [...this.#atWork.values()];
  }

  /**
   * The client is being closed. Waits for locks are cancelled, and what is granted meanwhile is given back.
   * Where work has begun, the lease expires: another client must not get the lock while that work still
   * stops.
   */
  close(): void {
    this.isClosed = true;
    for (const holder of [...this.#locks.values()]) holder.close();
  }

  /**
   * Acquires the lock, does the work, and releases the lock.
   * @param candidate the name that observers of an election see
   * @throws LockError, and what the work throws
   */
  async run<T>(
    name: string,
    options: WithLockOptions,
    work: (held: Held) => Promise<T>,
    candidate?: string,
  ): Promise<T> {
    if (this.isClosed)
      throw new LockError('CANCELLED', `the client is ending, so it does not wait for ${name}.`);
    const run = this.#run(name, options, work, candidate);
    this.#runs.add(run);
    try {
      return await run;
    } finally {
      this.#runs.delete(run);
    }
  }

  #clientOf(lock: () => HeldLock): LockClient {
    return {
      sessionUntilUs: (session) => this.#host.sessionUntilUs(session),
      submit: (nowUs, op, giveUpAtUs) => {
        const id = this.#host.submit(nowUs, op, giveUpAtUs);
        this.#asking.set(id, lock());
        return id;
      },
    };
  }

  async #run<T>(
    name: string,
    options: WithLockOptions,
    work: (held: Held) => Promise<T>,
    candidate?: string,
  ): Promise<T> {
    const { waitMs = 10_000, ttlMs, signal } = options;
    this.#holders += 1;
    const task = `h${this.#holders}`;
    const controller = new AbortController();
    let ended: (end: LockEnd, answer: unknown) => void = () => {};
    let started: (token: number) => void = () => {};
    const end = new Promise<readonly [LockEnd, unknown]>((resolve) => {
      ended = (how, answer) => resolve([how, answer]);
    });
    const start = new Promise<number>((resolve) => (started = resolve));
    const lock: HeldLock = new HeldLock(
      this.#clientOf(() => lock),
      {
        lock: name,
        holder: candidate === undefined ? task : holderOf(task, candidate),
        waitUs: waitMs * 1_000,
        rhoPpm: this.#rhoPpm,
        ...(ttlMs === undefined ? {} : { ttlUs: ttlMs * 1_000 }),
      },
      {
        held: started,
        ended: (how, answer) => {
          this.#update(lock);
          if (how === 'lost') controller.abort(new LockError('LOST', `the lease of ${name} is over.`));
          ended(how, answer);
        },
      },
    );
    let working = false;
    let impatience: NodeJS.Timeout | undefined;
    let isCancelled = false;
    const cancel = (reason: unknown): void => {
      controller.abort(reason);
      // The lock is kept until the work has ended.
      if (working || isCancelled) return;
      isCancelled = true;
      lock.abort(this.#host.nowUs());
      this.#host.changed();
      impatience = setTimeout(() => ended('not-granted', { cancelled: true }), cancelMs);
    };
    const abort = (): void => cancel(signal?.reason);
    const close = (): void => {
      controller.abort(new LockError('UNKNOWN', `the client was closed; the lease of ${name} will expire.`));
      this.hasLeftWork ||= working;
      if (working) this.#locks.delete(lock);
      else lock.abort(this.#host.nowUs());
      wakeUp.atUs = never;
      ended('unknown', { closed: true });
    };
    const wakeUp = newDeadline(lock);
    this.#locks.set(lock, { wakeUp, cancel, close });
    lock.start(this.#host.nowUs());
    this.#host.changed();
    if (signal?.aborted === true) abort();
    else signal?.addEventListener('abort', abort, { once: true });
    try {
      const first = await Promise.race([start, end]);
      if (typeof first !== 'number') throw endError(name, ...first, this.#host.problem());
      if (controller.signal.aborted) {
        lock.release(this.#host.nowUs());
        this.#host.changed();
        throw isCancelled
          ? new LockError('CANCELLED', `the wait for ${name} was cancelled.`)
          : closedError(name);
      }
      working = true;
      const result = await this.#work(name, lock, controller.signal, work, end);
      if (controller.signal.aborted)
        throw new LockError('CANCELLED', `the work under ${name} was cancelled.`);
      return result;
    } finally {
      clearTimeout(impatience);
      signal?.removeEventListener('abort', abort);
    }
  }

  async #work<T>(
    name: string,
    lock: HeldLock,
    signal: AbortSignal,
    work: (held: Held) => Promise<T>,
    end: Promise<readonly [LockEnd, unknown]>,
  ): Promise<T> {
    const { token } = lock;
    let result: T;
    this.#atWork.set(lock, name);
    try {
      result = await work({
        token,
        guard: { lock: name, token },
        signal,
        mayStart: () => lock.mayStart(this.#host.nowUs()),
        again: (inner) => this.#again(name, lock, inner),
      });
    } finally {
      this.#atWork.delete(lock);
      lock.release(this.#host.nowUs());
      this.#host.changed();
    }
    const [how, answer] = await end;
    if (how !== 'released' && how !== 'unknown') throw endError(name, how, answer, null);
    return result;
  }

  async #again<T>(name: string, lock: HeldLock, work: () => Promise<T>): Promise<T> {
    const [granted, answer] = await new Promise<readonly [boolean, unknown]>((resolve) => {
      lock.again(this.#host.nowUs(), (...answered) => resolve(answered));
      this.#host.changed();
    });
    if (!granted) {
      const error = errorOf(answer);
      if (error !== null && error !== 'SESSION_NOT_OPEN') throw refusalError(name, answer);
      throw new LockError('LOST', `${name} was not acquired again: the lease is over.`);
    }
    try {
      return await work();
    } finally {
      lock.releaseAgain(this.#host.nowUs());
      this.#host.changed();
    }
  }
}

/** @param cutOff why the client has no connection; `null` if it has one */
function endError(name: string, how: LockEnd, answer: unknown, cutOff: string | null): LockError {
  const reported = (answer ?? {}) as {
    readonly busy?: boolean;
    readonly timeout?: boolean;
    readonly cancelled?: boolean;
    readonly closed?: boolean;
  };
  if (reported.closed === true) return closedError(name);
  if (how === 'lost') return new LockError('LOST', `the lease of ${name} ended while the work ran.`);
  if (how === 'unknown')
    return new LockError(
      'UNKNOWN',
      `it is unknown whether ${name} was acquired. If it was, the client releases it as soon as the group answers.`,
    );
  if (reported.busy === true) return new LockError('BUSY', `another client holds ${name}.`);
  if (reported.timeout === true) return new LockError('TIMEOUT', `${name} did not become free in time.`);
  if (reported.cancelled === true) return new LockError('CANCELLED', `the wait for ${name} was cancelled.`);
  return refusalError(name, answer, cutOff);
}

/** These refusals are codes of a `LockError`. The others only say why the group did not take the request. */
const lockRefusals: ReadonlySet<string> = new Set([
  'STALE_TOKEN',
  'NOT_OWNER',
  'ALREADY_QUEUED',
  'LEASE_TOO_SHORT',
  'LEASE_TTL_OUT_OF_RANGE',
  'WAIT_OUT_OF_RANGE',
  'QUEUE_FULL',
  'TOO_MANY_LOCKS',
  'REENTRY_LIMIT',
  'NAME_TOO_LONG',
  'ENTRY_TOO_LARGE',
  'TOO_MANY_SESSIONS',
  'TOO_MANY_WAITS',
  'BAD_COMMAND',
]);

function refusalError(name: string, answer: unknown, cutOff: string | null = null): LockError {
  const code = errorOf(answer);
  if (code !== null && lockRefusals.has(code))
    return new LockError(code, `${name} was refused${valuesOf(answer)}.${nextAfter(code)}`);
  const last = code === null ? '' : ` The last refusal was ${code}.`;
  const next = cutOff === null ? 'Try again.' : `No replica is connected: ${cutOff}.`;
  return new LockError('NOT_GRANTED', `no leader accepted the request for ${name} in time.${last} ${next}`);
}

function closedError(name: string): LockError {
  return new LockError('UNKNOWN', `the client was closed while it waited for ${name}.`);
}
