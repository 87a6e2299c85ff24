import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ByteReader, ByteWriter, crc32c, crc32cOfWords } from './bytes.ts';
import { anyText } from './text/any-text.test-support.ts';

/** The definition, bit by bit. */
function crcByBits(bytes: Uint8Array): number {
  let crc = -1;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc & 1) !== 0 ? (crc >>> 1) ^ 0x82f63b78 : crc >>> 1;
  }
  return ~crc;
}

describe('crc32c', () => {
  test('gives the known values of RFC 3720, B.4', () => {
    expect(crc32c(new TextEncoder().encode('123456789'))).toBe(0xe3069283 | 0);
    expect(crc32c(new Uint8Array(32))).toBe(0x8a9136aa | 0);
    expect(crc32c(new Uint8Array(32).fill(0xff))).toBe(0x62a8ab43);
    expect(crc32c(new Uint8Array(0))).toBe(0);
  });

  test('equals the definition for any range, at once or in parts', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 70 }), fc.nat(70), fc.nat(70), (bytes, a, b) => {
        const start = Math.min(a, bytes.length);
        const middle = Math.min(Math.max(start, b), bytes.length);
        expect(crc32c(bytes, start)).toBe(crcByBits(bytes.subarray(start)));
        expect(crc32c(bytes, middle, bytes.length, crc32c(bytes, start, middle))).toBe(crc32c(bytes, start));
      }),
    );
  });

  test('is the same for words as for their bytes', async () => {
    await fc.assert(
      fc.property(fc.int32Array({ maxLength: 20 }), fc.nat(20), (words, start) => {
        const bytes = new Uint8Array(words.length * 4);
        words.forEach((word, i) => new DataView(bytes.buffer).setInt32(i * 4, word, true));
        expect(crc32cOfWords(words, start, words.length)).toBe(crcByBits(bytes.subarray(start * 4)));
      }),
    );
  });
});

describe('ByteWriter and ByteReader', () => {
  test('read back what was written', async () => {
    await fc.assert(
      fc.property(
        fc.nat(255),
        fc.integer({ min: 0, max: 0xffffffff }),
        fc.integer({ min: -0x80000000, max: 0x7fffffff }),
        fc.integer({ min: 0, max: Number.MAX_SAFE_INTEGER }),
        fc.boolean(),
        fc.uint8Array({ maxLength: 100 }),
        anyText(100),
        (a, b, c, d, e, f, g) => {
          const writer = new ByteWriter(1);
          writer.u8(a);
          writer.u32(b);
          writer.i32(c);
          writer.u53(d);
          writer.flag(e);
          writer.bytes(f);
          writer.text(g);
          const reader = new ByteReader(writer.finish());
          expect([reader.u8(), reader.u32(), reader.i32(), reader.u53(), reader.flag()]).toEqual([
            a,
            b,
            c,
            d,
            e,
          ]);
          expect([...reader.bytes()]).toEqual([...f]);
          expect(reader.text()).toBe(g);
          expect(reader.left).toBe(0);
        },
      ),
    );
  });

  test.each(['ä', 'aä', '€'.repeat(100), '😀', 'a\ud800', '\udc00a'])('%j is written as UTF-8', (text) => {
    const writer = new ByteWriter(0);
    writer.text(text);
    writer.text(text);
    const reader = new ByteReader(writer.finish());
    const expected = new TextEncoder().encode(text);
    expect([reader.bytes(), reader.bytes(), reader.left]).toEqual([expected, expected, 0]);
  });

  test('a text keeps its byte order mark', () => {
    const writer = new ByteWriter();
    writer.text('\ufeffkey');
    expect(new ByteReader(writer.finish()).text()).toBe('\ufeffkey');
  });

  test('short texts are read correctly after any other text', async () => {
    const texts = fc.array(fc.string({ unit: fc.constantFrom('a', 'b', '\0', '\x01', 'ä'), maxLength: 9 }));
    await fc.assert(
      fc.property(texts, (written) => {
        const writer = new ByteWriter();
        for (const text of written) writer.text(text);
        const reader = new ByteReader(writer.finish());
        expect(written.map(() => reader.text())).toEqual(written);
      }),
      { numRuns: 300 },
    );
  });

  test('reading beyond the end throws, also with a damaged length', () => {
    const writer = new ByteWriter();
    writer.u32(1_000);
    expect(() => new ByteReader(writer.finish()).bytes()).toThrow(RangeError);
    expect(() => new ByteReader(writer.finish()).text()).toThrow(RangeError);
    expect(() => new ByteReader(writer.finish()).u53()).toThrow(RangeError);
  });
});
