import { expect, test } from 'vitest';
import { componentsOf } from '../linearizability/search/components.ts';
import { modelNamed } from '../linearizability/models-by-name.ts';
import { oneByOne, type Step } from '../linearizability/models/collections/sequence.test-support.ts';
import { definitionOf, randomHistory } from '../linearizability/monitors/monitors.test-support.ts';
import { Draws } from '../linearizability/random-history.test-support.ts';
import { sweep } from '../sweep.test-support.ts';
import { isOrderable } from './any-order.test-support.ts';
import { refuteQueues } from './sequential-queues.ts';
import { checkSequential } from './sequential.ts';

test.each(['queue', 'unordered-queue'] as const)('brute force confirms each refutation of a %s', (name) => {
  const model = modelNamed(name);
  const seeds = sweep(5_000);
  let refuted = 0;
  for (let seed = 1; seed <= seeds; seed += 1) {
    const draws = new Draws(seed);
    const history = randomHistory(draws, name, 3 + draws.below(6), 20);
    if (refuteQueues(model, componentsOf(model, history)) === null) continue;
    refuted += 1;
    expect(isOrderable(definitionOf(name), history), `seed ${seed}`).toBe(false);
  }
  expect(refuted).toBeGreaterThan(seeds / 20);
});

test.each<[string, readonly number[], object]>([
  ['stays undecided', [1], { verdict: 'undecided', states: 0 }],
  [
    'has lost a value',
    [2],
    { message: 'No order explains it: process 0 enqueued 1 before 2, but only 2 was dequeued.' },
  ],
  [
    'repeats a value',
    [1, 1],
    { message: 'No order explains it: 1 was enqueued 1 time, but dequeued 2 times.' },
  ],
])('a queue with more operations than the budget has states %s', (_, dequeued, result) => {
  const history = oneByOne(
    ...[1, 2].map((value): Step => [{ f: 'enqueue', value }, null]),
    ...dequeued.map((value): Step => [{ f: 'dequeue' }, value]),
  ).map((o) => ({ ...o, process: 0 }));
  expect(checkSequential(modelNamed('queue'), history, { maxStates: 2 })).toMatchObject(result);
});
