/**
 * The history of a run: what clients asked and were answered. It is built from the observations `invoked` and
 * `completed`. `applied` shows where an operation of unknown result took effect, if it did.
 *
 * An operation has one of three outcomes (Jepsen's terms). *ok*: it succeeded. *fail*: it certainly had no
 * effect. *info*: unknown; it may have taken effect at any point after its invocation, or never. An operation
 * that never ended is *info*.
 *
 * Processes are sequential: a client with k requests in flight is k processes. There is one exception. An
 * operation that waits is answered twice, first that it waits, and later with the result. Each answer reports
 * an effect of its own. So such an operation becomes two in the history, of one process and open at the same
 * time: *enqueue* ends with the first answer, *grant* with the final one. Both begin at the invocation,
 * because the wait may be over before the client learns about it.
 */
import { int32Table, int32With } from '../growing-table.ts';
import { stampCommands } from './command-stamps.ts';
import { IdTable } from './id-table.ts';
import type { Envelope, ObservationOf, Outcome } from '../../core/observe.ts';

/**
 * One operation of a history. `invokedAt` and `completedAt` are readings of one clock, in any unit. An
 * operation precedes another if it completed at a smaller reading than the other was invoked. Operations with
 * equal readings are concurrent.
 */
export interface Operation<Op = unknown, Value = unknown> {
  /** Unique within the history. */
  readonly id: number;
  readonly process: number;
  readonly op: Op;
  readonly invokedAt: number;
  /** Infinity for `info`. */
  readonly completedAt: number;
  readonly outcome: Outcome;
  /** The response; `undefined` if there was none. */
  readonly value: Value | undefined;
  /**
   * The position in the system's own order (a log index), which may prove the history linearizable; 0:
   * unknown.
   */
  readonly place: number;
  /**
   * Where it took effect, if that was before its response was determined: an arrival counts long before its
   * barrier trips. Absent: at `place`, if at all.
   */
  readonly appliedAt?: number;
  /** The session of the request; 0 or absent: unknown. Never a guess, because models rely on it. */
  readonly session?: number;
  /** Invocation and completion in microseconds of one clock, if times were recorded; Infinity for `info`. */
  readonly invokedUs?: number;
  readonly completedUs?: number;
}

/** Added to the request of an operation that waited: which half this is, and the id of the invocation. */
export interface Waited {
  readonly phase: 'enqueue' | 'grant';
  readonly of: number;
}

/**
 * An operation that a world recorded: ordered by the position of its observations, with virtual times for
 * reports.
 */
export interface RecordedOperation extends Operation {
  readonly node: number;
  readonly session: number;
  /** Virtual microseconds. */
  readonly invokedUs: number;
  /**
   * Virtual microseconds; Infinity if it never completed. Can be finite for an unknown result: the client
   * gave up then.
   */
  readonly completedUs: number;
}

/** Ids of session ends count down from here, far below the ids of operations that waited. */
const firstEndId = -1_000_000_000;

/** Whether the operation is the end of a session, which no client requested. */
export function isEndOfSession(id: number): boolean {
  return id <= firstEndId;
}

/** An operation that may not have ended yet. */
type Open = { -readonly [K in keyof RecordedOperation]: RecordedOperation[K] } & {
  /** The session of its request, reported or guessed; 0: unknown. */
  requestSession: number;
  requestNumber: number;
  /** When the client was told that it waits, and the log entry that queued it. */
  queued: { readonly at: number; readonly us: number; readonly place: number } | null;
};

/**
 * Records a history from observations. Operations are ordered by the order of the observations. In one
 * recorder that is real time, at a finer resolution than microseconds.
 */
export class HistoryRecorder {
  readonly #operations: Open[] = [];
  readonly #open = new IdTable<Open>();
  #position = 0;
  /** By log index: the session of the entry's request, as first applied anywhere. */
  #sessionAt = int32Table();
  #numberAt = int32Table();
  #top = 0;
  /** Queued requests, by session and number: the log entry that granted them, or 0. */
  readonly #waits = new Map<string, number>();
  /** Arrivals at barriers, by session and number: the log entry that first reported them. */
  readonly #arrivals = new Map<string, number>();
  /** The commands of a user's machine that have run, by their log index. */
  readonly #commands = new Map<number, ObservationOf<'commandRan'>>();
  readonly #ends = new Map<number, RecordedOperation>();

