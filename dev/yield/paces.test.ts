import { expect, test } from 'vitest';
import { readByRole } from '../../scenarios/bugs/index.ts';
import { variedBySeed } from '../../scenarios/bugs/catch.ts';
import { chanceAfter, chancesOf, costsOf, type Chances } from './chances.ts';
import { meanSeconds } from './estimate.ts';
import { nextRun } from './next-run.ts';
import { pacesFor } from './paces.ts';
import type { Sample } from './samples.ts';

const foundBy = (...names: string[]): Chances =>
  new Map(names.map((name) => [name, { catches: 9, runs: 10 }]));
const costs = new Map(Object.entries({ idle: 1, costlyTwin: 1.5, broad: 1, narrow: 1 }));
const bugs = [
  ...Array.from({ length: 8 }, () => foundBy('broad', 'costlyTwin')),
  ...Array.from({ length: 3 }, () => foundBy('narrow')),
];

test('a scenario with bugs of its own comes before one that finds more, but nothing new', () => {
  const order = [...pacesFor(bugs, costs)].sort(([, a], [, b]) => a.first - b.first);
  expect(order.slice(0, 2).map(([name]) => name)).toEqual(['broad', 'narrow']);
});

test('a costly scenario that has found nothing still runs', () => {
  expect(pacesFor(bugs, new Map([...costs, ['idle', 500]])).get('idle')?.every).toBeLessThanOrEqual(2);
});

test('the schedule is estimated to be faster than taking turns', () => {
  const inTurns = new Map([...costs.keys()].map((name, first) => [name, { first, every: costs.size }]));
  expect(meanSeconds(bugs, pacesFor(bugs, costs), costs)).toBeLessThan(meanSeconds(bugs, inTurns, costs));
});

const scenarios = ['one-node', 'follower-reads'].map(variedBySeed);
function sample(scenario: string, cpuMs: number, caughtBy: string | null = null): Sample {
  return { bug: readByRole.id, scenario, seed: 2, cpuMs, caughtBy };
}

test('a bug is first tried in a scenario that it names, and then elsewhere', () => {
  const misses = Array.from({ length: 5 }, () => sample('follower-reads', 200));
  expect(nextRun([readByRole], scenarios, []).scenario.name).toBe('follower-reads');
  expect(nextRun([readByRole], scenarios, misses).scenario.name).toBe('one-node');
});

test('one sample makes a catch neither certain nor impossible', () => {
  const chanceWith = (caughtBy: string | null): number =>
    chanceAfter(
      0,
      chancesOf([readByRole], scenarios, [sample('follower-reads', 1, caughtBy)])[0]?.get('follower-reads'),
    );
  expect(chanceWith(null)).toBeGreaterThan(0);
  expect(chanceWith('reads-confirmed')).toBeLessThan(1);
});

test('a run that a violation has ended early does not lower the cost', () => {
  const samples = [sample('one-node', 300), sample('one-node', 10, 'reads-confirmed')];
  expect(costsOf(samples).get('one-node')).toBe(0.3);
});
