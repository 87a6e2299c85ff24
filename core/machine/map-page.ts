/**
 * A page of a `SortedMap`. It can pack its entries into one buffer. As objects, a million entries would keep
 * each full garbage collection busy for longer than an election timeout.
 */
import { ByteReader, ByteWriter, getU32 } from '../bytes.ts';
import { brokenInvariant, defined } from '../assert.ts';
import { byCodeUnit } from '../text/by-code-unit.ts';
import { compareWrittenText, readText, writeText } from './plain-data.ts';

/** The format of a map's values, in snapshots and in packed pages. */
export interface ValueCodec<Value> {
  write(writer: ByteWriter, value: Value): void;
  read(reader: ByteReader, key: string): Value;
  /** Small values share a buffer. Each other one gets its own, so that packing a page does not copy it. */
  isSmall(value: Value): boolean;
}

export interface MapEntry<Value> {
  readonly key: string;
  readonly value: Value;
}

/** An entry whose value is not small. It is kept outside the heap (off-heap.ts says why). */
class LargeEntry<Value> implements MapEntry<Value> {
  readonly key: string;
  readonly bytes: Uint8Array;
  readonly #codec: ValueCodec<Value>;

  constructor(codec: ValueCodec<Value>, { key, value }: MapEntry<Value>) {
    scratch.reset();
    codec.write(scratch, value);
    this.key = key;
    this.bytes = scratch.finish();
    this.#codec = codec;
  }

  get value(): Value {
    return this.#codec.read(new ByteReader(this.bytes), this.key);
  }
}

/** An entry, or the offset at which it is packed. Its length in bytes comes before that offset. */
type Slot<Value> = MapEntry<Value> | number;
const lengthBytes = 4;

/**
 * Room for later writes. When it is used up, the page is packed again. That copies each byte and visits each
 * slot, so the room grows with both.
 */
function spareBytes(packedBytes: number, slots: number): number {
  return Math.max(Math.ceil(packedBytes / 4), 16 * slots);
}

const scratch = new ByteWriter();

export class MapPage<Value> {
  readonly #codec: ValueCodec<Value>;
  /** In the order of their keys. */
  #slots: Slot<Value>[];
  /** Bytes are only appended, so copies of the page share them. `null`: the page is not packed. */
  #packed: ByteWriter | null = null;
  /** A snapshot may still read this page, so it must not change. */
  isFrozen = false;

  constructor(codec: ValueCodec<Value>, entries: MapEntry<Value>[] = []) {
    this.#codec = codec;
    this.#slots = entries;
  }

  get length(): number {
    return this.#slots.length;
  }

  /** The index of a key. If the page lacks it, the result is negative: `~index` of where it belongs. */
  search(key: string): number {
    let from = 0;
    for (let above = this.#slots.length; from < above;) {
      const middle = (from + above) >>> 1;
      const slot = this.#slotAt(middle);
      const order =
        typeof slot === 'number'
          ? compareWrittenText(this.#packedBytes(), slot, key)
          : byCodeUnit(slot.key, key);
      if (order === 0) return middle;
      if (order < 0) from = middle + 1;
      else above = middle;
    }
    return ~from;
  }

  at(index: number): MapEntry<Value> {
    const slot = this.#slotAt(index);
    return typeof slot === 'number' ? this.#decode(slot) : slot;
  }

  *entries(from = 0): Generator<MapEntry<Value>, void> {
    for (let index = from; index < this.length; index += 1) yield this.at(index);
  }

  insert(index: number, entry: MapEntry<Value>): void {
    this.#writableSlots().splice(index, 0, entry);
    this.#packEntry(index, entry);
  }

  replace(index: number, entry: MapEntry<Value>): void {
    this.#writableSlots()[index] = entry;
    this.#packEntry(index, entry);
  }

  remove(index: number): void {
    this.#writableSlots().splice(index, 1);
  }

  /** A copy that is not frozen. */
  slice(start = 0, end = this.length): MapPage<Value> {
    const copy = new MapPage(this.#codec);
    copy.#slots = this.#slots.slice(start, end);
    copy.#packed = this.#packed;
    return copy;
  }

  /** Moves all small entries into a new buffer. Later entries go there, too. */
  pack(): void {
    const slots = this.#writableSlots();
    scratch.reset();
    for (let index = 0; index < slots.length; index += 1) {
      if (!(slots[index] instanceof LargeEntry)) slots[index] = this.#addToScratch(index);
    }
    this.#packed = new ByteWriter(scratch.length + spareBytes(scratch.length, slots.length));
    this.#packed.raw(scratch.buffer.subarray(0, scratch.length));
  }

  /** Writes the key and the value of an entry. */
  write(writer: ByteWriter, index: number): void {
    const slot = this.#slotAt(index);
    if (typeof slot === 'number') {
      const buffer = this.#packedBytes();
      writer.rawPart(buffer, slot, getU32(buffer, slot - lengthBytes));
    } else {
      writeText(writer, slot.key);
      if (slot instanceof LargeEntry) writer.raw(slot.bytes);
      else this.#codec.write(writer, slot.value);
    }
  }

  #packEntry(index: number, entry: MapEntry<Value>): void {
    if (!this.#codec.isSmall(entry.value)) {
      this.#slots[index] = new LargeEntry(this.#codec, entry);
      return;
    }
    const packed = this.#packed;
    if (packed === null) return;
    scratch.reset();
    const offset = this.#addToScratch(index);
    if (packed.length + scratch.length > packed.buffer.length) return this.pack();
    this.#slots[index] = packed.length + offset;
    packed.rawPart(scratch.buffer, 0, scratch.length);
  }

  /** @returns the entry's offset there */
  #addToScratch(index: number): number {
    scratch.u32(0);
    const offset = scratch.length;
    this.write(scratch, index);
    scratch.patchU32(offset - lengthBytes, scratch.length - offset);
    return offset;
  }

  #writableSlots(): Slot<Value>[] {
    if (this.isFrozen) throw brokenInvariant('a page was changed while a snapshot may read it');
    return this.#slots;
  }

  #slotAt(index: number): Slot<Value> {
    return defined(this.#slots[index], 'the index is within the page');
  }

  #packedBytes(): Uint8Array {
    return defined(this.#packed, 'only a packed page has offsets').buffer;
  }

  #decode(offset: number): MapEntry<Value> {
    return readEntry(new ByteReader(this.#packedBytes(), offset), this.#codec);
  }
}

/** Reads what `MapPage.write` wrote. */
export function readEntry<Value>(reader: ByteReader, codec: ValueCodec<Value>): MapEntry<Value> {
  const key = readText(reader);
  return { key, value: codec.read(reader, key) };
}
