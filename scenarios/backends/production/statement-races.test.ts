import { expect, test } from 'vitest';
import { inMacrotask, runSeed, slowStatements } from '../index.ts';
import { racing } from './statement-races.test-support.ts';

test('the first run of the sweep finds a race inside one statement, and its timeline says why', async () => {
  const { findings, timeline = [] } = await inMacrotask(() => runSeed(racing('seat', false), 2));
  expect(findings.map(({ property }) => property)).toEqual(['nothingIsWrong']);
  const text = timeline.map((step) => step.text).join('\n');
  expect(text).toMatch(
    /sent again, and db began INSERT .* before its first write or lock, yielded .* 600 ms/,
  );
});

test('a text that is no string is refused', () => {
  expect(() => slowStatements({ text: /UPDATE/ as never })).toThrow('it takes a part of a statement');
});
