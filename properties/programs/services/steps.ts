/** Names the step of each request of a run, and finds what it did and for which call. */
import type { Envelope, KnownObservation } from '../../../core/observe.ts';
import type { LoggedRequest } from './write-log.ts';
import { asksForWork, WriteLog } from './write-log.ts';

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

export class Steps {
  readonly #serviceOf: (host: number) => string;
  readonly #log = new WriteLog(() => ({}));

  constructor(serviceOf: (host: number) => string) {
    this.#serviceOf = serviceOf;
  }

  /** Takes every note of the run. @returns the step, if the note is an answer */
  hear(note: KnownObservation, envelope: Pick<Envelope, 'node' | 'at'>): StepTaken | null {
    const request = this.#log.hear(note, envelope);
    if (note.kind !== 'requestAnswered' || request?.taken.via === undefined) return null;
    // The commands of a transaction run at its commit.
    if (!asksForWork(request) || note.facts?.isQueued === true) return null;
    const { facts, hasWritten, inTransaction, lastWrite, result } = request;
    const isEnd = facts.transaction === 'commit' && lastWrite !== null;
    const isCommit =
      facts.kind === 'statement' ? isEnd || (hasWritten && !inTransaction) : isEnd && hasWritten;
    return {
      ...this.#stepOf(request, isEnd ? `${facts.shape} after ${lastWrite.facts.shape}` : facts.shape),
      effect: hasWritten || isCommit || note.facts?.hasTaken === true ? 'writes' : 'reads',
      isCommit,
      rows: isEnd ? 0 : (result?.stops ?? 0),
    };
  }

  /** A statement that has no answer yet, as if it wrote one row. Null for other requests. */
  underWay(id: string): StepTaken | null {
    const request = this.#log.requests.get(id);
    if (request?.facts.kind !== 'statement' || request.taken.via === undefined) return null;
    if (request.answeredAt !== null || request.taken.isPreparation === true) return null;
    return { ...this.#stepOf(request, request.facts.shape), effect: 'writes', isCommit: false, rows: 1 };
  }

  #stepOf(
    { taken, server, root, rootHost }: LoggedRequest,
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
