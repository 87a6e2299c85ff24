/**
 * Compares the monitors with brute force and with the general search. `sweeps.long.test.ts` runs more seeds.
 */
import { describe, expect, test } from 'vitest';
import type { Operation } from '../../history.ts';
import { sweep } from '../../sweep.test-support.ts';
import { isLinearizableByBruteForce } from '../brute-force.test-support.ts';
import { modelNamed } from '../models-by-name.ts';
import { Draws } from '../random-history.test-support.ts';
import { search } from '../search/search.ts';
import { monitorOf } from './monitor-of.ts';
import type { Accepted, Refuted } from './monitor.ts';
import { definitionOf, isValidOrder, randomHistory, type Collection } from './monitors.test-support.ts';

describe.each<Collection>(['queue', 'unordered-queue', 'set'])('the monitor of a %s', (collection) => {
  const model = modelNamed(collection);
  const isRight = (history: readonly Operation[]): boolean =>
    isLinearizableByBruteForce(definitionOf(collection), history);

  /** The mistake in the order or the proof that comes with a verdict; `null` if there is none. */
  function flawOf(result: Accepted | Refuted, history: readonly Operation[]): string | null {
    const until = result.verdict === 'ok' ? Infinity : result.failed.completedAt;
    const order = result.order();
    if (order !== null) {
      const ids = new Set(order.map(({ id }) => id));
      if (!isValidOrder(collection, order)) return 'the order is invalid';
      if (history.some((o) => o.completedAt < until && !ids.has(o.id))) return 'the order is incomplete';
    }
    if (result.verdict === 'ok') return null;
    const proof = result.proof([]).history;
    if (!proof.some(({ id }) => id === result.failed.id)) return 'the proof lacks the failed operation';
    // The proof must not fail only because it leaves out a dequeue that could have taken its values.
    const unknown = history.filter((o) => o.outcome === 'info' && !proof.some(({ id }) => id === o.id));
    const dequeues = unknown.filter(({ op }) => (op as { readonly f: string }).f === 'dequeue');
    return search(model, [...proof, ...dequeues], 1_000_000).verdict === 'ok'
      ? 'the proof is linearizable'
      : null;
  }

  /** The number of histories with each verdict of the monitor. */
  function compare(
    seeds: number,
    historyOf: (draws: Draws) => readonly Operation[],
    isLinearizable: (history: readonly Operation[]) => boolean,
  ): Record<'ok' | 'violation' | 'left to the search', number> {
    const counts = { ok: 0, violation: 0, 'left to the search': 0 };
    for (let seed = 1; seed <= seeds; seed += 1) {
      const history = historyOf(new Draws(seed)).filter(({ outcome }) => outcome !== 'fail');
      const result = monitorOf(model)!(history, Infinity);
      if (result?.verdict === 'undecided') return expect.fail(`seed ${seed}: undecided`);
      counts[result?.verdict ?? 'left to the search'] += 1;
      if (result === null) continue;
      const isAgreed = (result.verdict === 'ok') === isLinearizable(history);
      const flaw = isAgreed ? flawOf(result, history) : `the verdict ${result.verdict} is wrong`;
      if (flaw !== null)
        expect.fail(`seed ${seed}: ${flaw}\n${history.map((o) => JSON.stringify(o)).join('\n')}`);
    }
    return counts;
  }

  test('decides every small history with distinct values as brute force does', () => {
    const seeds = sweep(10_000);
    const counts = compare(seeds, (draws) => randomHistory(draws, collection, 2 + draws.below(9)), isRight);
    expect(counts['left to the search']).toBe(0);
    expect(Math.min(counts.ok, counts.violation)).toBeGreaterThan(seeds / 5);
  });

  test('agrees with brute force where it decides a history with repeated values', () => {
    const seeds = sweep(5_000);
    const counts = compare(
      seeds,
      (draws) => randomHistory(draws, collection, 2 + draws.below(9), 50),
      isRight,
    );
    expect(Math.min(counts.ok, counts.violation)).toBeGreaterThan(seeds / 10);
  });

  test('agrees with the general search on longer histories', () => {
    const seeds = sweep(1_000);
    const counts = compare(
      seeds,
      (draws) => randomHistory(draws, collection, 15 + draws.below(20)),
      (history) => search(model, history, 10_000_000).verdict === 'ok',
    );
    expect(Math.min(counts.ok, counts.violation)).toBeGreaterThan(seeds / 10);
  });
});
