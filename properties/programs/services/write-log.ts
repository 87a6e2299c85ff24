/**
 * Follows the notes of a run, and knows what each request wrote and when that was committed. The steps of
 * faults, the steps of trials and the calls of warnings are views on it.
 */
import type { Cause, ResultFacts } from '../../../core/observe-requests.ts';
import type { Envelope, KnownObservation, ObservationOf } from '../../../core/observe.ts';
import { hasChangedData } from '../data-change.ts';
import { factsOfResult } from '../requests/facts.ts';
import type { IndexedRequest } from './request-index.ts';
import { RequestIndex } from './request-index.ts';

/** Later notes fill in the fields that are not read-only. */
export interface LoggedRequest extends IndexedRequest {
  /** As in the note `stubAsked`. */
  stubEffect?: 'reads' | 'writes';
  readonly parent: this | null;
  /**
   * Its root, or else the call whose transaction is open on its connection. `pg` sends a statement that has
   * waited for another one in the context of whoever opened the connection.
   */
  readonly owner: Cause;
  /** Built-in servers note what a request has really changed. Of HTTP, only the method is known. */
  hasWritten: boolean;
  /** Null: it is no statement, or it has not run. */
  result: ResultFacts | null;
  inTransaction: boolean;
  /** Its transaction went on after an error or a rollback. What a savepoint has kept is not known. */
  mayBeUndone: boolean;
  /** The statements whose writes others see from now on, itself last. */
  committed: readonly this[];
  /** The commands that were queued for it. */
  queued: readonly this[];
  /** The last write or queued command before it, in the open transaction of its connection. */
  lastWrite: this | null;
  answeredAt: number | null;
  status: number | null;
}

/** The open transaction of a connection. */
interface Connection<Request> {
  call: Cause | null;
  queued: Request[];
  lastWrite: Request | null;
}

/** @template Own the fields that a view adds to each request */
export class WriteLog<Own extends object = object> {
  readonly requests = new Map<string, LoggedRequest & Own>();
  /** Keys that expire, as locks and caches do. The note of a deletion does not say that. */
  readonly temporaryKeys = new Set<string>();
  readonly #ownFields: (request: LoggedRequest) => Own;
  readonly #index = new RequestIndex();
  /** By session, because some drivers send one transaction over several connections. */
  readonly #uncommitted = new Map<string, (LoggedRequest & Own)[]>();
  readonly #connections = new Map<string, Connection<LoggedRequest & Own>>();

  constructor(ownFields: (request: LoggedRequest) => Own) {
    this.#ownFields = ownFields;
  }

  /** Takes every note of the run. @returns the request that the note is about; none for a second answer */
  hear(note: KnownObservation, envelope: Pick<Envelope, 'node' | 'at'>): (LoggedRequest & Own) | undefined {
    if (note.kind === 'requestTaken') return this.#take(this.#index.add(note, envelope));
    const request = 'request' in note ? this.requests.get(note.request as string) : undefined;
    if (request === undefined) return undefined;
    if (note.kind === 'dataUsed') this.#use(request, note);
    else if (note.kind === 'stubAsked') request.stubEffect = note.effect;
    else if (note.kind === 'statementRan') this.#ran(request, note);
    else if (note.kind === 'requestAnswered') {
      if (request.answeredAt !== null) return undefined;
      this.#answer(request, note, envelope.at);
    }
    return request;
  }

  #take({ taken, facts, server, at, root, rootHost }: IndexedRequest): LoggedRequest & Own {
    const logged: LoggedRequest = {
      taken,
      facts,
      server,
      at,
      root,
      rootHost,
      parent: this.requests.get(taken.cause) ?? null,
      owner: root.kind === 'call' ? root : (this.#connections.get(taken.via ?? '')?.call ?? root),
      hasWritten: facts.kind === 'http' && facts.effect === 'writes',
      result: null,
      inTransaction: false,
      mayBeUndone: false,
      committed: [],
      queued: [],
      lastWrite: null,
      answeredAt: null,
      status: null,
    };
    const request = Object.assign(logged, this.#ownFields(logged));
    this.requests.set(taken.request, request);
    return request;
  }

  #use(request: LoggedRequest, use: ObservationOf<'dataUsed'>): void {
    const { key, after, isTemporary } = use;
    request.hasWritten ||= hasChangedData(use);
    if (request.facts.kind !== 'command') return;
    if (isTemporary === true) this.temporaryKeys.add(key);
    else if (after !== null) this.temporaryKeys.delete(key);
  }

  #ran(request: LoggedRequest & Own, ran: ObservationOf<'statementRan'>): void {
    if (request.taken.isPreparation === true) return;
    const result = factsOfResult(ran);
    request.result = result;
    request.hasWritten = result.hasChanged;
    request.inTransaction = ran.inTransaction;
    const statements = this.#uncommitted.getOrInsertComputed(ran.session, () => []);
    statements.push(request);
    const isUndone = result.status === 'failed' || result.status === 'rolled-back';
    if (isUndone) for (const one of statements) one.mayBeUndone = true;
    if (!ran.inTransaction) this.#uncommitted.delete(ran.session);
    if (!ran.inTransaction && !isUndone) request.committed = statements;

    const connection = this.#connectionOf(request);
    if (connection === null || request.facts.routine !== undefined) return;
    if (!ran.inTransaction) connection.call = null;
    else if (request.owner.kind === 'call') connection.call = request.owner;
  }

  #answer(request: LoggedRequest & Own, answer: ObservationOf<'requestAnswered'>, at: number): void {
    request.answeredAt = at;
    request.status = answer.status ?? null;
    const connection = this.#connectionOf(request);
    if (connection === null || !asksForWork(request)) return;
    const isQueued = answer.facts?.isQueued === true;
    if (isQueued) connection.queued.push(request);
    else request.queued = connection.queued.splice(0);
    request.lastWrite = connection.lastWrite;
    if (isQueued || (request.inTransaction && request.hasWritten)) connection.lastWrite = request;
    else if (!request.inTransaction) connection.lastWrite = null;
  }

  #connectionOf({ taken: { via } }: LoggedRequest): Connection<LoggedRequest & Own> | null {
    if (via === undefined) return null;
    return this.#connections.getOrInsertComputed(via, () => ({ call: null, queued: [], lastWrite: null }));
  }
}

/** Whether it asks another host for work. A preparation or a `MULTI` only leads up to a later request. */
export function asksForWork({ taken, facts, server }: IndexedRequest): boolean {
  const beginsQueue = facts.kind === 'command' && facts.transaction === 'begin';
  return taken.isPreparation !== true && !beginsQueue && taken.from !== server;
}
