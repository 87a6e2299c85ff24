import { expect, test } from 'vitest';
import { inMacrotask, runSeed } from '../index.ts';
import { mistakes, shopWith } from './mongodb-races.test-support.ts';

test('the first run of the sweep lets an upsert make two documents, and its story says why', async () => {
  const shop = shopWith(mistakes['an upsert without a unique index'], 'wrong');
  const { findings, story = [] } = await inMacrotask(() => runSeed(shop, 2));
  expect(findings.map(({ message }) => message)).toEqual([
    expect.stringContaining('there are two documents'),
  ]);
  expect(story.map(({ text }) => text).join('\n')).toContain(
    'An upsert does not search again before it inserts',
  );
});
