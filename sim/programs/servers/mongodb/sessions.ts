/** The server keeps only the newest transaction or retryable write of a session. */
import { MongoError } from './errors.ts';
import type { Transaction } from './storage/transaction.ts';
import type { Doc } from './values/value.ts';
import { docOf } from './values/value.ts';

/** The number of the statement that stands for the commit of a transaction. */
export const COMMIT = -1;

export class Session {
  readonly id: string;
  number = -1n;
  /** Null also after a restart. */
  transaction: Transaction | null = null;
  /** A retry gets these again. Only statements under `number` that changed something have one. */
  readonly results = new Map<number, Doc>();
  #turn: Promise<unknown> = Promise.resolve();

  constructor(id: string) {
    this.id = id;
  }

  /** A retry may come while the first attempt still runs. */
  inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#turn.then(work);
    this.#turn = result.catch(() => undefined);
    return result;
  }

  /** A higher number ends all that had the last one. @throws MongoError for a lower one */
  advanceTo(number: bigint): void {
    if (number < this.number)
      throw new MongoError(
        'TransactionTooOld',
        `txnNumber ${number} is less than last txnNumber ${this.number} seen in session ${this.id}`,
      );
    if (number === this.number) return;
    this.transaction?.abort();
    this.transaction = null;
    this.results.clear();
    this.number = number;
  }

  /** For the journal. */
  receiptOf(statement: number, result: Doc): Doc {
    return docOf({ session: this.id, number: this.number, statement, result });
  }
}

export class Sessions {
  readonly byId = new Map<string, Session>();

  of(id: string): Session {
    const session = this.byId.get(id) ?? new Session(id);
    this.byId.set(id, session);
    return session;
  }

  restore(receipt: Doc): void {
    const session = this.of(receipt.get('session') as string);
    session.advanceTo(receipt.get('number') as bigint);
    session.results.set(receipt.get('statement') as number, receipt.get('result') as Doc);
  }
}
