/**
 * Older entries of a long log, in one buffer. An entry with its decoded command is about ten objects. With a
 * million keys the log has over 100,000 entries, and each full garbage collection would visit them all.
 */
import { BytePool } from '../byte-pool.ts';
import { ByteReader, ByteWriter, getU32 } from '../bytes.ts';
import { defined } from '../assert.ts';
import type { Entry } from './entry.ts';
import { usualSizes, type Sizes } from '../sizes.ts';

/** How a long log packs its older entries into buffers. */
export interface LogPacking {
  /** Entries that share one buffer: an integer from 1. */
  readonly blockEntries: number;
  /** Turns the body of a packed entry into its command, each time the entry is read. */
  readonly decode: (body: Uint8Array) => unknown;
}

/** An entry, or the block that holds it. */
export type LogSlot = Entry | PackedEntries;

/** A block is about one slice of work. So worlds with tiny slices pack their short logs, too. */
export function logPacking(sliceBytes: number, decode: LogPacking['decode']): LogPacking {
  return { blockEntries: Math.max(2, Math.floor(sliceBytes / usualSizes.packedBodyMax)), decode };
}

/** Whether the log keeps only this body, and decodes its command at each use. */
export function isLongBody(body: Uint8Array, { packedBodyMax }: Sizes): boolean {
  return body.length > packedBodyMax;
}

/** A log holds over a thousand entries. Decoded, long ones could fill the heap, even if all write one key. */
export function withCommandOffHeap(entry: Entry, decode: LogPacking['decode'], sizes: Sizes): Entry {
  return isLongBody(entry.body, sizes) && entry.kind === 'command' ? decodedAtEachUse(entry, decode) : entry;
}

function decodedAtEachUse({ index, term, kind, body, sum }: Entry, decode: LogPacking['decode']): Entry {
  return {
    index,
    term,
    kind,
    body,
    sum,
    get command(): unknown {
      return decode(body);
    },
  };
}

const scratch = new ByteWriter();
const pool = new BytePool();

/** Commands of one term. A block never changes. */
class PackedEntries {
  readonly kind = 'packed';
  readonly term: number;
  readonly #first: number;
  /** By `index - first`. */
  readonly #offsets: number[] = [];
  readonly #bytes: Uint8Array;
  readonly #decode: LogPacking['decode'];

  constructor(entries: readonly Entry[], decode: LogPacking['decode']) {
    const first = defined(entries[0], 'a block has an entry');
    this.term = first.term;
    this.#first = first.index;
    this.#decode = decode;
    scratch.reset();
    for (const { index, sum, body } of entries) {
      this.#offsets[index - this.#first] = scratch.length;
      scratch.u32(body.length);
      scratch.i32(sum);
      scratch.raw(body);
    }
    this.#bytes = pool.copyOf(scratch);
  }

  bodyBytesAt(index: number): number {
    return getU32(this.#bytes, defined(this.#offsets[index - this.#first], 'the entry is in this block'));
  }

  at(index: number): Entry {
    const reader = new ByteReader(this.#bytes, this.#offsets[index - this.#first]);
    const length = reader.u32();
    const sum = reader.i32();
    const body = this.#bytes.subarray(reader.offset, reader.offset + length);
    return { index, term: this.term, kind: 'command', body, sum, command: this.#decode(body) };
  }
}

/** Packs the small commands of the first slot's term. The other slots stay as they are. */
export function packBlock(
  slots: readonly LogSlot[],
  decode: LogPacking['decode'],
  sizes: Sizes,
): readonly LogSlot[] {
  const fits = (slot: LogSlot): slot is Entry =>
    slot.kind === 'command' && slot.term === slots[0]?.term && !isLongBody(slot.body, sizes);
  if (!slots.some(fits)) return slots;
  const block = new PackedEntries(slots.filter(fits), decode);
  return slots.map((slot) => (fits(slot) ? block : slot));
}

export function entryIn(slot: LogSlot, index: number): Entry {
  return slot.kind === 'packed' ? slot.at(index) : slot;
}

export function* entriesIn(slots: readonly LogSlot[], first: number): Generator<Entry, void> {
  for (const [i, slot] of slots.entries()) yield entryIn(slot, first + i);
}
