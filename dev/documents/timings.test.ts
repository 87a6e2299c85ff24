import { expect, test } from 'vitest';
import { timings } from '../../core/errors.ts';
import { readPage } from './manual.test-support.ts';

test('the manual has each timing of a replica, with its default', () => {
  const rows = readPage('core/deploy').matchAll(/^\| `(\w+Us)` .*\| +(\d+) ms \|$/gm);
  expect(Object.fromEntries([...rows].map(([, name, ms]) => [name, Number(ms) * 1_000]))).toEqual(timings);
});
