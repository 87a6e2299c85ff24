import { test } from 'vitest';
import type { Doc } from '../values/value.ts';
import { contextOf, dbl, error, expectAnswer, sent } from './answers.test-support.ts';
import { compileSort } from './index.ts';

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

test('sorts order arrays and missing fields as the real server does', () => {
  const answers: [unknown, unknown][] = [
    [{ a: 1, _id: 1 }, [7, 0, 5, 11, 3, 1, 8, 9, 2, 17, 4, 6, 13, 12, 14, 18, 15, 10, 16]],
    [{ a: -1, _id: 1 }, [16, 10, 15, 18, 14, 17, 12, 13, 6, 4, 2, 9, 1, 8, 3, 0, 5, 11, 7]],
    [{ 'a.b': 1, _id: 1 }, [18, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 13, 14, 16, 17, 12, 15]],
    [{ 'a.b': -1, _id: 1 }, [15, 17, 12, 14, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 13, 16, 18]],
    [{ a: 2 }, error(15975)],
  ];
  for (const [question, answer] of answers)
    expectAnswer(question, () => idsOf(compileSort(sent(question), contextOf())(docs)), answer);
});

test('collations order words as the real server does', () => {
  const words = 'b|a|A|á|Ä|à|ab|Ab|aB|a b|a-b|a_b|a.b|a@b|a10|a9|a09|ss|ß|st|ø|o|p|æ|af|ç|Z||я|Я|1'.split(
    '|',
  );
  const sorted = (collation: unknown) =>
    compileSort(
      sent({ w: 1 }),
      contextOf([], collation as object),
    )(words.map((w) => sent({ w })))
      .map((doc) => doc.get('w'))
      .join('|');
  const answers: [unknown, unknown][] = [
    [{ locale: 'en' }, '|1|a|A|á|à|Ä|a b|a_b|a-b|a.b|a@b|a09|a10|a9|ab|aB|Ab|æ|af|b|ç|o|ø|p|ss|ß|st|Z|я|Я'],
    [
      { locale: 'en', strength: 1 },
      '|1|a|A|á|Ä|à|a b|a_b|a-b|a.b|a@b|a09|a10|a9|ab|Ab|aB|æ|af|b|ç|ø|o|p|ss|ß|st|Z|я|Я',
    ],
    [
      { locale: 'de', strength: 2 },
      '|1|a|A|á|à|Ä|a b|a_b|a-b|a.b|a@b|a09|a10|a9|ab|Ab|aB|æ|af|b|ç|o|ø|p|ss|ß|st|Z|я|Я',
    ],
    [
      { locale: 'en', strength: 1, caseLevel: true },
      '|1|a|á|à|A|Ä|a b|a_b|a-b|a.b|a@b|a09|a10|a9|ab|aB|Ab|æ|af|b|ç|ø|o|p|ss|ß|st|Z|я|Я',
    ],
    [
      { locale: 'en_US', caseFirst: 'upper', numericOrdering: true },
      '|1|A|a|á|à|Ä|a b|a_b|a-b|a.b|a@b|a9|a09|a10|Ab|aB|ab|æ|af|b|ç|o|ø|p|ss|ß|st|Z|Я|я',
    ],
    [
      { locale: 'simple' },
      '|1|A|Ab|Z|a|a b|a-b|a.b|a09|a10|a9|a@b|aB|a_b|ab|af|b|o|p|ss|st|Ä|ß|à|á|æ|ç|ø|Я|я',
    ],
  ];
  for (const [question, answer] of answers) expectAnswer(question, () => sorted(question), answer);
});
