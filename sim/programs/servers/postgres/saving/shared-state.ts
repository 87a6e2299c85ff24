/** The structures in PostgreSQL's shared memory that a saved state reads or writes. */
import type { Range } from '../pglite/libraries.ts';
import type { Module } from '../processes/process.ts';
import { asBuffer } from '../wasm/bytes.ts';
import { PAGE_BYTES } from './file-history.ts';
import { missingInPglite } from '../pglite/functions.ts';

/** `ShmemIndex` begins the shared memory. Each entry has a name, then an address and a size. */
const [INDEX_BYTES_MAX, NAME_BYTES] = [1 << 16, 48];
/** The offsets of the fields of `BufferTag`, and of `buf_id` behind it (buf_internals.h). */
const Tag = { database: 4, file: 8, fork: 12, block: 16, end: 20 } as const;
const MAIN_FORK = 0;
/** The offsets of `SISeg.procState` and of its fields, and the size of one (sinvaladt.c). */
const Reader = { first: 65_560, nextMessage: 4, resetState: 8, hasMessages: 10, bytes: 16 } as const;
/** The offsets of `SISeg.maxMsgNum` and of its ring of messages, and the length of that. */
const Queue = { end: 4, messages: 16, length: 4_096 } as const;
/** A `SharedInvalRelcacheMsg` (sinval.h). */
const Message = { id: -2, database: 4, relation: 8, bytes: 16 } as const;
/** The offset of `TwoPhaseStateData.numPrepXacts`. */
const PREPARED_COUNT = 4;

export type PageId = readonly [path: string, page: number];

export interface Relation {
  readonly database: number;
  readonly oid: number;
}

export class SharedState {
  readonly #module: Module;
  /**
   * The buffers with their descriptors and their table, and the places at which scans of large tables begin.
   */
  readonly #pool: Range;
  readonly #scans: Range;
  readonly #blocksAt: number;
  readonly #descriptorBytes: number;
  readonly #buffers: number;
  readonly #readers: Range;
  readonly #prepared: Range;

