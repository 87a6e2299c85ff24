/** Collects the records of one write in a buffer, and counts their sequence. */
import { brokenInvariant } from '../assert.ts';
import type { EntryKind } from '../observe.ts';
import type { Entry } from '../raft/entry.ts';
import { alignment, headerBytes, putSegmentHeader, recordBytes, RecordHeaders } from './record.ts';
import type { RecordKind, SegmentHeader, Stamp, WalIdentity } from './record.ts';
import type { UnvouchedRecord } from './recovery.ts';

/** Largest write for which a view of the buffer is kept. */
const viewedMax = 512;

export class RecordBuffer {
  /** Length of the records in the buffer. */
  length = 0;
  lastSequence = 0;

  readonly #identity: WalIdentity;
  readonly #headers: RecordHeaders;
  #stamp: Stamp = { durableSequence: 0, file: 0, term: 0, votedFor: -1 };
  #buffer = new Uint8Array(1024);
  #words = new Int32Array(this.#buffer.buffer);
  /**
   * Views of the buffer's start, by length. Creating one costs more than writing what it shows, and lengths
   * recur.
   */
  #views: (Uint8Array | undefined)[] = [];

  constructor(identity: WalIdentity) {
    this.#identity = identity;
    this.#headers = new RecordHeaders(identity);
  }

  /** Starts a batch for the current segment. @param stamp what its records have in common */
  startBatch(stamp: Stamp): void {
    this.#stamp = stamp;
    this.length = 0;
  }

  startSegment(header: SegmentHeader): void {
    // A new object, because V8 reads stamps of one shape faster.
    const { durableSequence, file, term, votedFor } = header;
    this.#stamp = { durableSequence, file, term, votedFor };
    this.lastSequence = header.firstSequence - 1;
    putSegmentHeader(this.#words, this.#identity, header);
    this.length = headerBytes;
  }

  /** Repeats a record of an older segment in this one. */
  repeat({ header, body }: UnvouchedRecord): void {
    const { durableSequence, term, votedFor } = header;
    this.#stamp = { durableSequence, file: this.#stamp.file, term, votedFor };
    this.put(header.kind, header.entryKind, header.index, header.entryTerm, body, header.bodySum);
  }

  /** @param after index of the entry before them. @returns the index of the last one */
  putEntries(entries: readonly Entry[], after: number): number {
    let last = after;
    for (let i = 0; i < entries.length; i += 1) last = this.putEntry(entries[i] as Entry, last);
    return last;
  }

  putEntry({ kind, index, term, body, sum }: Entry, after: number): number {
    if (index !== after + 1) throw brokenInvariant(`entry ${index} written after ${after}`);
    this.put('entry', kind, index, term, body, sum);
    return index;
  }

  put(
    kind: RecordKind,
    entryKind: EntryKind,
    index: number,
    entryTerm: number,
    body: Uint8Array,
    bodySum: number,
  ): void {
    const { length } = body;
    const start = this.length;
    const end = start + recordBytes(length);
    if (end > this.#buffer.length) this.#grow(end);
    const buffer = this.#buffer;
    const words = this.#words;
    // Zero the bytes up to the alignment. Header and body overwrite theirs.
    words[(end >>> 2) - 2] = 0;
    words[(end >>> 2) - 1] = 0;
    this.lastSequence += 1;
    this.#headers.put(
      words,
      start,
      this.#stamp,
      this.lastSequence,
      kind,
      entryKind,
      index,
      entryTerm,
      length,
      bodySum,
    );
    const bodyStart = start + headerBytes;
    // For a few bytes, a loop is faster than `set`.
    if (length > 16) buffer.set(body, bodyStart);
    else for (let i = 0; i < length; i += 1) buffer[bodyStart + i] = body[i] as number;
    this.length = end;
  }

  /** A buffer that starts with the records: a view of them if they are short, as most are. */
  bytes(): Uint8Array {
    const buffer = this.#buffer;
    const { length } = this;
    return length > viewedMax ? buffer : (this.#views[length / alignment] ??= buffer.subarray(0, length));
  }

  #grow(needed: number): void {
    const larger = new Uint8Array(Math.max(needed, this.#buffer.length * 2));
    larger.set(this.#buffer.subarray(0, this.length));
    this.#buffer = larger;
    this.#words = new Int32Array(larger.buffer);
    this.#views = [];
  }
}
