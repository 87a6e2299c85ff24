/**
 * The bytes of the journal. A segment is a row of frames, and a frame holds the writes that one fsync covers.
 *
 * | offset | frame |
 * |---|---|
 * | 0 | magic |
 * | 4 | CRC32C of the segment's name and of the rest of the frame |
 * | 8 | offset of the frame in its segment |
 * | 12 | length of the frame |
 * | 16 | for each write: path, offset in that file, bytes |
 *
 * Name and offset tell a frame from one that the disk wrote to the wrong place, or left over from an older
 * segment.
 */
import { ByteReader, ByteWriter, crc32c, getU32 } from '../../bytes.ts';

const magic = 0x314a_4753; // "SGJ1"
const headerBytes = 16;
/** The offsets of the header's fields. The sum covers all that follows it. */
const field = { sum: 4, offset: 8, length: 12 } as const;

/** Bytes that a member appended to one of its files. */
export interface JournalWrite {
  readonly path: string;
  readonly offset: number;
  readonly bytes: Uint8Array;
}

export interface JournalSegment {
  readonly name: string;
  readonly bytes: Uint8Array;
}

export interface JournalContent {
  /** All writes before the first bad frame, in order. */
  readonly writes: readonly JournalWrite[];
  /** The bad frame had been durable, so acknowledged writes may be lost. */
  readonly isDamaged: boolean;
}

function sumOfName(name: string): number {
  const writer = new ByteWriter(64);
  writer.text(name);
  return writer.sum();
}

/** Encodes the frames of one segment. */
export class FrameEncoder {
  /** Length of the segment with all frames so far. */
  end = 0;
  readonly #nameSum: number;
  readonly #writer = new ByteWriter();

  constructor(name: string) {
    this.#nameSum = sumOfName(name);
  }

  /** @returns the next frame, valid until the next call */
  encode(writes: readonly JournalWrite[]): Uint8Array {
    const writer = this.#writer;
    writer.reset();
    for (const word of [magic, 0, this.end, 0]) writer.u32(word);
    for (const { path, offset, bytes } of writes) {
      writer.text(path);
      writer.u53(offset);
      writer.bytes(bytes);
    }
    writer.patchU32(field.length, writer.length);
    writer.patchU32(field.sum, crc32c(writer.buffer, field.offset, writer.length, this.#nameSum));
    this.end += writer.length;
    return writer.buffer.subarray(0, writer.length);
  }
}

/** The end of the frame at this offset; −1 if there is no good one. */
function frameEnd(bytes: Uint8Array, at: number, nameSum: number): number {
  if (getU32(bytes, at) !== magic || getU32(bytes, at + field.offset) !== at) return -1;
  const end = at + getU32(bytes, at + field.length);
  if (end < at + headerBytes || end > bytes.length) return -1;
  return crc32c(bytes, at + field.offset, end, nameSum) >>> 0 === getU32(bytes, at + field.sum) ? end : -1;
}

function hasFrameAfter(bytes: Uint8Array, bad: number, nameSum: number): boolean {
  for (let at = bad + 1; at < bytes.length; at += 1) if (frameEnd(bytes, at, nameSum) >= 0) return true;
  return false;
}

/**
 * Reads the journal up to its first bad frame. A frame or a segment is started only after the fsync of the
 * frame before. So a bad frame is damaged if one of them follows it. Otherwise it is torn, and nobody was
 * told that it is durable.
 * @param segments oldest first
 */
export function readJournal(segments: readonly JournalSegment[]): JournalContent {
  const writes: JournalWrite[] = [];
  for (const [place, { name, bytes }] of segments.entries()) {
    const nameSum = sumOfName(name);
    for (let at = 0; at < bytes.length;) {
      const end = frameEnd(bytes, at, nameSum);
      if (end < 0)
        return { writes, isDamaged: place < segments.length - 1 || hasFrameAfter(bytes, at, nameSum) };
      const reader = new ByteReader(bytes, at + headerBytes, end);
      while (reader.left > 0)
        writes.push({ path: reader.text(), offset: reader.u53(), bytes: reader.bytes() });
      at = end;
    }
  }
  return { writes, isDamaged: false };
}
