import { expect, test } from 'vitest';
import type { Finding } from '../../properties/finding.ts';
import { sidesOf } from './about-words.ts';

test.each([
  ['the lock has ended', 'the lock has ended. It stopped.'],
  ['The lock has ended.', 'The lock has ended. It stopped.'],
])('one full stop follows the answer "%s"', (answer, text) => {
  const side = { answer, reason: 'It stopped.' };
  expect(sidesOf({ expected: side, observed: side } as Finding)).toEqual([
    ['expected', text],
    ['observed', text],
  ]);
});
