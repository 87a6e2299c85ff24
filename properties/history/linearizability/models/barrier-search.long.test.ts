import { describe, expect, test } from 'vitest';
import { checkLinearizable } from '../check.ts';
import { draw, isRight, model, testAgainstBruteForce } from './barrier-search.test-support.ts';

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
