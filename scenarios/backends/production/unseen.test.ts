/** The checks that look at services, and not at what their clients see. The long test has more. */
import { expect, test } from 'vitest';
import { inMacrotask, runSeed } from '../index.ts';
import { sharingBaseline } from './baseline/shared-baseline.test-support.ts';
import { outage, shop, verdictOf } from './unseen.test-support.ts';

test('a handler that hangs is a violation with its line, although its client has a timeout', async () => {
  const { findings, timeline } = await inMacrotask(() => runSeed(shop('hangs'), 2));
  expect(findings).toMatchObject([
    { property: 'handlers-end', rule: 'never-ends', topic: 'shop GET /orders/*' },
  ]);
  expect(timeline!.at(-1)).toMatchObject({
    text: expect.stringContaining('still waited'),
    place: 'shop.mjs:23',
  });
});

test.each([
  ['gives-up', outage, ''],
  ['complains', {}, '? logged-errors without-fault'],
])('%s', async (way, setting, expected) => {
  expect(await verdictOf(shop(way, setting))).toBe(expected);
});

test('a loop that stops polling after an outage gets a warning, and one that goes on holds', async () => {
  const withBaseline = sharingBaseline();
  expect(await verdictOf(withBaseline(shop('stops-polling')))).toBe('? background-resumes stopped');
  expect(await verdictOf(withBaseline(shop('polls')))).toBe('');
});
