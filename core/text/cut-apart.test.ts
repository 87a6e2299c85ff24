import { expect, test } from 'vitest';
import { cutApart } from './cut-apart.ts';

const session = (expires: string): string =>
  `{"cookie":{"originalMaxAge":3600000,"expires":"${expires}"},"user":"u0"}`;

test('long values keep the place where they differ', () => {
  expect(cutApart([session('20.008Z'), session('40.025Z'), 'nothing'], 20)).toEqual([
    '…expires":"20.008Z"…',
    '…expires":"40.025Z"…',
    'nothing',
  ]);
});

test('values that differ early, or not at all, keep their beginning', () => {
  expect(cutApart([session('1'), session('1'), 'x'.repeat(30)], 12)).toEqual([
    '{"cookie":{…',
    '{"cookie":{…',
    'xxxxxxxxxxx…',
  ]);
});

test('three values that part at two places all look different', () => {
  const same = 'x'.repeat(40);
  const cells = cutApart([`${same}a${same}a`, `${same}a${same}b`, `${same}b${same}b`], 12);
  expect(cells).toEqual(['…xxxxxxaxxx…xxxxxxa', '…xxxxxxaxxx…xxxxxxb', '…xxxxxxbxxx…']);
});

test('a value that only goes on differs at the end of the other', () => {
  const [one, other] = cutApart(['a'.repeat(50), `${'a'.repeat(50)}b`], 10);
  expect([one, other]).toEqual(['…aaaaa', '…aaaaab']);
});
