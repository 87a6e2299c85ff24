import { expect, test } from 'vitest';
import { catalogue } from './index.ts';
import { measuredPaces } from './measured-paces.ts';
import { paceOf } from './schedule.ts';

test('each measured pace belongs to a scenario', () => {
  expect(catalogue.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(measuredPaces)));
});

test('each scenario begins within two rounds, and then runs at least once in three', () => {
  const starved = catalogue
    .map(({ name }) => ({ name, ...paceOf(name) }))
    .filter(({ first, every }) => !(first < 2 && every > 0 && every <= 3));
  expect(starved).toEqual([]);
});

test('the first seconds try elections, disks, locks, barriers, watches and members', () => {
  const early = catalogue.filter(({ name }) => paceOf(name).first < 0.4);
  expect(early.flatMap(({ scenario }) => scenario.goals.map(({ name }) => name))).toEqual(
    expect.arrayContaining([
      're-elected',
      'crashed-in-fsync',
      'lock-queued',
      'barrier-tripped',
      'watch-outlived-leader',
      'members-changed',
    ]),
  );
});

test('a scenario that was not measured comes early', () => {
  expect(paceOf('written-yesterday').first).toBeLessThan(0.1);
});

test('a scenario keeps its pace with other options', () => {
  expect(paceOf('lock-storm --nodes 5')).toBe(paceOf('lock-storm'));
});
