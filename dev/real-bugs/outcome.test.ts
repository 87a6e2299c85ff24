import { expect, test } from 'vitest';
import type { RealBug } from './list.ts';
import { type Outcome, type Row, surprises } from './outcome.ts';
import { table, total } from './table.ts';

const bug: RealBug = {
  name: 'lock',
  package: 'lock',
  bad: '1.0.0',
  mended: '1.0.1',
  report: 'URL',
  summary: '',
  symptom: /two owners/,
};
const held: Outcome = { verdict: 'held', cpuSeconds: 2, log: 'log' };
const violated = (message: string): Outcome => ({
  ...held,
  verdict: 'violated',
  violation: { seed: 4, message },
});
const found: Row = { bug, seeds: 100, bad: violated('it has two owners'), mended: held };
const outOfReach: RealBug = { ...bug, isOutOfReach: true };

test.each<[string, Partial<Row>]>([
  ['a bug that is found and mended', {}],
  ['a bug without a mended release', { mended: undefined }],
  ['no violation, if the bug is out of reach', { bug: outOfReach, bad: held }],
])('the list expects %s', (_, change) => {
  expect(surprises({ ...found, ...change })).toEqual([]);
});

test.each<[string, Partial<Row>]>([
  ['1.0.0: not found up to seed 100', { bad: held }],
  ['1.0.0: this is not the bug: seed 4 fails: a typo', { bad: violated('a typo') }],
  [
    '1.0.0: this is not the bug: the verdict is internal-error',
    { bug: outOfReach, bad: { ...held, verdict: 'internal-error' } },
  ],
  ['1.0.0: found, but the list says that it is out of reach', { bug: outOfReach }],
  ['1.0.1: seed 4 fails: it has two owners', { mended: found.bad }],
  ['1.0.1: the verdict is coverage-not-met', { mended: { ...held, verdict: 'coverage-not-met' } }],
])('unexpected: %s', (text, change) => {
  expect(surprises({ ...found, ...change })).toEqual([`lock ${text} (log)`]);
});

test('the table counts only the bug itself as found', () => {
  const rows: Row[] = [
    { ...found, named: { role: 'caller', name: 'take', place: 'a.js:7', isInSteps: true } },
    { ...found, bug: { ...bug, mended: undefined! }, bad: held, mended: undefined },
    { ...found, bad: violated('a typo'), mended: found.bad },
  ];
  expect(table(rows)).toEqual([
    '| name | bad        | report | seed            | CPU s | mended                     | the timeline names        |',
    '| ---- | ---------- | ------ | --------------- | ----- | -------------------------- | ------------------------- |',
    '| lock | lock@1.0.0 | URL    | 4               | 2.0   | 1.0.1 passes for 100 seeds | a caller, `take` (a.js:7) |',
    '| lock | lock@1.0.0 | URL    | not found       | 2.0   | no release                 | no                        |',
    '| lock | lock@1.0.0 | URL    | another failure | 2.0   | 1.0.1 does not pass        | no                        |',
  ]);
  expect(total(rows)).toBe(
    '3 tried, 1 found. Of these, 1 with a mended version that passes. A line near the fix is named in the steps of 1, and in the steps, the waits or the cause of 1.',
  );
});
