/** Compares the search with a slow, obviously correct checker on the same random histories. */
import { describe, expect, test } from 'vitest';
import { componentsOf } from '../../search/components.ts';
import { Draws } from '../../random-history.test-support.ts';
import { isWitnessed } from '../../search/witness.ts';
import { barrierHistory } from './barrier.test-support.ts';
import { kinds, model, testAgainstBruteForce } from './barrier-search.test-support.ts';

describe('the search with barriers', () => {
  testAgainstBruteForce(1, 200);
});

describe('the places of correct barriers', () => {
  test('prove all of 300 histories, with ends of sessions and unanswered arrivals', () => {
    let left = 0;
    for (let seed = 30_001; seed <= 30_300; seed += 1) {
      const kind = kinds[seed % kinds.length]!;
      const shape = { operations: 30, concurrency: 6, infoPercent: 5, tickUs: 1_000_000, places: true, kind };
      const history = barrierHistory(new Draws(seed), shape);
      const [component] = componentsOf(model, model.prepare!(history));
      expect(isWitnessed(model, component!.operations), `seed ${seed}`).toBe(true);
      if (history.some((o) => o.value?.outcome === 'left')) left += 1;
    }
    expect(left).toBeGreaterThan(30);
  });
});
