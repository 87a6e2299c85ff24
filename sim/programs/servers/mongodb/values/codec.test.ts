import {
  Binary,
  BSON,
  BSONRegExp,
  Code,
  Decimal128,
  Double,
  MaxKey,
  MinKey,
  ObjectId,
  Timestamp,
} from 'bson';
import { expect, test } from 'vitest';
import { MongoError } from '../errors.ts';
import { decode, encode, sizeOf } from './codec.ts';

const bytes = BSON.serialize(
  new Map<string, unknown>([
    ['b', [1, new Double(1), 1n, new Decimal128('1.0'), -0, NaN]],
    ['2', { $ref: 'é\0😀', $id: new ObjectId('0123456789abcdef01234567') }],
    ['1', [null, true, new Date(-1), new BSONRegExp('a', 'sx'), new Binary(Buffer.from('ab'), 0x80)]],
    [
      '',
      [
        new Timestamp({ t: 2 ** 31, i: 1 }),
        new MinKey(),
        new MaxKey(),
        new Code('x'),
        new Code('x', { a: 1 }),
      ],
    ],
  ]),
);

test('a document keeps its types and its order of fields', () => {
  const doc = decode(Buffer.concat([Buffer.alloc(3), bytes]), 3);
  expect([...doc.keys()]).toEqual(['b', '2', '1', '']);
  expect(Buffer.from(encode(doc))).toEqual(Buffer.from(bytes));
  expect(sizeOf(doc)).toBe(bytes.length);
});

test('bytes that end early are invalid', () => {
  for (let length = 0; length < bytes.length; length++)
    expect(() => decode(bytes.subarray(0, length))).toThrow(expect.objectContaining({ code: 22 }));
});

test('a damaged byte gives a document or an error of the server', () => {
  const errors = [...bytes.keys()].flatMap((at) =>
    [0, 0x7f, 0xff].flatMap((byte) => {
      try {
        decode(Uint8Array.from(bytes).fill(byte, at, at + 1));
        return [];
      } catch (error) {
        return [error];
      }
    }),
  );
  expect(errors.length).toBeGreaterThan(100);
  expect(errors.filter((error) => !(error instanceof MongoError))).toEqual([]);
});

test('nesting has a limit', () => {
  const nested = (depth: number): object => (depth === 0 ? {} : { a: nested(depth - 1) });
  expect(decode(BSON.serialize(nested(200))).size).toBe(1);
  expect(() => decode(BSON.serialize(nested(201)))).toThrow('exceeds maximum nested object depth');
});
