/** Names the step of each request of a run, and finds what it did and for which call. */
import type { AnswerFacts } from '../../core/observe-requests.ts';
import type { Envelope, KnownObservation } from '../../core/observe.ts';
import { factsOfResult } from '../data/facts.ts';
import type { IndexedRequest } from './request-index.ts';
import { RequestIndex } from './request-index.ts';

/** A request that a server has answered. */
export interface StepTaken {
  readonly request: string;
  /** `shop → db: UPDATE jobs SET state = ? WHERE id = ?` */
  readonly step: string;
  readonly text: string;
  readonly effect: 'reads' | 'writes';
  readonly isCommit: boolean;
  /** How many rows an SQL statement wrote or locked. */
  readonly rows: number;
  readonly sender: number;
  readonly server: number;
  readonly connection: string;
  readonly call: { readonly id: number; readonly client: number } | null;
}

interface OpenRequest {
  readonly request: IndexedRequest;
  hasWritten: boolean;
  inTransaction: boolean;
  rows: number;
}

export class Steps {
  readonly #serviceOf: (host: number) => string;
  readonly #index = new RequestIndex();
  readonly #open = new Map<string, OpenRequest>();
  /** By connection: the last write of its open transaction. */
  readonly #lastWrites = new Map<string, string>();

  constructor(serviceOf: (host: number) => string) {
    this.#serviceOf = serviceOf;
  }

  /** Takes every note of the run. @returns the step, if the note is an answer */
  hear(note: KnownObservation, envelope: Pick<Envelope, 'node' | 'at'>): StepTaken | null {
    if (note.kind === 'requestTaken') this.#take(this.#index.add(note, envelope));
    if (note.kind !== 'dataUsed' && note.kind !== 'statementRan' && note.kind !== 'requestAnswered')
      return null;
    const open = this.#open.get(note.request);
    if (open === undefined) return null;
    if (note.kind === 'requestAnswered') return this.#answer(open, note.facts ?? {});
    if (note.kind === 'dataUsed') open.hasWritten ||= note.before !== note.after;
    else {
      const { hasChanged, stops } = factsOfResult(note);
      open.hasWritten = hasChanged;
      open.inTransaction = note.inTransaction;
      open.rows = stops;
    }
    return null;
  }

  /** A statement that has no answer yet, as if it wrote one row. Null for other requests. */
  underWay(id: string): StepTaken | null {
    const request = this.#open.get(id)?.request;
    if (request?.facts.kind !== 'statement' || request.taken.via === undefined) return null;
    return { ...this.#stepOf(request, request.facts.shape), effect: 'writes', isCommit: false, rows: 1 };
  }

  #take(request: IndexedRequest): void {
    const { taken, facts } = request;
    if (taken.isPreparation === true) return;
    // Built-in servers note what a request has really changed.
    const hasWritten = facts.kind === 'http' && facts.effect === 'writes';
    this.#open.set(taken.request, { request, hasWritten, inTransaction: false, rows: 0 });
  }

  #answer({ request, hasWritten, inTransaction, rows }: OpenRequest, answer: AnswerFacts): StepTaken | null {
    const { taken, facts, server } = request;
    const { via: connection } = taken;
    const { kind, shape, transaction } = facts;
    this.#open.delete(taken.request);
    if (connection === undefined || taken.from === server) return null;
    // The commands of a transaction run at its commit.
    if (kind === 'command' && transaction === 'begin') return null;
    if (answer.isQueued === true) {
      this.#lastWrites.set(connection, shape);
      return null;
    }
    const lastWrite = this.#lastWrites.get(connection);
    if (!inTransaction) this.#lastWrites.delete(connection);
    else if (hasWritten) this.#lastWrites.set(connection, shape);
    const isEnd = transaction === 'commit' && lastWrite !== undefined;
    const isCommit = kind === 'statement' ? isEnd || (hasWritten && !inTransaction) : isEnd && hasWritten;
    return {
      ...this.#stepOf(request, isEnd ? `${shape} after ${lastWrite}` : shape),
      effect: hasWritten || isCommit || answer.hasTaken === true ? 'writes' : 'reads',
      isCommit,
      rows: isEnd ? 0 : rows,
    };
  }

  #stepOf(
    { taken, server, root, rootHost }: IndexedRequest,
    what: string,
  ): Omit<StepTaken, 'effect' | 'isCommit' | 'rows'> {
    return {
      request: taken.request,
      step: `${this.#serviceOf(taken.from)} → ${this.#serviceOf(server)}: ${what}`,
      text: taken.text,
      sender: taken.from,
      server,
      connection: taken.via!,
      call: root.kind === 'call' ? { id: root.id, client: rootHost } : null,
    };
  }
}
