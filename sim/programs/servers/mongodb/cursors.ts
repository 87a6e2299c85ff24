/** Gives the results of queries in batches. A cursor reads its documents only when they are asked for. */
import { MongoError } from './errors.ts';
import { sizeOf } from './values/codec.ts';
import type { Doc } from './values/value.ts';
import { docOf } from './values/value.ts';

export const FIRST_BATCH = 101;
export const BATCH_BYTES_MAX = 16 << 20;
/** `BSONObjMaxInternalSize` */
const RESULT_BYTES_MAX = BATCH_BYTES_MAX + (16 << 10);
/** `cursorTimeoutMillis` */
const IDLE_MS = 600_000;

export interface Batching {
  readonly size?: number | undefined;
  readonly limit?: number | undefined;
  readonly isSingle?: boolean;
  /** The number of the transaction that opens the cursor. No other one may read it. */
  readonly transaction?: number | undefined;
}

interface Cursor extends Pick<Batching, 'transaction'> {
  readonly id: bigint;
  readonly namespace: string;
  readonly docs: Iterator<Doc>;
  /** This document was read, but the last batch had no room for it. */
  ahead: Doc | undefined;
  left: number;
  usedAtMs: number;
}

export class Cursors {
  readonly #open = new Map<bigint, Cursor>();
  /** Ids of an earlier boot must be unknown. */
  #lastId = BigInt(Date.now()) << 20n;

  newId(): bigint {
    return (this.#lastId += 1n);
  }

  /** @returns the fields of the reply */
  open(
    namespace: string,
    docs: Iterable<Doc>,
    { size = FIRST_BATCH, limit, isSingle = false, transaction }: Batching = {},
  ): Doc {
    const left = Math.min(limit || Infinity, isSingle ? size : Infinity);
    const id = this.newId();
    return this.#batch(
      { id, namespace, transaction, docs: docs[Symbol.iterator](), ahead: undefined, left, usedAtMs: 0 },
      size,
      'firstBatch',
    );
  }

  more(id: bigint, size: number, transaction?: number): Doc {
    const cursor = this.#open.get(id);
    if (cursor === undefined || performance.now() - cursor.usedAtMs > IDLE_MS)
      throw new MongoError('CursorNotFound', `cursor id ${id} not found`);
    if (cursor.transaction !== transaction)
      throw new MongoError(
        cursor.transaction === undefined ? 50_739 : transaction === undefined ? 50_740 : 50_741,
        `Cannot run getMore on cursor ${id}, which was created in transaction ${cursor.transaction ?? 'none'}`,
      );
    return this.#batch(cursor, size, 'nextBatch');
  }

  /** @returns whether it was open */
  kill(id: bigint): boolean {
    return this.#open.delete(id);
  }

  #batch(cursor: Cursor, size: number, name: string): Doc {
    // An error ends it.
    this.#open.delete(cursor.id);
    const batch: Doc[] = [];
    for (let bytes = 0; batch.length < size && cursor.left > 0; cursor.left -= 1) {
      const doc = cursor.ahead ?? (cursor.docs.next().value as Doc | undefined);
      if (doc === undefined) cursor.left = 0;
      else bytes += sizeOf(doc) + 8;
      if (batch.length === 0 && bytes > RESULT_BYTES_MAX)
        throw new MongoError('BSONObjectTooLarge', `BSONObj size: ${bytes - 8} is invalid.`);
      cursor.ahead = batch.length > 0 && bytes > BATCH_BYTES_MAX ? doc : undefined;
      if (doc === undefined || cursor.ahead !== undefined) break;
      batch.push(doc);
    }
    cursor.usedAtMs = performance.now();
    if (cursor.left > 0) this.#open.set(cursor.id, cursor);
    return docOf({
      cursor: docOf({ [name]: batch, id: cursor.left > 0 ? cursor.id : 0n, ns: cursor.namespace }),
    });
  }
}
