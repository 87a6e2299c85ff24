import { expect, test } from 'vitest';
import type { Doc } from '../../values/value.ts';
import { contextOf, error, expectAnswer, sent } from '../answers.test-support.ts';
import { compilePipeline } from '../index.ts';

const docs = sent<Doc[]>([
  { _id: 1, g: 'a', v: 1, to: [2, 3] },
  { _id: 2, g: 'a', v: 4, to: 4 },
  { _id: 3, g: 'b', to: [] },
  { _id: 4, v: 2.5 },
]);
const compiled = (stages: unknown) => compilePipeline(sent<Doc[]>(stages), contextOf(docs));

test('pipelines give what they give on the real server', () => {
  const answers: [unknown, unknown][] = [
    [
      [
        {
          $group: {
            _id: '$g',
            n: { $count: {} },
            all: { $push: '$v' },
            first: { $first: '$v' },
            low: { $min: '$v' },
            mean: { $avg: '$v' },
          },
        },
        { $sort: { _id: 1 } },
      ],
      [
        { _id: null, n: 1, all: [2.5], first: 2.5, low: 2.5, mean: 2.5 },
        { _id: 'a', n: 2, all: [1, 4], first: 1, low: 1, mean: 2.5 },
        { _id: 'b', n: 1, all: [], first: null, low: null, mean: null },
      ],
    ],
    [
      [{ $group: { _id: { g: '$g' }, n: { $sum: 1 } } }, { $sort: { _id: 1 } }],
      [
        { _id: { g: null }, n: 1 },
        { _id: { g: 'a' }, n: 2 },
        { _id: { g: 'b' }, n: 1 },
      ],
    ],
    [
      [
        {
          $group: {
            _id: 0,
            top: { $top: { output: '$_id', sortBy: { v: -1 } } },
            end: { $bottomN: { output: '$v', sortBy: { _id: 1 }, n: 2 } },
            most: { $maxN: { input: '$v', n: 2 } },
          },
        },
      ],
      [{ _id: 0, top: 2, end: [null, 2.5], most: [4, 2.5] }],
    ],
    [[{ $group: { _id: 0, n: 1 } }], error(40234)],
    [[{ $group: { n: { $sum: 1 } } }], error(15955)],
    [[{ $group: { _id: 0, n: { $nope: 1 } } }], error(15952)],
    [
      [{ $match: { g: { $ne: null } } }, { $sortByCount: '$g' }],
      [
        { _id: 'a', count: 2 },
        { _id: 'b', count: 1 },
      ],
    ],
    [
      [
        {
          $bucket: {
            groupBy: '$v',
            boundaries: [0, 2, 5],
            default: 'other',
            output: { ids: { $push: '$_id' } },
          },
        },
      ],
      [
        { _id: 0, ids: [1] },
        { _id: 2, ids: [2, 4] },
        { _id: 'other', ids: [3] },
      ],
    ],
    [[{ $bucket: { groupBy: '$v', boundaries: [0, 2] } }], error(7158303)],
    [
      [
        { $unwind: { path: '$to', includeArrayIndex: 'i', preserveNullAndEmptyArrays: true } },
        { $project: { to: 1, i: 1 } },
      ],
      [
        { _id: 1, to: 2, i: 0n },
        { _id: 1, to: 3, i: 1n },
        { _id: 2, to: 4, i: null },
        { _id: 3, i: null },
        { _id: 4, i: null },
      ],
    ],
    [[{ $unwind: 'to' }], error(28818)],
    [
      [{ $limit: 1 }, { $set: { 'to.x': 1, 'v.x': '$g', g: '$$REMOVE', e: {}, o: { p: 1 } } }],
      [{ _id: 1, v: { x: 'a' }, to: [{ x: 1 }, { x: 1 }], e: {}, o: { p: 1 } }],
    ],
    [[{ $skip: 3 }, { $unset: ['v', '_id'] }], [{}]],
    [[{ $replaceRoot: { newRoot: '$v' } }], error(40228)],
    [
      [
        { $lookup: { from: 'c', localField: 'to', foreignField: '_id', as: 'x' } },
        { $project: { x: '$x._id' } },
      ],
      [
        { _id: 1, x: [2, 3] },
        { _id: 2, x: [4] },
        { _id: 3, x: [] },
        { _id: 4, x: [] },
      ],
    ],
    [
      [
        { $lookup: { from: 'c', localField: 'to', foreignField: 'g', as: 'x' } },
        { $project: { x: '$x._id' } },
      ],
      [
        { _id: 1, x: [] },
        { _id: 2, x: [] },
        { _id: 3, x: [4] },
        { _id: 4, x: [4] },
      ],
    ],
    [
      [
        {
          $lookup: {
            from: 'c',
            localField: 'g',
            foreignField: 'g',
            let: { v: '$v' },
            pipeline: [{ $match: { $expr: { $gt: ['$v', '$$v'] } } }],
            as: 'x',
          },
        },
        { $project: { x: '$x._id' } },
      ],
      [
        { _id: 1, x: [2] },
        { _id: 2, x: [] },
        { _id: 3, x: [] },
        { _id: 4, x: [] },
      ],
    ],
    [
      [
        {
          $graphLookup: {
            from: 'c',
            startWith: '$to',
            connectFromField: 'to',
            connectToField: '_id',
            as: 'x',
            depthField: 'depth',
          },
        },
        { $project: { n: { $size: '$x' }, depth: { $sum: '$x.depth' } } },
      ],
      [
        { _id: 1, n: 3, depth: 1n },
        { _id: 2, n: 1, depth: 0n },
        { _id: 3, n: 0, depth: 0 },
        { _id: 4, n: 0, depth: 0 },
      ],
    ],
    [[{ $unionWith: { coll: 'c', pipeline: [{ $limit: 1 }] } }, { $count: 'n' }], [{ n: 5 }]],
    [
      [
        {
          $facet: {
            none: [{ $match: { v: 9 } }, { $count: 'n' }],
            two: [{ $sample: { size: 2 } }, { $count: 'n' }],
          },
        },
      ],
      [{ none: [], two: [{ n: 2 }] }],
    ],
    [[{ $limit: 0 }], error(15958)],
    [[{ $skip: -1 }], error(5107200)],
    [[{ $sort: {} }], error(15976)],
    [[{ $project: {} }], error(51272)],
    [[{ $nope: 1 }], error(40324)],
    [[{ $skip: 1, $limit: 1 }], error(40323)],
  ];
  for (const [question, answer] of answers)
    expectAnswer(question, () => [...compiled(question)(docs)], answer);
});

test('a pipeline reads no more documents than it needs', () => {
  const source = docs.values();
  expect([...compiled([{ $match: { g: 'a' } }, { $set: { x: 1 } }, { $limit: 1 }])(source)]).toHaveLength(1);
  expect([...source]).toHaveLength(3);
});

test('a stage of the real server is refused by name', () => {
  expect(() => compiled([{ $out: 'c' }])).toThrow('the stage $out cannot be simulated');
});
