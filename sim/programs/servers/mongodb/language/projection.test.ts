import { test } from 'vitest';
import { contextOf, error, expectAnswer, sent } from './answers.test-support.ts';
import { compileProjection } from './index.ts';

const doc = sent({
  _id: 1,
  n: 1,
  u: null,
  l: [1, 2, 3],
  d: [
    { k: 1, t: [1, 2] },
    { k: 2, t: [3] },
  ],
});

test('projections give what they give on the real server', () => {
  const answers: [unknown, unknown][] = [
    [{ _id: 1 }, { _id: 1 }],
    [
      { _id: 0 },
      {
        n: 1,
        u: null,
        l: [1, 2, 3],
        d: [
          { k: 1, t: [1, 2] },
          { k: 2, t: [3] },
        ],
      },
    ],
    [
      { 'd.k': 1, 'n.x': 1, 'l.x': 1 },
      { _id: 1, l: [], d: [{ k: 1 }, { k: 2 }] },
    ],
    [
      { 'd.k': 0, _id: 1 },
      { _id: 1, n: 1, u: null, l: [1, 2, 3], d: [{ t: [1, 2] }, { t: [3] }] },
    ],
    [{ d: { k: true }, _id: false }, { d: [{ k: 1 }, { k: 2 }] }],
    [
      { x: '$n', l: 1, y: 'text', n: 1 },
      { _id: 1, n: 1, l: [1, 2, 3], x: 1, y: 'text' },
    ],
    [{ _id: '$n' }, { _id: 1 }],
    [
      { l: { $slice: [-2, 1] }, d: 0 },
      { _id: 1, n: 1, u: null, l: [2] },
    ],
    [
      { l: { $slice: 1 }, _id: 1 },
      { _id: 1, l: [1] },
    ],
    [
      { 'd.t': { $slice: -1 }, n: 1 },
      { _id: 1, n: 1, d: [{ t: [2] }, { t: [3] }] },
    ],
    [{ l: { $slice: [1, 0] } }, error(28724)],
    [
      { d: { $elemMatch: { k: 2 } }, u: 1 },
      { _id: 1, u: null, d: [{ k: 2, t: [3] }] },
    ],
    [{ d: { $elemMatch: { k: 9 } } }, { _id: 1 }],
    [
      { d: { $elemMatch: { k: 2 } }, l: 0 },
      { _id: 1, n: 1, u: null, d: [{ k: 2, t: [3] }] },
    ],
    [
      { d: { $elemMatch: { k: 2 } }, l: { $slice: 1 } },
      { _id: 1, n: 1, u: null, l: [1], d: [{ k: 2, t: [3] }] },
    ],
    [{ d: 1, 'd.k': 1 }, error(31249)],
    [{ 'd.k': 1, d: 1 }, error(31250)],
    [{ n: 0, l: 1 }, error(31253)],
    [{ n: 0, l: '$n' }, error(31310)],
    [{ n: 0, l: { $add: [1] } }, error(31252)],
    [{ n: {} }, error(51270)],
    [{ n: null }, { _id: 1, n: null }],
    [{ 'l.$': 1 }, error(51246)],
    [{ '': 1 }, error(40352)],
  ];
  for (const [question, answer] of answers)
    expectAnswer(
      question,
      () => compileProjection(sent(question), contextOf())(doc, { position: null }),
      answer,
    );
});
