import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { crc32c } from '../bytes.ts';
import type { EntryKind } from '../observe.ts';
import { headerBytes, RecordHeader, RecordHeaders, littleEndianWords } from './record.ts';
import type { RecordKind } from './record.ts';

const word = fc.integer({ min: 0, max: 0xffffffff });

function headers(
  number: fc.Arbitrary<number>,
  kinds: readonly RecordKind[],
  entryKinds: readonly EntryKind[],
): fc.Arbitrary<RecordHeader & { file: number }> {
  return fc.record({
    file: fc.oneof(fc.nat(2), word),
    durableSequence: number,
    term: number,
    votedFor: fc.integer({ min: -1, max: 9 }),
    sequence: number,
    kind: fc.constantFrom(...kinds),
    entryKind: fc.constantFrom(...entryKinds),
    index: number,
    entryTerm: number,
    length: fc.nat(),
    bodySum: fc.integer(),
  });
}
/** As most are, and as they may be: they are not summed in the same way. */
const header = fc.oneof(
  headers(fc.oneof(fc.nat(2), word), ['entry'], ['command']),
  headers(fc.maxSafeNat(), ['entry', 'truncate', 'state'], ['command', 'configuration', 'snapshot', 'noop']),
);
const identity = fc.record({ group: fc.oneof(fc.nat(9), word), replica: fc.oneof(fc.nat(9), word) });

/** Several headers, one behind the other: what they have in common is summed once. */
test('a record header is decoded as it was encoded, with the CRC32C of the record', async () => {
  await fc.assert(
    fc.property(identity, fc.array(header, { minLength: 1, maxLength: 6 }), (whose, wanted) => {
      const bytes = new Uint8Array(wanted.length * headerBytes);
      const view = new DataView(bytes.buffer);
      const words = new Int32Array(bytes.buffer);
      const writer = new RecordHeaders(whose);
      const reader = new RecordHeaders(whose);
      const read = new RecordHeader();
      wanted.forEach(({ file, ...header }, i) => {
        const at = i * headerBytes;
        const { durableSequence, term, votedFor, sequence, kind, entryKind, index, entryTerm } = header;
        const { length, bodySum } = header;
        const stamp = { file, durableSequence, term, votedFor };
        writer.put(words, at, stamp, sequence, kind, entryKind, index, entryTerm, length, bodySum);
        expect(view.getInt32(at + 4, true)).toBe(crc32c(bytes, at + 8, at + headerBytes));
        expect(reader.read(words, at, file, read)).toBe(true);
        expect(read).toEqual(header);
      });
    }),
  );
});

test('a record header with any flipped bit is refused', () => {
  const bytes = new Uint8Array(headerBytes);
  const records = new RecordHeaders({ group: 0, replica: 2 });
  const stamp = { file: 3, durableSequence: 41, term: 7, votedFor: -1 };
  const words = new Int32Array(bytes.buffer);
  records.put(words, 0, stamp, 42, 'entry', 'command', 40, 7, 56, 0xdeadbeef);
  const read = new RecordHeader();
  const isRead = (): boolean => records.read(words, 0, 3, read);
  for (let bit = 0; bit < headerBytes * 8; bit += 1) {
    const at = bit >>> 3;
    bytes[at] = (bytes[at] as number) ^ (1 << (bit & 7));
    expect(isRead()).toBe(false);
    bytes[at] = (bytes[at] as number) ^ (1 << (bit & 7));
  }
  expect(isRead()).toBe(true);
});

test('words are read at any offset', () => {
  const bytes = Uint8Array.of(9, 1, 2, 3, 0x84, 5, 0, 0, 0, 7);
  expect([...littleEndianWords(bytes.subarray(1))]).toEqual([0x84030201 | 0, 5]);
  expect([...littleEndianWords(bytes.slice(1))]).toEqual([0x84030201 | 0, 5]);
});