  /** @throws Error if an operation with this id is open. */
  invoked(o: ObservationOf<'invoked'>, envelope: Envelope): void {
    if (this.#open.has(o.id)) throw new Error(`history: operation ${o.id} was invoked twice.`);
    const operation: Open = {
      id: o.id,
      process: o.process,
      op: o.op,
      invokedAt: ++this.#position,
      completedAt: Infinity,
      outcome: 'info',
      value: undefined,
      place: 0,
      node: envelope.node,
      invokedUs: envelope.at,
      completedUs: Infinity,
      session: 0,
      requestSession: 0,
      requestNumber: 0,
      queued: null,
    };
    this.#open.set(o.id, operation);
    this.#operations.push(operation);
  }

  /**
   * The client was told that its request waits. A retry may be told again.
   *
   * @throws Error if no operation with this id is open, or the id is negative: the other half of the
   *   operation gets the id −1 − id
   */
  queued(o: ObservationOf<'queued'>, envelope: Envelope): void {
    const operation = this.#open.get(o.id);
    if (operation === undefined) {
      throw new Error(`history: operation ${o.id} was queued, but none of that id is open.`);
    }
    if (o.id < 0) throw new Error(`history: operation ${o.id} was queued; ids of such are 0 or more.`);
    operation.queued ??= { at: ++this.#position, us: envelope.at, place: o.place };
  }

  /** @throws Error if no operation with this id is open. */
  completed(o: ObservationOf<'completed'>, envelope: Envelope): void {
    const operation = this.#open.get(o.id);
    if (operation === undefined) {
      throw new Error(`history: operation ${o.id} completed, but none of that id is open.`);
    }
    this.#open.delete(o.id);
    operation.outcome = o.outcome;
    operation.completedUs = envelope.at;
    operation.session = operation.requestSession = o.session;
    operation.requestNumber = o.number;
    operation.completedAt = o.outcome === 'info' ? Infinity : ++this.#position;
    if (o.outcome === 'ok') {
      operation.value = o.value;
      operation.place = o.place;
    }
  }

  /** Every replica applies every entry. The first one reports everything that is needed here. */
  applied(o: ObservationOf<'applied'>): void {
    if (o.index <= this.#top) return;
    this.#top = o.index;
    if (o.session === 0 || o.repeated) return;
    if (o.index >= this.#sessionAt.length) {
      this.#sessionAt = int32With(this.#sessionAt, o.index);
      this.#numberAt = int32With(this.#numberAt, o.index);
    }
    this.#sessionAt[o.index] = o.session;
    this.#numberAt[o.index] = o.number;
  }

  /** A waiting request of unknown result takes effect only where its wait ends with a grant. */
  lockQueued(o: ObservationOf<'lockQueued'>): void {
    const request = `${o.session} ${o.number}`;
    if (!this.#waits.has(request)) this.#waits.set(request, 0);
  }

  /** See `lockQueued`. */
  lockGranted(o: ObservationOf<'lockGranted'>): void {
    if (o.queuedAt > 0) this.#waits.set(`${o.session} ${o.number}`, o.index);
  }

  /** A waiting arrival is answered by a later log entry. */
  barrierArrived(o: ObservationOf<'barrierArrived'>): void {
    const request = `${o.session} ${o.number}`;
    if (!this.#arrivals.has(request)) this.#arrivals.set(request, o.index);
  }

  /** @internal */
  commandRan(o: ObservationOf<'commandRan'>): void {
    if (!this.#commands.has(o.index)) this.#commands.set(o.index, o);
  }

  /** The shortest time to live of a session so far. @internal */
  shortestSessionUs = Infinity;

  /** @internal */
  sessionOpened({ ttlUs }: ObservationOf<'sessionOpened'>): void {
    if (ttlUs < this.shortestSessionUs) this.shortestSessionUs = ttlUs;
  }

  /** A session has ended by now. */
  sessionEnded(o: ObservationOf<'sessionEnded'>, envelope: Envelope): void {
    if (this.#ends.has(o.session)) return;
    this.#ends.set(o.session, {
      id: firstEndId - this.#ends.size,
      process: -1,
      op: { f: 'sessionEnded', reason: o.reason },
      invokedAt: 0,
      completedAt: ++this.#position,
      outcome: 'ok',
      value: undefined,
      place: o.index,
      node: envelope.node,
      session: o.session,
      invokedUs: 0,
      completedUs: envelope.at,
    });
  }

  /** The ends of sessions as operations that no client requested. Each had happened by `completedAt`. */
  sessionEnds(): readonly RecordedOperation[] {
    return [...this.#ends.values()];
  }

  /**
   * The history in order of invocation. Operations of unknown result have the place where they were applied,
   * if they were. An operation that waited becomes two (see above): the grant keeps the id, and the enqueue
   * gets −1 − id, which no client uses.
   */
  history(): readonly RecordedOperation[] {
    this.#placeUnknown();
    if (this.#commands.size > 0) stampCommands(this.#operations, this.#commands);
    if (this.#operations.every((o) => o.queued === null)) return this.#operations;
    return this.#operations.flatMap((o) => (o.queued === null ? [o] : halves(o, o.queued)));
  }

  #placeUnknown(): void {
    for (const operation of this.#operations) {
      // The log entry that queued the request shows its session.
      if (operation.queued === null || operation.requestSession !== 0) continue;
      operation.session = operation.requestSession = this.#sessionAt[operation.queued.place] ?? 0;
      operation.requestNumber = this.#numberAt[operation.queued.place] ?? 0;
    }
    this.#numberUnended();
    if (this.#arrivals.size > 0) {
      for (const operation of this.#operations) {
        const arrivedAt = this.#arrivals.get(`${operation.requestSession} ${operation.requestNumber}`);
        if (arrivedAt !== undefined) operation.appliedAt = arrivedAt;
      }
    }
    const bySession = new Map<number, Map<number, Open>>();
    for (const operation of this.#operations) {
      if (operation.outcome !== 'info' || operation.requestSession === 0) continue;
      const waited = this.#waits.get(`${operation.requestSession} ${operation.requestNumber}`);
      if (waited !== undefined || operation.queued !== null) {
        operation.place = waited ?? 0;
        continue;
      }
      const numbers = bySession.getOrInsertComputed(operation.requestSession, () => new Map());
      numbers.set(operation.requestNumber, operation);
    }
    if (bySession.size > 0) {
      const last = Math.min(this.#top, this.#sessionAt.length - 1);
      for (let index = 1; index <= last; index += 1) {
        const session = this.#sessionAt[index]!;
        if (session === 0) continue;
        const operation = bySession.get(session)?.get(this.#numberAt[index]!);
        // A request that is applied twice is another property's violation. The client may have heard of the
        // first application.
        if (operation !== undefined && operation.place === 0) operation.place = index;
      }
    }
  }

  /**
   * Guesses the request number of operations that never ended, or whose client crashed. A client that numbers
   * its requests in order of invocation gave them the number next to a neighbour's. A wrong guess can only
   * make a witness fail: every witness is checked.
   */
  #numberUnended(): void {
    if (this.#operations.every((o) => o.requestSession > 0 || o.outcome !== 'info')) return;
    const taken = new Map<number, Set<number>>();
    for (const { requestSession: session, requestNumber: number } of this.#operations) {
      const numbers = taken.get(session);
      if (numbers === undefined) taken.set(session, new Set([number]));
      else numbers.add(number);
    }
    const neighbours = new Map<number, Open>();
    const guess = (operation: Open, step: 1 | -1): void => {
      const near = neighbours.get(operation.node);
      if (operation.requestSession === 0 && operation.outcome === 'info' && near !== undefined) {
        const number = near.requestNumber + step;
        const numbers = taken.get(near.requestSession)!;
        if (number > 0 && !numbers.has(number)) {
          operation.requestSession = near.requestSession;
          operation.requestNumber = number;
          numbers.add(number);
        }
      }
      if (operation.requestSession > 0) neighbours.set(operation.node, operation);
    };
    for (const operation of this.#operations) guess(operation, 1);
    neighbours.clear();
    // Operations before the first one that ended.
    for (let i = this.#operations.length - 1; i >= 0; i -= 1) guess(this.#operations[i]!, -1);
  }
}

/** Splits an operation that waited into two. */
function halves(o: Open, queued: NonNullable<Open['queued']>): readonly RecordedOperation[] {
  const op = typeof o.op === 'object' && o.op !== null ? o.op : { asked: o.op };
  const enqueue: Waited = { phase: 'enqueue', of: o.id };
  const grant: Waited = { phase: 'grant', of: o.id };
  return [
    {
      ...o,
      id: -1 - o.id,
      op: { ...op, ...enqueue },
      completedAt: queued.at,
      completedUs: queued.us,
      outcome: 'ok',
      value: { queued: true },
      place: queued.place,
    },
    { ...o, op: { ...op, ...grant } },
  ];
}