  /** @param start of the shared memory. @throws Error if this build has other structures */
  constructor(module: Module, start: number) {
    this.#module = module;
    const find = (name: string): Range => {
      const at = Buffer.from(module.memory.buffer, start, INDEX_BYTES_MAX).indexOf(`${name}\0`);
      if (at < 0) missingInPglite(name);
      const from = module.word(start + at + NAME_BYTES);
      return { from, to: from + module.word(start + at + NAME_BYTES + 4) };
    };
    const [descriptors, blocks] = [find('Buffer Descriptors'), find('Buffer Blocks')];
    const pool = { from: descriptors.from, to: find('Shared Buffer Lookup Table').to };
    this.#pool = pool;
    this.#scans = find('Sync Scan Locations List');
    this.#buffers = (blocks.to - blocks.from) / PAGE_BYTES;
    this.#blocksAt = blocks.from - pool.from;
    this.#descriptorBytes = (descriptors.to - descriptors.from) / this.#buffers;
    this.#readers = find('shmInvalBuffer');
    this.#prepared = find('Prepared Transaction Table');
    const hasSecondId = module.word(descriptors.from + this.#descriptorBytes + Tag.end) === 1;
    if (!hasSecondId || this.#blocksAt < 0 || blocks.to > pool.to) missingInPglite('its buffers');
  }

  get hasPreparedTransactions(): boolean {
    return this.#module.word(this.#prepared.from + PREPARED_COUNT) > 0;
  }

  /**
   * All that a state must save. It begins as the pool does, and leaves out the buffers behind the last used
   * one.
   */
  get dataRanges(): readonly Range[] {
    const { from, to } = this.#pool;
    let used = this.#buffers;
    while (used > 0 && this.#module.word(from + (used - 1) * this.#descriptorBytes + Tag.file) === 0)
      used -= 1;
    const endOf = (buffers: number): number => from + this.#blocksAt + buffers * PAGE_BYTES;
    return [{ from, to: endOf(used) }, { from: endOf(this.#buffers), to }, this.#scans];
  }

  /** The bytes of the pool, as they are now. */
  get pool(): Uint8Array {
    const { from, to } = this.#pool;
    return this.#module.memory.subarray(from, to);
  }

  /** The numbers of all buffers. */
  get slots(): readonly number[] {
    return Array.from({ length: this.#buffers }, (_, buffer) => buffer);
  }

  /** The buffers that have another page, or other bytes, than in a saved pool. */
  changedSlots(saved: Uint8Array): readonly number[] {
    const [then, now] = [asBuffer(saved), asBuffer(this.pool)];
    const changed: number[] = [];
    for (let buffer = 0; buffer < this.#buffers; buffer += 1) {
      const tag = buffer * this.#descriptorBytes;
      let isSame = true;
      for (let at = tag; at < tag + Tag.end; at += 4) isSame &&= then.readInt32LE(at) === now.readInt32LE(at);
      if (isSame && now.readInt32LE(tag + Tag.file) === 0) continue;
      const from = this.#blocksAt + buffer * PAGE_BYTES;
      const to = from + PAGE_BYTES;
      if (!isSame || then.compare(now, from, to, from, to) !== 0) changed.push(buffer);
    }
    return changed;
  }

  /** The pages of relations in these buffers of a pool, without their maps of free space and visibility. */
  pagesIn(
    pool: Uint8Array,
    slots: readonly number[],
  ): Map<string, { readonly id: PageId; readonly bytes: Uint8Array }> {
    const view = new DataView(pool.buffer, pool.byteOffset);
    const pages = new Map<string, { id: PageId; bytes: Uint8Array }>();
    for (const buffer of slots) {
      const field = (offset: number): number => view.getUint32(buffer * this.#descriptorBytes + offset, true);
      if (field(Tag.file) === 0 || field(Tag.fork) !== MAIN_FORK) continue;
      const folder = field(Tag.database) === 0 ? 'global' : `base/${field(Tag.database)}`;
      const id = [`${folder}/${field(Tag.file)}`, field(Tag.block)] as const;
      const at = this.#blocksAt + buffer * PAGE_BYTES;
      pages.set(id.join(), { id, bytes: pool.subarray(at, at + PAGE_BYTES) });
    }
    return pages;
  }

  /**
   * Each backend then drops its cached catalogs, plans and file sizes when its next transaction begins, as it
   * does after it has missed too many invalidations.
   * @param pids of backends that have a database
   */
  resetCaches(pids: Iterable<number>): void {
    for (const reader of this.#readersOf(pids)) this.#notify(reader, true);
  }

  /** Each backend then drops what it knows of these relations and their files, as after a truncation. */
  invalidate(relations: readonly Relation[], pids: Iterable<number>): void {
    const module = this.#module;
    const { from } = this.#readers;
    let end = module.word(from + Queue.end);
    for (const { database, oid } of relations) {
      const at = from + Queue.messages + (end % Queue.length) * Message.bytes;
      module.memory[at] = Message.id;
      module.setWord(at + Message.database, database);
      module.setWord(at + Message.relation, oid);
      end += 1;
    }
    module.setWord(from + Queue.end, end);
    for (const reader of this.#readersOf(pids))
      this.#notify(reader, end - module.word(reader + Reader.nextMessage) > Queue.length);
  }

  #notify(reader: number, resets: boolean): void {
    const { memory } = this.#module;
    if (resets) memory[reader + Reader.resetState] = 1;
    memory[reader + Reader.hasMessages] = 1;
  }

  /** The addresses of their entries in the queue of invalidations. */
  #readersOf(pids: Iterable<number>): readonly number[] {
    const left = new Set(pids);
    const readers: number[] = [];
    for (let at = this.#readers.from + Reader.first; at < this.#readers.to; at += Reader.bytes)
      if (left.delete(this.#module.word(at))) readers.push(at);
    if (left.size > 0) missingInPglite('its invalidations');
    return readers;
  }
}
