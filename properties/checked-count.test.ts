import { expect, test } from 'vitest';
import { agentProperties } from './built-in.ts';
import { barrierProperties, linearizable, lockProperties, progress, property, raftSafety } from './index.ts';
import { ObservedRun } from './observed-run.test-support.ts';

const checkedIn = (run: ObservedRun): { [key: string]: number } =>
  run.end().watchers.counters.taken()!['checked']!;

test('in an empty run, each property says that it checked nothing', () => {
  const all = [
    ...raftSafety,
    ...lockProperties,
    ...barrierProperties,
    ...agentProperties,
    progress,
    linearizable('register'),
  ];
  expect(Object.values(checkedIn(new ObservedRun(all)))).toEqual(all.map(() => 0));
});

test('properties count what they see', () => {
  const own = property('own', { start: () => 0, on: { voted: (state) => state } });
  const run = new ObservedRun([...raftSafety, own]).elect(0, 1, 0, 0, [0, 1]).store([0, 1, 2], 1, 1);
  expect(checkedIn(run)).toMatchObject({
    'election-safety elections': 1,
    'log-matching entries': 3,
    'state-machine-safety applied entries': 0,
    'own observations of voted': 2,
  });
});
