/**
 * The bytes of records and of segment headers.
 *
 * - File, group and replica tell a record from one that the disk wrote to the wrong place.
 * - `durableSequence` says what was durable when the record was written. So recovery tells a torn tail from
 *   rot (recovery.ts).
 * - Term and vote are in every record, so that the last good one restores them.
 * - The header has its own checksum, because its length leads to the next record even if the body is damaged.
 *
 * | offset | record | segment header |
 * |---|---|---|
 * | 0 | magic | magic |
 * | 4 | CRC32C of the rest of the header | CRC32C of the rest of the header |
 * | 8 | sequence | first sequence |
 * | 16 | durable sequence | durable sequence |
 * | 24 | file | file |
 * | 28 | group | group |
 * | 32 | replica | replica |
 * | 36 | kind, of the entry too | format |
 * | 40 | length of the body | cut |
 * | 44 | CRC32C of the body | |
 * | 48 | current term | current term |
 * | 56 | vote (−1 none) | vote (−1 none) |
 * | 60 | (zero) | 1: repairing |
 * | 64 | index of the entry, or first index truncated | base |
 * | 72 | term of the entry | term at base |
 *
 * Both have 80 bytes. The body of a record follows, padded with zeros to the next multiple of 8.
 */
import { crc32c, crc32cOfWords, makeCrcTables } from '../bytes.ts';
import type { EntryKind } from '../observe.ts';

/** Length in bytes of the header of a record or segment. */
export const headerBytes = 80;
/** Records start at multiples of this. */
export const alignment = 8;

const recordMagic = 0x5247_4c53; // "SLGR"
const segmentMagic = 0x5347_4c53; // "SLGS"
const format = 1;
/** In words, like the next two. The checksum covers the words after it. */
const headerWords = headerBytes / 4;
const summedFrom = 2;
const summedWords = headerWords - summedFrom;
const twoTo32 = 4_294_967_296;
const machineIsLittleEndian = new Uint8Array(Int32Array.of(1).buffer)[0] === 1;

/** A record adds an entry, removes entries from an index on, or only has term and vote. */
export type RecordKind = 'entry' | 'truncate' | 'state';

/** The replica that a log belongs to. */
export interface WalIdentity {
  readonly group: number;
  readonly replica: number;
}

/** All records of one batch carry the same stamp. */
export interface Stamp {
  readonly durableSequence: number;
  readonly file: number;
  readonly term: number;
  /** −1 for none. */
  readonly votedFor: number;
}

/** The header of a record. Decoding reuses one object: copy what you keep. */
export class RecordHeader {
  sequence = 0;
  durableSequence = 0;
  kind: RecordKind = 'state';
  /** Only for an entry. */
  entryKind: EntryKind = 'noop';
  /** Length of the body in bytes. */
  length = 0;
  bodySum = 0;
  term = 0;
  votedFor = -1;
  index = 0;
  entryTerm = 0;
}

export interface SegmentHeader {
  /** Number of the segment; the newest has the highest. */
  readonly file: number;
  readonly firstSequence: number;
  /**
   * All records up to here were durable. This includes the first ones of the segment, because it gets its
   * name only when it is complete.
   */
  readonly durableSequence: number;
  /**
   * Records of older segments count only below this sequence. 1: none counts, and the log starts at `base`.
   */
  readonly cut: number;
  readonly term: number;
  readonly votedFor: number;
  readonly base: number;
  readonly baseTerm: number;
  /**
   * The replica has lost acknowledged entries, and does not vote until it has rejoined. Only the newest
   * segment's mark counts.
   */
  readonly repairing: boolean;
}

const recordKinds: readonly RecordKind[] = ['entry', 'truncate', 'state'];
const entryKinds: readonly EntryKind[] = ['command', 'configuration', 'snapshot', 'noop'];

function codeOf(kind: EntryKind): number {
  return kind === 'command' ? 0 : kind === 'configuration' ? 1 : kind === 'snapshot' ? 2 : 3;
}

export function recordBytes(length: number): number {
  return headerBytes + alignUp(length);
}

/** The next multiple of the alignment. */
export function alignUp(offset: number): number {
  return (offset + alignment - 1) & -alignment;
}

/** The whole words of `bytes`, little-endian as on disk: a view if possible, else a copy. */
export function littleEndianWords(bytes: Uint8Array): Int32Array {
  const count = bytes.length >>> 2;
  if (machineIsLittleEndian && bytes.byteOffset % 4 === 0)
    return new Int32Array(bytes.buffer, bytes.byteOffset, count);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  return Int32Array.from({ length: count }, (_, i) => view.getInt32(i * 4, true));
}

