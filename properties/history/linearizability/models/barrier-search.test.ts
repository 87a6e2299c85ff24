/** Compares the search with a slow, obviously correct checker on the same random histories. */
import { describe, expect, test } from 'vitest';
import { checkLinearizable } from '../check.ts';
import { componentsOf } from '../components.ts';
import { Draws } from '../random-history.test-support.ts';
import { isWitnessed } from '../witness.ts';
import { barrierHistory } from './barrier.test-support.ts';
import {
  draw,
  kinds,
  model,
  partOf,
  searched,
  testAgainstBruteForce,
} from './barrier-search.test-support.ts';

describe('the search with barriers', () => {
  testAgainstBruteForce(1, 200);

  test('reduces 200 wrong histories to a part that is wrong by itself', () => {
    let found = 0;
    let reported = 0;
    let from = 0;
    for (let seed = 50_001; found < 200; seed += 1) {
      const history = draw(seed, 80, 50);
      const result = checkLinearizable(model, history);
      if (result.verdict !== 'violation') continue;
      found += 1;
      reported += result.history.length;
      from += history.length;
      expect(result.history).toContain(result.operation);
      expect(checkLinearizable(model, result.history).verdict, `seed ${seed}`).toBe('violation');
    }
    expect(reported / from).toBeLessThan(0.9);
  });

  test('accepts 1,000 histories of correct barriers', () => {
    for (let seed = 20_001; seed <= 21_000; seed += 1) {
      expect(searched(partOf(draw(seed, 0))), `seed ${seed}`).toBe('ok');
    }
  });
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
