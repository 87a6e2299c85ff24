import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EdnForms } from './edn-forms.ts';
import { simpleValue } from './edn-simple-values.ts';
import { readEdnValue } from './edn-values.ts';
import { historyLimits } from '../limits.ts';

const pieces = [
  '[',
  '[',
  ']',
  ']',
  '#{',
  '}',
  ' ',
  ' ',
  ',',
  '0',
  '7',
  '-',
  '.5',
  'N',
  'nil',
  'true',
  ':a',
  '"x y"',
  '\\',
];

test('a simple value is what the general parser reads', async () => {
  let simple = 0;
  for (const words of await fc.sample(fc.array(fc.constantFrom(...pieces), { maxLength: 7 }), {
    numRuns: 30_000,
    seed: 1,
  })) {
    const text = words.join('');
    const value = simpleValue(text);
    if (value === undefined) continue;
    simple += 1;
    // A list is never simple, so the general parser reads this one.
    const { form } = EdnForms.first(`(${text})`, historyLimits)!;
    expect([value], text).toEqual(readEdnValue(form));
  }
  expect(simple).toBeGreaterThan(1_000);
});

test('an integer that a double may not hold is left to the general parser', () => {
  expect(simpleValue('[7 [1 nil] #{999999999999999}]')).toEqual([7, [1, null], [999_999_999_999_999]]);
  expect(simpleValue('[9007199254740993]')).toBeUndefined();
});
