import { expect, test } from 'vitest';
import { componentsOf } from '../linearizability/search/components.ts';
import { modelNamed } from '../linearizability/models-by-name.ts';
import { oneByOne } from '../linearizability/models/collections/sequence.test-support.ts';
import {
  definitionOf,
  isValidOrder,
  randomHistory,
} from '../linearizability/monitors/monitors.test-support.ts';
import { Draws } from '../linearizability/random-history.test-support.ts';
import { sweep } from '../sweep.test-support.ts';
import { isOrderable } from './any-order.test-support.ts';
import { sequentialSets } from './sequential-sets.ts';
import { checkSequential } from './sequential.ts';

const set = modelNamed('set');

test('decides small histories of a set as brute force does, and finds a valid order', () => {
  const seeds = sweep(5_000);
  let holding = 0;
  for (let seed = 1; seed <= seeds; seed += 1) {
    const draws = new Draws(seed);
    const history = randomHistory(draws, 'set', 3 + draws.below(6));
    const result = sequentialSets(set, componentsOf(set, history));
    expect(result?.verdict, `seed ${seed}`).toBe(
      isOrderable(definitionOf('set'), history) ? 'holds' : 'violated',
    );
    if (result?.verdict !== 'holds') continue;
    holding += 1;
    const { order } = result;
    const timeless = order.map((o) => ({ ...o, completedAt: Infinity }));
    const breaksProcessOrder = order.some((o, i) =>
      order.slice(i).some((later) => later.process === o.process && later.completedAt < o.invokedAt),
    );
    expect([isValidOrder('set', timeless), breaksProcessOrder], `seed ${seed}`).toEqual([true, false]);
  }
  expect(Math.min(holding, seeds - holding)).toBeGreaterThan(seeds / 10);
});

test('a read that has the later of two adds of one process, and lacks the earlier, is a violation', () => {
  const steps = oneByOne(
    [{ f: 'add', value: 1 }, null],
    [{ f: 'add', value: 2 }, null],
    [{ f: 'read' }, [2]],
  );
  const history = steps.map((o) => ({ ...o, process: o.id < 2 ? 0 : 1 }));
  expect(checkSequential(set, history)).toMatchObject({
    verdict: 'violated',
    message:
      'No order explains it: process 0 performed add 1 (#0) before add 2 (#1), but the read #2 requires the opposite order.',
  });
});
