import { expect, test } from 'vitest';
import { catalogue } from './index.ts';
import { measuredPaces } from './measured-paces.ts';
import { paceOf } from './schedule.ts';

test('each measured pace belongs to a scenario', () => {
  expect(catalogue.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(measuredPaces)));
});

test('each scenario is due in the first round, and then at least once in two', () => {
  const starved = catalogue
    .map(({ name }) => ({ name, ...paceOf(name) }))
    .filter(({ first, every }) => !(first <= 1 && every > 0 && every <= 2));
  expect(starved).toEqual([]);
});

test('the first seconds try elections, disks, locks, barriers, watches and members', () => {
  const early = catalogue.filter(({ name }) => paceOf(name).first < 0.4);
  expect(early.flatMap(({ scenario }) => scenario.goals.map(({ name }) => name))).toEqual(
    expect.arrayContaining([
      're-elected',
      'crashed-in-fsync',
      'barrier-tripped',
      'watch-outlived-leader',
      'members-changed',
    ]),
  );
  expect(early.flatMap(({ scenario }) => scenario.properties.map(({ id }) => id))).toContain('fifo-grants');
});

test('a scenario that was not measured comes early', () => {
  expect(paceOf('written-yesterday').first).toBeLessThan(0.1);
});

test('a scenario keeps its pace with other options', () => {
  expect(paceOf('lock-storm --nodes 5')).toBe(paceOf('lock-storm'));
});