/** The number whose lower word is `words[at]`. */
function wideAt(words: Int32Array, at: number): number {
  const low = (words[at] as number) >>> 0;
  const high = (words[at + 1] as number) >>> 0;
  // `ByteReader.u53` says why small numbers are treated apart.
  return high === 0 ? low : high * twoTo32 + low;
}

function upperWord(value: number): number {
  return value < twoTo32 ? 0 : Math.floor(value / twoTo32);
}

/** Table k is for the byte of a header that k bytes follow. */
const sumTables = makeCrcTables(summedWords * 4);
const sumOfZeros = crc32cOfWords(new Int32Array(summedWords), 0, summedWords);

/**
 * Computes what the word `at` (counted from `summedFrom`) adds to a header's checksum, by exclusive or.
 * CRC32C is linear, so this depends only on the word and its place. The common words of several records are
 * summed once, and zeros add nothing.
 */
function shareOf(at: number, word: number): number {
  const last = (summedWords - 1 - at) * 1024;
  return (
    (sumTables[last + 768 + (word & 0xff)] as number) ^
    (sumTables[last + 512 + ((word >>> 8) & 0xff)] as number) ^
    (sumTables[last + 256 + ((word >>> 16) & 0xff)] as number) ^
    (sumTables[last + (word >>> 24)] as number)
  );
}

function sumOfHeader(words: Int32Array, at: number): number {
  return crc32cOfWords(words, at + summedFrom, at + headerWords);
}

/** Converts a header to the byte order on disk. */
function makeLittleEndian(words: Int32Array, at: number): void {
  if (machineIsLittleEndian) return;
  const view = new DataView(words.buffer, words.byteOffset);
  for (let i = at; i < at + headerWords; i += 1) view.setInt32(i * 4, words[i] as number, true);
}

/** Whether a header belongs to this log and segment. */
function isOf(words: Int32Array, at: number, { group, replica }: WalIdentity, file: number): boolean {
  return (
    (words[at + 6] as number) >>> 0 === file &&
    (words[at + 7] as number) >>> 0 === group &&
    (words[at + 8] as number) >>> 0 === replica
  );
}

export function putSegmentHeader(words: Int32Array, identity: WalIdentity, header: SegmentHeader): void {
  const { firstSequence, durableSequence, cut, term, base, baseTerm } = header;
  words[0] = segmentMagic;
  words[2] = firstSequence;
  words[3] = upperWord(firstSequence);
  words[4] = durableSequence;
  words[5] = upperWord(durableSequence);
  words[6] = header.file;
  words[7] = identity.group;
  words[8] = identity.replica;
  words[9] = format;
  words[10] = cut;
  words[11] = upperWord(cut);
  words[12] = term;
  words[13] = upperWord(term);
  words[14] = header.votedFor;
  words[15] = header.repairing ? 1 : 0;
  words[16] = base;
  words[17] = upperWord(base);
  words[18] = baseTerm;
  words[19] = upperWord(baseTerm);
  words[1] = sumOfHeader(words, 0);
  makeLittleEndian(words, 0);
}

/** The header of segment `file`; `null` if it is incomplete, damaged, or of another log. */
export function readSegmentHeader(
  words: Int32Array,
  identity: WalIdentity,
  file: number,
): SegmentHeader | null {
  if (words.length < headerWords || words[0] !== segmentMagic) return null;
  if (words[1] !== sumOfHeader(words, 0)) return null;
  if (words[9] !== format || !isOf(words, 0, identity, file)) return null;
  return {
    file,
    firstSequence: wideAt(words, 2),
    durableSequence: wideAt(words, 4),
    cut: wideAt(words, 10),
    term: wideAt(words, 12),
    votedFor: words[14] as number,
    base: wideAt(words, 16),
    baseTerm: wideAt(words, 18),
    repairing: words[15] === 1,
  };
}

/** Writes and reads the headers of one log's records. */
export class RecordHeaders {
  readonly #identity: WalIdentity;
  /**
   * From the last record. Most records have the same, so their share of the checksum is kept, with group and
   * replica.
   */
  #file = 0;
  #term = 0;
  #votedFor = 0;
  #commonSum: number;

  constructor(identity: WalIdentity) {
    this.#identity = identity;
    this.#commonSum = sumOfZeros ^ shareOf(5, identity.group) ^ shareOf(6, identity.replica);
  }

