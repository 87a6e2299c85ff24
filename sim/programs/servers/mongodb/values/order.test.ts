import { Binary, BSONRegExp, Decimal128, MaxKey, MinKey, ObjectId, Timestamp } from 'bson';
import { expect, test } from 'vitest';
import { collatorOf, compare, keyOf } from './order.ts';
import type { Value } from './value.ts';
import { docOf, int } from './value.ts';

const dec = (text: string) => new Decimal128(text);

/** In rising order. The values of one row are equal. */
const rows: Value[][] = [
  [new MinKey()],
  [null],
  [NaN, dec('NaN')],
  [-Infinity, dec('-Infinity')],
  [dec('-1E+400')],
  [0, -0, int(0), dec('0.00')],
  [dec('0.1')],
  [0.1],
  [1, int(1), 1n, dec('1.0')],
  [2 ** 53, 2n ** 53n],
  [2n ** 53n + 1n, dec('9007199254740993.0')],
  ['1'],
  ['\uffff'],
  ['😀'],
  [docOf({ b: 1 }), docOf({ b: 1n })],
  [docOf({ a: 'x' })],
  [[]],
  [[1], [int(1)]],
  [new Binary(Buffer.from('b'))],
  [new Binary(Buffer.from('aa'))],
  [new ObjectId('0'.repeat(24))],
  [false],
  [new Date(-1), new Date(-1)],
  [new Timestamp({ t: 1, i: 1 })],
  [new BSONRegExp('a')],
  [new MaxKey()],
];

test('values have one order, and equal ones have one key', () => {
  const all = rows.flatMap((row, rank) => row.map((value) => ({ value, rank })));
  for (const a of all) {
    expect(all.map((b) => compare(a.value, b.value) || 0)).toEqual(
      all.map((b) => Math.sign(a.rank - b.rank)),
    );
    expect(all.map((b) => keyOf(a.value) === keyOf(b.value))).toEqual(all.map((b) => a.rank === b.rank));
  }
});

test('a language with an order of its own is refused by name', () => {
  expect(() => collatorOf(docOf({ locale: 'sv' }))).toThrow('the locale "sv" cannot be simulated');
});
