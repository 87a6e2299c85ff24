import { expect, test } from 'vitest';
import { isLinearizableByBruteForce } from '../../brute-force.test-support.ts';
import { checkLinearizable } from '../../check.ts';
import { Draws } from '../../random-history.test-support.ts';
import { search } from '../../search/search.ts';
import { correctEtcdHistory, damaged, emptyEtcd } from './random-history.test-support.ts';
import { naiveRelation, withPartialResponses } from './random-history.test-support.ts';
import { etcd } from './etcd.ts';
import type { EtcdOperation } from './requests.ts';
import { startOf } from './revision-order.ts';

function smallHistory(seed: number, before: number): ReturnType<typeof correctEtcdHistory> {
  const draws = new Draws(seed);
  return correctEtcdHistory(draws, {
    operations: 3 + draws.below(8),
    clients: 1 + draws.below(4),
    keys: 1 + draws.below(3),
    values: draws.chance(50) ? 2 : Infinity,
    unknownPercent: draws.below(40),
    before,
  });
}

test('the monitor and the general search agree with brute force on histories that start with an empty store', () => {
  const verdicts = { ok: 0, violation: 0, undecided: 0 };
  for (let seed = 0; seed < 1_000; seed += 1) {
    const draws = new Draws(-seed);
    const operations = withPartialResponses(draws, damaged(draws, smallHistory(seed, 0).operations));
    if (startOf(operations) > 1) continue;
    const expected = isLinearizableByBruteForce(naiveRelation(emptyEtcd), operations) ? 'ok' : 'violation';
    const result = checkLinearizable(etcd, operations);
    expect([seed, result.verdict, search(etcd, operations, 1e6).verdict]).toEqual([seed, expected, expected]);
    if (result.verdict === 'violation')
      expect(checkLinearizable(etcd, result.history).verdict).toBe('violation');
    verdicts[result.verdict] += 1;
  }
  expect(Math.min(verdicts.ok, verdicts.violation)).toBeGreaterThan(200);
});

test('a correct history passes, whatever the store held before it', () => {
  for (let seed = 0; seed < 1_000; seed += 1) {
    const { operations } = smallHistory(seed, 20);
    expect([seed, checkLinearizable(etcd, operations).verdict]).toEqual([seed, 'ok']);
  }
});

test('a long history with hundreds of unknown outcomes is decided, and a wrong read in it has a short proof', () => {
  const shape = { operations: 3_000, clients: 8, keys: 10, values: Infinity, unknownPercent: 10, before: 0 };
  const { operations } = correctEtcdHistory(new Draws(1), shape);
  const limits = { maxStates: 200_000 };
  expect(checkLinearizable(etcd, operations, limits).verdict).toBe('ok');

  const read = operations.slice(0, 2_500).findLast(({ op, value }) => !('end' in op) && value?.count === 1)!;
  const wrong: EtcdOperation = { ...read, value: { ...read.value, kvs: [], count: 0 } };
  const result = checkLinearizable(etcd, operations.with(read.id, wrong), limits);
  if (result.verdict !== 'violation') return expect.fail(result.verdict);
  expect(result.history).toContain(wrong);
  expect(result.history.length).toBeLessThan(300);
});

test('a history is undecided when the budget runs out', () => {
  const shape = { operations: 100, clients: 4, keys: 3, values: Infinity, unknownPercent: 10, before: 0 };
  const { operations } = correctEtcdHistory(new Draws(1), shape);
  expect(checkLinearizable(etcd, operations, { maxStates: 10 })).toMatchObject({
    verdict: 'undecided',
    states: 10,
  });
});