  /**
   * Writes a record's header at `offset`, a multiple of the alignment. The caller adds the body and its
   * padding.
   * @param bodySum CRC32C of the body
   */
  put(
    words: Int32Array,
    offset: number,
    stamp: Stamp,
    sequence: number,
    kind: RecordKind,
    entryKind: EntryKind,
    index: number,
    entryTerm: number,
    length: number,
    bodySum: number,
  ): void {
    const at = offset >>> 2;
    const kinds = (kind === 'entry' ? 0 : kind === 'truncate' ? 1 : 2) | (codeOf(entryKind) << 8);
    words[at] = recordMagic;
    words[at + 2] = sequence;
    words[at + 3] = upperWord(sequence);
    words[at + 4] = stamp.durableSequence;
    words[at + 5] = upperWord(stamp.durableSequence);
    words[at + 6] = stamp.file;
    words[at + 7] = this.#identity.group;
    words[at + 8] = this.#identity.replica;
    words[at + 9] = kinds;
    words[at + 10] = length;
    words[at + 11] = bodySum;
    words[at + 12] = stamp.term;
    words[at + 13] = upperWord(stamp.term);
    words[at + 14] = stamp.votedFor;
    words[at + 15] = 0;
    words[at + 16] = index;
    words[at + 17] = upperWord(index);
    words[at + 18] = entryTerm;
    words[at + 19] = upperWord(entryTerm);
    words[at + 1] = this.#sumOf(words, at);
    makeLittleEndian(words, at);
  }

  /**
   * Decodes the record header at `offset`, a multiple of the alignment, into `into`.
   * @returns whether there is a good header of this file; if not, `into` is unchanged
   */
  read(words: Int32Array, offset: number, file: number, into: RecordHeader): boolean {
    const at = offset >>> 2;
    if (at + headerWords > words.length || words[at] !== recordMagic) return false;
    if (!isOf(words, at, this.#identity, file)) return false;
    if (words[at + 1] !== this.#sumOf(words, at)) return false;
    const kinds = words[at + 9] as number;
    const kind = recordKinds[kinds & 0xff];
    const entryKind = entryKinds[(kinds >>> 8) & 0xff];
    if (kind === undefined || entryKind === undefined) return false;
    into.sequence = wideAt(words, at + 2);
    into.durableSequence = wideAt(words, at + 4);
    into.kind = kind;
    into.entryKind = entryKind;
    into.length = (words[at + 10] as number) >>> 0;
    into.bodySum = words[at + 11] as number;
    into.term = wideAt(words, at + 12);
    into.votedFor = words[at + 14] as number;
    into.index = wideAt(words, at + 16);
    into.entryTerm = wideAt(words, at + 18);
    return true;
  }

  /** Checksum of a header with this log's group and replica. */
  #sumOf(words: Int32Array, at: number): number {
    // The following words are all zero in the entry of a command: upper words of numbers, the kinds, and
    // padding.
    const seldom =
      (words[at + 3] as number) |
      (words[at + 5] as number) |
      (words[at + 9] as number) |
      (words[at + 13] as number) |
      (words[at + 15] as number) |
      (words[at + 17] as number) |
      (words[at + 19] as number);
    if (seldom !== 0) return sumOfHeader(words, at);
    this.#sumCommon(words[at + 6] as number, words[at + 12] as number, words[at + 14] as number);
    return (
      this.#commonSum ^
      shareOf(0, words[at + 2] as number) ^
      shareOf(2, words[at + 4] as number) ^
      shareOf(8, words[at + 10] as number) ^
      shareOf(9, words[at + 11] as number) ^
      shareOf(14, words[at + 16] as number) ^
      shareOf(16, words[at + 18] as number)
    );
  }

  #sumCommon(file: number, term: number, votedFor: number): void {
    if (file === this.#file && term === this.#term && votedFor === this.#votedFor) return;
    this.#file = file;
    this.#term = term;
    this.#votedFor = votedFor;
    const { group, replica } = this.#identity;
    this.#commonSum =
      sumOfZeros ^
      shareOf(4, file) ^
      shareOf(5, group) ^
      shareOf(6, replica) ^
      shareOf(10, term) ^
      shareOf(12, votedFor);
  }
}

/** Whether the body after a good header is complete and undamaged. */
export function bodyIsGood(
  bytes: Uint8Array,
  words: Int32Array,
  offset: number,
  { length, bodySum }: RecordHeader,
): boolean {
  const start = offset + headerBytes;
  const end = start + length;
  if (end > bytes.length) return false;
  const lastWord = end & -4;
  const sum = crc32cOfWords(words, start >>> 2, lastWord >>> 2);
  return crc32c(bytes, lastWord, end, sum) === bodySum;
}

/** Offset of the next record's magic number at or after `offset`; −1 for none. */
export function nextMagic(words: Int32Array, offset: number): number {
  for (let at = alignUp(offset) >>> 2; at < words.length; at += alignment / 4) {
    if (words[at] === recordMagic) return at * 4;
  }
  return -1;
}
