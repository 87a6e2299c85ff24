import { expect, test } from 'vitest';
import type { Doc } from '../../values/value.ts';
import { contextOf, dbl, dec, error, expectAnswer, sent } from '../answers.test-support.ts';
import { compileFilter, compileUpdate } from '../index.ts';

const old = {
  _id: 1,
  n: 1,
  u: null,
  l: [1, 2, 3],
  d: [
    { k: 1, t: [1, 2] },
    { k: 2, t: [3] },
  ],
};
const doc = sent(old);
const context = contextOf();

function updated(filter: unknown, update: unknown, arrayFilters: unknown = []): Doc {
  const match = compileFilter(sent(filter), context)(doc)!;
  return compileUpdate(sent(update), sent<Doc[]>(arrayFilters), context).apply(doc, match);
}

test('updates do what they do on the real server', () => {
  const answers: [unknown[], unknown][] = [
    [[{}, { $set: { 'z.b': 1, y: 1, 'z.a': 1 } }], { ...old, y: 1, z: { a: 1, b: 1 } }],
    [[{}, { $set: { n: dbl(1) } }], { ...old, n: dbl(1) }],
    [[{}, { $set: { 'l.5.x': 1 } }], { ...old, l: [1, 2, 3, null, null, { x: 1 }] }],
    [[{}, { $set: { 'l.x': 1 } }], error(28)],
    [[{}, { $set: { 'u.x': 1 } }], error(28)],
    [[{}, { $set: { '': 1 } }], error(56)],
    [[{}, { $set: { $x: 1 } }], error(52)],
    [[{}, { $set: { o: { $x: 1 } } }], { ...old, o: { $x: 1 } }],
    [[{}, { $set: { 'o.$x': 1 } }], { ...old, o: { $x: 1 } }],
    [[{}, { $set: {} }], old],
    [[{}, { $set: 1 }], error(9)],
    [[{}, { $set: { _id: dbl(1) } }], error(66)],
    [[{}, { $unset: { _id: 1 } }], error(66)],
    [[{}, { $unset: { 'n.x': 1, 'l.9': 1, 'q.r': 1, 'l.1': 1 } }], { ...old, l: [1, null, 3] }],
    [[{}, { $inc: { n: 0.5, x: 2n } }], { ...old, n: 1.5, x: 2n }],
    [[{}, { $inc: { n: 9223372036854775807n } }], error(2)],
    [[{}, { $inc: { n: dec('0.10') } }], { ...old, n: dec('1.10') }],
    [[{}, { $inc: { u: 1 } }], error(14)],
    [[{}, { $mul: { n: 2.5, x: 2n, y: dec('1.5') } }], { ...old, n: 2.5, x: 0n, y: dec('0.0') }],
    [[{}, { $min: { n: null }, $max: { u: 0 } }], { ...old, n: null, u: 0 }],
    [[{}, { $bit: { n: { or: 6, and: 5n }, x: { xor: 3 } } }], { ...old, n: 5n, x: 3 }],
    [
      [{}, { $rename: { n: 'o.n', none: 'u' } }],
      {
        _id: 1,
        u: null,
        l: [1, 2, 3],
        d: [
          { k: 1, t: [1, 2] },
          { k: 2, t: [3] },
        ],
        o: { n: 1 },
      },
    ],
    [
      [{}, { $rename: { n: 'u' } }],
      {
        _id: 1,
        u: 1,
        l: [1, 2, 3],
        d: [
          { k: 1, t: [1, 2] },
          { k: 2, t: [3] },
        ],
      },
    ],
    [[{}, { $rename: { 'd.0.k': 'k' } }], error(2)],
    [[{}, { $rename: { n: 'n' } }], error(2)],
    [[{}, { $rename: { n: 'x' }, $set: { x: 1 } }], error(40)],
    [[{}, { $push: { l: { $each: [7, 8], $position: -1, $slice: -3 } } }], { ...old, l: [7, 8, 3] }],
    [[{}, { $push: { l: { $each: [], $sort: -1 } } }], { ...old, l: [3, 2, 1] }],
    [[{}, { $push: { l: { $each: [1], $slice: 0 }, x: { $each: [] } } }], { ...old, l: [], x: [] }],
    [[{}, { $push: { l: [1] } }], { ...old, l: [1, 2, 3, [1]] }],
    [[{}, { $push: { l: { $each: 1 } } }], error(2)],
    [
      [{}, { $addToSet: { l: { $each: [dbl(1), 4, 4n] }, x: { $each: [] } } }],
      { ...old, l: [1, 2, 3, 4], x: [] },
    ],
    [[{}, { $pull: { l: { $in: [1, 3] }, d: { k: 1 }, x: 1 } }], { ...old, l: [2], d: [{ k: 2, t: [3] }] }],
    [[{}, { $pull: { d: { t: 1 } } }], { ...old, d: [{ k: 2, t: [3] }] }],
    [[{}, { $pull: { d: { t: { $elemMatch: { $gt: 2 } } } } }], { ...old, d: [{ k: 1, t: [1, 2] }] }],
    [[{}, { $pull: { d: { $or: [{ k: 2 }] }, l: {} } }], { ...old, d: [{ k: 1, t: [1, 2] }] }],
    [[{}, { $pull: { 'n.x': 1 } }], error(28)],
    [[{}, { $pop: { 'n.x': 1 } }], error(28)],
    [[{}, { $pop: { l: 2 } }], error(9)],
    [[{}, { $pop: { n: 1 } }], error(14)],
    [[{ l: { $gt: 1 } }, { $set: { 'l.$': 0 } }], { ...old, l: [1, 0, 3] }],
    [
      [{ 'd.t': 3 }, { $set: { 'd.$.k': 0 } }],
      {
        ...old,
        d: [
          { k: 1, t: [1, 2] },
          { k: 0, t: [3] },
        ],
      },
    ],
    [
      [{ 'd.k': 2, l: 1 }, { $set: { 'd.$.k': 0 } }],
      {
        ...old,
        d: [
          { k: 0, t: [1, 2] },
          { k: 2, t: [3] },
        ],
      },
    ],
    [
      [{ l: 1, 'd.k': 2 }, { $set: { 'd.$.k': 0 } }],
      {
        ...old,
        d: [
          { k: 0, t: [1, 2] },
          { k: 2, t: [3] },
        ],
      },
    ],
    [
      [{ 'd.k': 1, 'd.t': 3 }, { $set: { 'd.$.k': 0 } }],
      {
        ...old,
        d: [
          { k: 1, t: [1, 2] },
          { k: 0, t: [3] },
        ],
      },
    ],
    [[{ $or: [{ 'd.k': 2 }, { n: 5 }] }, { $set: { 'd.$.k': 0 } }], error(2)],
    [
      [{ $or: [{ 'd.k': 2 }] }, { $set: { 'd.$.k': 0 } }],
      {
        ...old,
        d: [
          { k: 1, t: [1, 2] },
          { k: 0, t: [3] },
        ],
      },
    ],
    [
      [{ $or: [{ 'd.k': 2 }, { 'd.k': 7 }] }, { $set: { 'd.$.k': 0 } }],
      {
        ...old,
        d: [
          { k: 1, t: [1, 2] },
          { k: 0, t: [3] },
        ],
      },
    ],
    [[{ l: { $ne: 9 } }, { $set: { 'l.$': 0 } }], error(2)],
    [
      [{}, { $inc: { 'd.$[].t.$[x]': 1 } }, [{ x: { $gte: 2 } }]],
      {
        ...old,
        d: [
          { k: 1, t: [1, 3] },
          { k: 2, t: [4] },
        ],
      },
    ],
    [[{}, { $set: { 'd.$[x].k': 0, 'd.$[y].k': 1 } }, [{ 'x.k': 1 }, { 'y.t': 1 }]], error(40)],
    [
      [{}, { $set: { 'd.$[x].k': 0 } }, [{ $or: [{ 'x.k': 2 }] }]],
      {
        ...old,
        d: [
          { k: 1, t: [1, 2] },
          { k: 0, t: [3] },
        ],
      },
    ],
    [[{}, { $set: { n: 0 } }, [{ x: 1 }]], error(9)],
    [[{}, { $set: { 'x.$[]': 0 } }], error(2)],
    [[{}, { $set: { 'l.$[]': 0, 'l.0': 1 } }], error(40)],
    [[{}, { $unset: { 'l.$[]': 0 } }], { ...old, l: [null, null, null] }],
    [[{}, { x: 1 }], { _id: 1, x: 1 }],
    [[{}, { x: 1, _id: 1 }], { _id: 1, x: 1 }],
    [[{}, { _id: 2 }], error(66)],
    [[{}, { x: 1, $set: { y: 1 } }], error(52)],
    [[{}, { $set: { y: 1 }, x: 1 }], error(9)],
    [
      [{}, [{ $unset: ['l', 'd', '_id'] }, { $set: { x: { $add: ['$n', 1] } } }]],
      { _id: 1, n: 1, u: null, x: 2 },
    ],
    [[{}, [{ $replaceWith: { x: '$n' } }]], { _id: 1, x: 1 }],
    [[{}, [{ $match: {} }]], error(72)],
    [[{}, [{ $set: { _id: 2 } }]], error(66)],
    [[{}, { $rename: { 'n.x': 'y' } }], error(28)],
    [
      [{ l: 1, d: { $elemMatch: { k: 2 } } }, { $set: { 'd.$.k': 0 } }],
      {
        ...old,
        d: [
          { k: 0, t: [1, 2] },
          { k: 2, t: [3] },
        ],
      },
    ],
    [
      [{ 'd.k': { $in: [2, 7] }, l: 1 }, { $set: { 'd.$.k': 0 } }],
      {
        ...old,
        d: [
          { k: 1, t: [1, 2] },
          { k: 0, t: [3] },
        ],
      },
    ],
    [
      [{ 'd.k': { $gt: 1 }, l: 1 }, { $set: { 'd.$.k': 0 } }],
      {
        ...old,
        d: [
          { k: 1, t: [1, 2] },
          { k: 0, t: [3] },
        ],
      },
    ],
    [
      [{ 'd.k': 1, l: { $elemMatch: { $gt: 1 } } }, { $set: { 'd.$.k': 0 } }],
      {
        ...old,
        d: [
          { k: 0, t: [1, 2] },
          { k: 2, t: [3] },
        ],
      },
    ],
  ];
  for (const [question, answer] of answers) {
    const [filter, update, arrayFilters] = question;
    expectAnswer(question, () => updated(filter, update, arrayFilters), answer);
  }
});

