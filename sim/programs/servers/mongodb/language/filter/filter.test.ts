import { MaxKey, MinKey } from 'bson';
import { expect, test } from 'vitest';
import type { Doc } from '../../values/value.ts';
import { contextOf, dbl, dec, error, expectAnswer, sent } from '../answers.test-support.ts';
import { compileFilter } from '../index.ts';

const values = [
  1,
  dbl(2),
  NaN,
  9007199254740993n,
  null,
  'abc\n',
  [],
  [1],
  [1, 2],
  [[1]],
  [null],
  { b: 1 },
  {},
  [{ b: 1 }, { c: 1 }],
  [{ b: [1, 2] }],
  [[{ b: 1 }]],
  [3, { b: 2 }],
  [{ b: [] }],
];
const docs = sent<Doc[]>([{ _id: 0 }, ...values.map((a, index) => ({ _id: index + 1, a }))]);
const idsOf = (found: Doc[]) => found.map((doc) => doc.get('_id')!);

test('filters find what they find on the real server', () => {
  const answers: [unknown, unknown][] = [
    [{ a: 1 }, [1, 8, 9]],
    [{ a: null }, [0, 5, 11]],
    [{ a: [] }, [7]],
    [{ a: [1] }, [8, 10]],
    [{ 'a.b': null }, [0, 1, 2, 3, 4, 5, 6, 13, 14]],
    [{ 'a.b': { $ne: null } }, [7, 8, 9, 10, 11, 12, 15, 16, 17, 18]],
    [{ 'a.b': { $exists: false } }, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 13, 16]],
    [{ 'a.b': 1 }, [12, 14, 15]],
    [{ 'a.b': [1, 2] }, [15]],
    [{ 'a.b.c': null }, [0, 1, 2, 3, 4, 5, 6, 12, 13, 14, 17]],
    [{ 'a.0': 1 }, [8, 9]],
    [{ 'a.0': null }, [0, 1, 2, 3, 4, 5, 6, 11, 12, 13, 14, 15, 17, 18]],
    [{ 'a.1': null }, [0, 1, 2, 3, 4, 5, 6, 12, 13, 14, 15, 17, 18]],
    [{ 'a.0': { $exists: true } }, [8, 9, 10, 11, 14, 15, 16, 17, 18]],
    [{ 'a.0.b': 1 }, [14, 15, 16]],
    [{ 'a.0.b': null }, [0, 1, 2, 3, 4, 5, 6, 12, 13, 14, 15, 17, 18]],
    [{ 'a.0.0': 1 }, [10]],
    [{ a: { $gte: null } }, [0, 5, 11]],
    [{ a: { $gt: null } }, []],
    [{ a: { $lt: 2 } }, [1, 8, 9]],
    [{ a: { $gte: NaN } }, [3]],
    [{ a: { $gt: [1] } }, [9, 10, 14, 15, 16, 17, 18]],
    [{ a: { $gt: { b: 0 } } }, [12, 14, 15, 17, 18]],
    [{ a: { $gt: new MinKey() } }, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18]],
    [{ a: { $lt: new MaxKey() } }, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18]],
    [{ a: { $gt: 9007199254740992 } }, [4]],
    [{ a: dec('1.0') }, [1, 8, 9]],
    [{ a: { $in: [null, [], /^A/i] } }, [0, 5, 6, 7, 11]],
    [{ a: { $nin: [1, null] } }, [2, 3, 4, 6, 7, 10, 12, 13, 14, 15, 16, 17, 18]],
    [{ a: { $all: [1, 2] } }, [9]],
    [{ a: { $all: [] } }, []],
    [{ a: { $all: [[1]] } }, [8, 10]],
    [{ a: { $all: [{ $elemMatch: { b: 1 } }, { $elemMatch: { c: 1 } }] } }, [14]],
    [{ a: { $size: 1 } }, [8, 10, 11, 15, 16, 18]],
    [{ 'a.b': { $size: 2 } }, [15]],
    [{ a: { $type: 'array' } }, [7, 8, 9, 10, 11, 14, 15, 16, 17, 18]],
    [{ a: { $type: ['number', 10] } }, [1, 2, 3, 4, 5, 8, 9, 11, 17]],
    [{ a: { $mod: [2, 1] } }, [1, 4, 8, 9, 17]],
    [{ a: { $not: { $gt: 1 } } }, [0, 1, 3, 5, 6, 7, 8, 10, 11, 12, 13, 14, 15, 16, 18]],
    [{ a: { $elemMatch: { $gt: 1, $lt: 3 } } }, [9]],
    [{ a: { $elemMatch: { $eq: 1 } } }, [8, 9]],
    [{ a: { $elemMatch: { $ne: 1 } } }, [9, 10, 11, 14, 15, 16, 17, 18]],
    [{ a: { $elemMatch: {} } }, [10, 14, 15, 16, 17, 18]],
    [{ a: { $elemMatch: { b: null } } }, [10, 14, 16]],
    [{ a: { $elemMatch: { $elemMatch: { $eq: 1 } } } }, [10]],
    [{ a: { $elemMatch: { $or: [{ b: 1 }, { c: 1 }] } } }, [14, 15]],
    [{ a: { $bitsAllSet: [0] } }, [1, 4, 8, 9, 17]],
    [{ a: { $bitsAnyClear: 3 } }, [1, 2, 4, 8, 9]],
    [{ $nor: [{ a: 1 }, { a: null }] }, [2, 3, 4, 6, 7, 10, 12, 13, 14, 15, 16, 17, 18]],
    [{ $expr: { $eq: ['$a', null] } }, [5]],
    [{ $expr: { $lt: ['$a', null] } }, [0]],
    [{ $expr: '$a.b' }, [7, 8, 9, 10, 11, 12, 14, 15, 16, 17, 18]],
    [{ a: { $regex: '^a b # c', $options: 'x' } }, [6]],
    [{ a: { $regex: 'c$' } }, [6]],
    [{ a: { $regex: '\\Aab\\-?[[:alpha:]]\\Z' } }, [6]],
    [{ a: { $regex: '\\Qb\\E{1}c{|]|[]a]' } }, [6]],
    [{ a: { $regex: '[\\w-.]' } }, error(51091)],
    [{ a: { $regex: '(' } }, error(51091)],
    [{ a: { $regex: 'a', $options: 'g' } }, error(51108)],
    [{ a: /A/gi }, [6]],
    [{ a: { $options: 'i' } }, error(2)],
    [{ a: { $size: -1 } }, error(2)],
    [{ a: { $not: 1 } }, error(2)],
    [{ a: { $ne: /a/ } }, error(2)],
    [{ a: { $type: 'text' } }, error(2)],
    [{ a: { $gt: 1, b: 1 } }, error(2)],
    [{ $or: [] }, error(2)],
    [{ $not: { a: 1 } }, error(2)],
    [{ a: { constructor: 1 } }, []],
  ];
  for (const [question, answer] of answers)
    expectAnswer(question, () => idsOf(docs.filter(compileFilter(sent(question), contextOf()))), answer);
});

test.each([
  [{ $text: { $search: 'a' } }, 'the query operator $text'],
  [{ a: { $near: [0, 0] } }, 'the query operator $near'],
  [{ a: { $regex: 'a(?i:b)' } }, '"(?i" in a regular expression'],
])('%j is refused by name', (filter, name) => {
  expect(() => compileFilter(sent(filter), contextOf())).toThrow(`${name} cannot be simulated`);
});
