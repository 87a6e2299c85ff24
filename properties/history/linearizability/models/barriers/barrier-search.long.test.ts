import { describe, expect, test } from 'vitest';
import { checkLinearizable } from '../../check.ts';
import {
  draw,
  isRight,
  model,
  testAgainstBruteForce,
  partOf,
  searched,
} from './barrier-search.test-support.ts';

describe('the search with barriers', () => testAgainstBruteForce(201, 2_000));

describe('the places of correct barriers', () => {
  test('never prove a history that brute force refuses: 500 with one changed answer', () => {
    let wrong = 0;
    for (let seed = 40_001; seed <= 40_500; seed += 1) {
      const history = draw(seed, 100, 0, true);
      const right = isRight(history);
      if (!right) wrong += 1;
      expect(checkLinearizable(model, history, { searchAnyway: true }).verdict === 'ok', `seed ${seed}`).toBe(
        right,
      );
    }
    expect(wrong).toBeGreaterThan(150);
  });
});

describe('the search with barriers', () => {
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
