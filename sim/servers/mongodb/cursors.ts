/** Gives the results of queries in batches. A cursor reads its documents only when they are asked for. */
import { MongoError } from './errors.ts';
import { sizeOf } from './values/codec.ts';
import type { Doc } from './values/value.ts';
import { docOf } from './values/value.ts';

const FIRST_BATCH = 101;
const BATCH_BYTES_MAX = 16 << 20;
/** `cursorTimeoutMillis` */
const IDLE_MS = 600_000;

export interface Batching {
  readonly size?: number | undefined;
  readonly limit?: number | undefined;
  readonly isSingle?: boolean;
}

interface Cursor {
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

  /** @returns the fields of the reply */
  open(
    namespace: string,
    docs: Iterable<Doc>,
    { size = FIRST_BATCH, limit, isSingle = false }: Batching = {},
  ): Doc {
    const left = Math.min(limit || Infinity, isSingle ? size : Infinity);
    const id = (this.#lastId += 1n);
    return this.#batch(
      { id, namespace, docs: docs[Symbol.iterator](), ahead: undefined, left, usedAtMs: 0 },
      size,
      'firstBatch',
    );
  }

  more(id: bigint, size: number): Doc {
    const cursor = this.#open.get(id);
    if (cursor === undefined || performance.now() - cursor.usedAtMs > IDLE_MS)
      throw new MongoError('CursorNotFound', `cursor id ${id} not found`);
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