test('upserts insert what they insert on the real server', () => {
  const answers: [unknown[], unknown][] = [
    [[{ _id: 1 }, { $set: { $x: 1 } }], { _id: 1, $x: 1 }],
    [
      [{ _id: 1, 'a.b': 1, 'a.0': 2 }, { $setOnInsert: { 'c.0': 1 } }],
      { _id: 1, a: { '0': 2, b: 1 }, c: { '0': 1 } },
    ],
    [[{ _id: 1, a: 1, 'a.b': 1 }, { $set: { x: 1 } }], error(54)],
    [[{ _id: 1, $and: [{ a: 1 }, { a: 1 }] }, { $set: { x: 1 } }], error(54)],
    [[{ _id: 1, $and: [{ a: 1 }, { a: 2 }] }, { $set: { x: 1 } }], error(54)],
    [[{ _id: 1, a: 1 }, { b: 1 }], { _id: 1, b: 1 }],
    [[{ _id: 1 }, { _id: 2 }], error(66)],
    [[{ _id: 1 }, { $set: { _id: 2 } }], error(66)],
    [[{ a: 1 }, { $setOnInsert: { _id: 2 } }], { _id: 2, a: 1 }],
    [[{ _id: 1, a: 1 }, [{ $set: { b: '$a' } }]], { _id: 1, a: 1, b: 1 }],
    [
      [
        { _id: 1, a: null, b: { c: 1 } },
        { $unset: { a: 1 }, $set: { 'b.d': 1 } },
      ],
      { _id: 1, b: { c: 1, d: 1 } },
    ],
    [[{ _id: 1, a: [1] }, { $set: { 'a.$': 2 } }], error(2)],
  ];
  for (const [question, answer] of answers) {
    const [filter, update] = question;
    expectAnswer(question, () => compileUpdate(sent(update), [], context).insert(sent(filter)), answer);
  }
});

test.each([
  [{ $set: { n: 1, l: [1, 2, 3] } }],
  [{ $addToSet: { l: 2 } }],
  [{ $pull: { l: 9 } }],
  [{ $inc: { n: 0 } }],
  [old],
  [[{ $set: { n: 1 } }]],
])('%j changes nothing, and gives the same document', (update) => {
  expect(updated({}, update)).toBe(doc);
});
