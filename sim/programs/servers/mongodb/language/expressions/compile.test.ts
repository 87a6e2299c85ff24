import { expect, test } from 'vitest';
import { at, contextOf, dbl, dec, error, expectAnswer, oid, sent } from '../answers.test-support.ts';
import { compilePipeline } from '../index.ts';

const doc = sent({
  _id: 1,
  n: 1,
  s: 'Héllo you',
  t: at('2024-01-31T22:30:15.250Z'),
  l: [1, 2, 3],
  d: [
    { k: 1, t: [1, 2] },
    { k: 2, t: [3] },
  ],
});

function evaluated(expression: unknown) {
  const [result] = compilePipeline([sent({ $replaceWith: { value: expression } })], contextOf())([doc]);
  return result!.get('value');
}

test('expressions give what they give on the real server', () => {
  const answers: [unknown, unknown][] = [
    [
      [{ $sum: [0.5, dec('1')] }, { $substr: ['abcd', 1, 2.5] }],
      [dec('1.5'), 'bc'],
    ],
    [{ $add: [2147483647, 1] }, 2147483648n],
    [{ $add: [9223372036854775807n, 1] }, 9223372036854776000],
    [{ $add: [0.1, 0.2, 0.3] }, 0.6000000000000001],
    [{ $add: [dec('1.10'), 2.5] }, dec('3.60000000000000')],
    [{ $add: ['$t', 1.5] }, at('2024-01-31T22:30:15.252Z')],
    [{ $add: [1, '$none'] }, null],
    [{ $add: [1, '$s'] }, error(14)],
    [{ $subtract: ['$t', at('2024-01-01')] }, 2673015250n],
    [{ $subtract: [1, '$t'] }, error(14)],
    [{ $multiply: [dec('1.10'), 3n] }, dec('3.30')],
    [{ $multiply: ['$s', 1] }, error(14)],
    [{ $divide: [4, 2] }, dbl(2)],
    [{ $divide: [dec('1'), 3] }, dec('0.3333333333333333333333333333333333')],
    [{ $divide: [dec('10.00'), 4] }, dec('2.50')],
    [{ $divide: [dec('-2'), dec('3E+5')] }, dec('-0.000006666666666666666666666666666666667')],
    [{ $divide: ['$s', 1] }, error(14)],
    [{ $mod: [-7, 2n] }, -1n],
    [{ $mod: [7.5, 2] }, 1.5],
    [{ $mod: [1, 0] }, error(16610)],
    [
      [
        { $round: 2.5 },
        { $round: [2.675, 2] },
        { $round: [1250, -2] },
        { $round: [dec('1.5'), 2] },
        { $trunc: [-1.99, 1] },
      ],
      [dbl(2), 2.67, 1200, dec('1.50'), -1.9],
    ],
    [
      [
        { $ceil: -1.5 },
        { $floor: dec('-1.5') },
        { $abs: -2147483648 },
        { $sqrt: 2 },
        { $floor: dec('1E+2') },
      ],
      [dbl(-1), dec('-2'), 2147483648n, 1.4142135623730951, dec('100')],
    ],
    [
      [{ $pow: [2, 40] }, { $pow: [1.5, 3] }, { $pow: [2, -2] }, { $pow: [2, 2n] }, { $pow: [2, 0] }],
      [1099511627776n, 3.375, 0.25, 4n, 1],
    ],
    [
      [
        { $sum: '$l' },
        { $sum: ['$l', 1] },
        { $sum: [0.1, 0.2, 0.3] },
        { $avg: '$l' },
        { $avg: [] },
        { $avg: [dec('1.0'), 2] },
      ],
      [6, 1, 0.6, dbl(2), null, dec('1.5')],
    ],
    [
      [{ $min: [null, 2, 'a'] }, { $max: '$none' }, { $stdDevPop: '$l' }, { $stdDevSamp: [1] }],
      [2, null, 0.816496580927726, null],
    ],
    [
      [{ $eq: ['$none', null] }, { $cmp: [1, 'a'] }, { $and: [] }, { $or: [0, ''] }, { $not: [[]] }],
      [false, -1, true, true, false],
    ],
    [{ $eq: [1] }, error(16020)],
    [{ $cond: { if: '$none', then: { $divide: ['$n', 0] }, else: 2 } }, 2],
    [{ $ifNull: ['$none', null, 3] }, 3],
    [{ $ifNull: [null, '$none'] }, undefined],
    [
      {
        $switch: {
          branches: [
            { case: 0, then: 1 },
            { case: '$n', then: 2 },
          ],
        },
      },
      2,
    ],
    [{ $switch: { branches: [{ case: '$none', then: 1 }] } }, error(40066)],
    [{ $let: { vars: { x: '$d' }, in: '$$x.t' } }, [[1, 2], [3]]],
    ['$$x', error(17276)],
    ['$l.0', []],
    [
      ['$none', { a: '$none', b: '$$REMOVE' }],
      [null, {}],
    ],
    [
      { $map: { input: '$d', as: 'e', in: { $map: { input: '$$e.t', in: { $add: ['$$this', '$$e.k'] } } } } },
      [[2, 3], [5]],
    ],
    [{ $map: { input: '$n', in: 1 } }, error(16883)],
    [{ $filter: { input: '$l', cond: { $gt: ['$$this', 1] }, limit: 1 } }, [2]],
    [{ $reduce: { input: '$l', initialValue: 0, in: { $add: ['$$value', '$$this'] } } }, 6],
    [
      [
        { $first: '$l' },
        { $last: [[]] },
        { $arrayElemAt: ['$l', -1] },
        { $slice: ['$l', -2] },
        { $slice: ['$l', -9, 2] },
      ],
      [1, null, 3, [2, 3], [1, 2]],
    ],
    [{ $arrayElemAt: ['$l', 9] }, undefined],
    [{ $size: '$none' }, error(17124)],
    [{ $in: [1, '$none'] }, error(40081)],
    [
      [
        { $concatArrays: ['$l', [[1]]] },
        { $reverseArray: '$l' },
        { $range: [5, 0, -2] },
        { $indexOfArray: ['$l', 3, 1] },
      ],
      [[1, 2, 3, [1]], [3, 2, 1], [5, 3, 1], 2],
    ],
    [
      { $zip: { inputs: ['$l', ['a']], useLongestLength: true, defaults: [0, 'z'] } },
      [
        [1, 'a'],
        [2, 'z'],
        [3, 'z'],
      ],
    ],
    [
      [
        { $sortArray: { input: '$d.k', sortBy: -1 } },
        { $maxN: { input: '$l', n: 2 } },
        { $firstN: { input: '$l', n: 1 } },
      ],
      [[2, 1], [3, 2], [1]],
    ],
    [
      [
        {
          $setUnion: [
            [3, 1],
            [2, 1],
          ],
        },
        { $setIntersection: [[3, 1, 3], '$l'] },
        { $setDifference: [[5, 4, 1], '$l'] },
      ],
      [
        [1, 2, 3],
        [1, 3],
        [5, 4],
      ],
    ],
    [
      [
        {
          $setEquals: [
            [1, 2],
            [2, 1, 1],
          ],
        },
        { $setIsSubset: [[4], '$l'] },
        { $allElementsTrue: [[1, 0]] },
        { $anyElementTrue: ['$l'] },
      ],
      [true, false, false, true],
    ],
    [{ $arrayToObject: { $objectToArray: { b: 1, a: 2 } } }, { b: 1, a: 2 }],
    [{ $mergeObjects: [{ a: 1, b: 1 }, null, { a: 2 }] }, { a: 2, b: 1 }],
    [{ $mergeObjects: '$d' }, { k: 2, t: [3] }],
    [
      [
        { $getField: 'n' },
        { $setField: { field: 'a.b', input: {}, value: 1 } },
        { $unsetField: { field: 'a', input: { a: 1 } } },
        { $bsonSize: { a: 1 } },
      ],
      [1, { 'a.b': 1 }, {}, 12],
    ],
    [
      [
        { $concat: ['$s', '!'] },
        { $concat: ['a', null] },
        { $toUpper: '$s' },
        { $toLower: null },
        { $strcasecmp: ['a', 'B'] },
      ],
      ['Héllo you!', null, 'HéLLO YOU', '', -1],
    ],
    [{ $concat: ['$n'] }, error(16702)],
    [
      [
        { $substr: ['abc', 1, -1] },
        { $substrCP: ['$s', 1, 2] },
        { $strLenCP: '$s' },
        { $strLenBytes: '$s' },
        { $substr: ['$t', 0, 7] },
      ],
      ['bc', 'él', 9, 10, '2024-01'],
    ],
    [{ $substrBytes: ['$s', 0, 2] }, error(28657)],
    [
      [
        { $indexOfCP: ['$s', 'l'] },
        { $indexOfBytes: ['$s', 'l'] },
        { $split: ['$s', ' '] },
        { $trim: { input: ' a ' } },
        { $ltrim: { input: 'xax', chars: 'x' } },
      ],
      [2, 3, ['Héllo', 'you'], 'a', 'ax'],
    ],
    [
      [
        { $replaceOne: { input: '$s', find: 'l', replacement: '$' + '$ROOT.s' } },
        { $replaceAll: { input: '$s', find: 'l', replacement: 'L' } },
      ],
      ['HéHéllo youlo you', 'HéLLo you'],
    ],
    [
      [
        { $regexMatch: { input: '$s', regex: '^h', options: 'i' } },
        { $regexFind: { input: '$s', regex: /(x)?(l+)/ } },
        { $regexFindAll: { input: null, regex: 'a' } },
      ],
      [true, { match: 'll', idx: 2, captures: [null, 'll'] }, []],
    ],
    [
      [
        { $toString: 1.5 },
        { $toString: dbl(2) },
        { $toString: 1e21 },
        { $toString: 1234567.125 },
        { $toString: dec('1.50') },
        { $toString: '$t' },
        { $toString: true },
      ],
      ['1.5', '2', '1e+21', '1234567.125', '1.50', '2024-01-31T22:30:15.250Z', 'true'],
    ],
    [
      [
        { $toInt: '12' },
        { $toInt: -1.9 },
        { $toLong: '$t' },
        { $toDouble: '1e2' },
        { $toDecimal: 2.5 },
        { $toDecimal: '2.50' },
        { $toBool: '' },
      ],
      [12, -1, 1706740215250n, dbl(100), dec('2.50000000000000'), dec('2.50'), true],
    ],
    [{ $toInt: '1.5' }, error(241)],
    [{ $toInt: 3e9 }, error(241)],
    [{ $toObjectId: 'x' }, error(241)],
    [
      [
        { $toDate: '2024-03-01' },
        { $toDate: '2024-03-01T10:00:00.5+02:00' },
        { $toDate: 1000n },
        { $toDate: oid(1) },
      ],
      [at('2024-03-01'), at('2024-03-01T08:00:00.500Z'), at('1970-01-01T00:00:01.000Z'), at('1970-01-01')],
    ],
    [{ $toDate: 1 }, error(241)],
    [{ $toDate: 'never' }, error(241)],
    [
      [
        { $convert: { input: 'x', to: 'int', onError: -1 } },
        { $convert: { input: '$none', to: 1, onNull: 0 } },
        { $type: '$none' },
        { $isNumber: 1n },
      ],
      [-1, 0, 'missing', true],
    ],
    [
      [
        { $year: '$t' },
        { $month: ['$t'] },
        { $dayOfMonth: { date: '$t', timezone: '+05:30' } },
        { $dayOfWeek: '$t' },
        { $dayOfYear: '$t' },
        { $hour: null },
      ],
      [2024, 1, 1, 4, 31, null],
    ],
    [
      [
        { $week: '$t' },
        { $isoWeek: at('2021-01-03') },
        { $isoWeekYear: at('2021-01-03') },
        { $isoDayOfWeek: '$t' },
      ],
      [4, 53, 2020n, 3],
    ],
    [{ $year: '$s' }, error(16006)],
    [
      [
        { $dateToString: { date: '$t' } },
        { $dateToString: { date: '$t', timezone: '-01' } },
        { $dateToString: { date: '$t', format: '%j %U %V %b %z %Z %%', timezone: '-0330' } },
      ],
      ['2024-01-31T22:30:15.250Z', '2024-01-31T21:30:15.250', '031 04 05 Jan -0330 -210 %'],
    ],
    [
      [
        { $dateFromString: { dateString: '31.01.2024', format: '%d.%m.%Y', timezone: '+01' } },
        { $dateFromString: { dateString: 'x', onError: 0 } },
      ],
      [at('2024-01-30T23:00:00.000Z'), 0],
    ],
    [{ $dateFromString: { dateString: '2024-02-30' } }, error(241)],
    [
      [
        { $dateAdd: { startDate: '$t', unit: 'month', amount: 1 } },
        { $dateSubtract: { startDate: '$t', unit: 'week', amount: 2 } },
      ],
      [at('2024-02-29T22:30:15.250Z'), at('2024-01-17T22:30:15.250Z')],
    ],
    [
      ['year', 'quarter', 'week', 'day', 'hour'].map((unit) => ({
        $dateDiff: { startDate: at('2022-12-31'), endDate: '$t', unit },
      })),
      [2n, 5n, 57n, 396n, 9526n],
    ],
    [
      ['year', 'month', 'week', 'day', 'minute'].map((unit) => ({
        $dateTrunc: { date: '$t', unit, binSize: 7, startOfWeek: 'mon' },
      })),
      [
        at('2021-01-01'),
        at('2023-12-01'),
        at('2024-01-08'),
        at('2024-01-27'),
        at('2024-01-31T22:25:00.000Z'),
      ],
    ],
    [
      { $dateToParts: { date: '$t', iso8601: true } },
      { isoWeekYear: 2024, isoWeek: 5, isoDayOfWeek: 3, hour: 22, minute: 30, second: 15, millisecond: 250 },
    ],
    [
      { $dateFromParts: { year: 2024, month: 14, day: 0, hour: 1, timezone: '+02' } },
      at('2025-01-30T23:00:00.000Z'),
    ],
    [{ $nope: 1 }, error(168)],
    [{ $add: [1], $abs: 1 }, error(15983)],
  ];
  for (const [question, answer] of answers) expectAnswer(question, () => evaluated(question), answer);
});

test.each([
  [{ $sin: 2 }, 'the expression $sin'],
  [{ $convert: { input: 'May 1, 2024', to: 'date', onError: 0 } }, 'the date "May 1, 2024"'],
])('%j is refused by name', (expression, name) => {
  expect(() => evaluated(expression)).toThrow(`${name} cannot be simulated`);
});
