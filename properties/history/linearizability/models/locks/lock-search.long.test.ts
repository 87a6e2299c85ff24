import { describe, expect, test } from 'vitest';
import { testAgainstBruteForce, isRight, model, partOf, searched } from './lock-search.test-support.ts';
import { checkLinearizable } from '../../check.ts';
import { Draws } from '../../random-history.test-support.ts';
import { flipped, lockHistory } from './lock.test-support.ts';

describe('the search with locks', () => testAgainstBruteForce(201, 2_000));

describe('the search with locks', () => {
  test('agrees with brute force on 500 histories of an unfair lock, with and without tokens that show the order', async ({
    annotate,
  }) => {
    let unfair = 0;
    for (let seed = 60_001; seed <= 60_500; seed += 1) {
      const shape = { operations: 10, concurrency: 6, infoPercent: 3, tickUs: 1_000_000, patient: true };
      const history = lockHistory(new Draws(seed), { ...shape, fault: 'unfair' });
      const right = isRight(history);
      if (!right) unfair += 1;
      const part = partOf(history);
      for (const hindsight of [true, false]) {
        expect(searched(part, { hindsight }) === 'ok', `seed ${seed}`).toBe(right);
      }
    }
    await annotate(`of 500 histories of an unfair lock ${unfair} refused`);
    expect(unfair).toBeGreaterThan(20);
  });
});

describe('the places of a correct lock', () => {
  test('never prove a history that brute force refuses: 500 with one changed answer', () => {
    let wrong = 0;
    for (let seed = 40_001; seed <= 40_500; seed += 1) {
      const draws = new Draws(seed);
      const shape = { operations: 6, concurrency: 4, infoPercent: 10, tickUs: 1_000_000, places: true };
      const history = flipped(draws, lockHistory(draws, shape));
      const right = isRight(history);
      if (!right) wrong += 1;
      expect(checkLinearizable(model, history, { searchAnyway: true }).verdict === 'ok', `seed ${seed}`).toBe(
        right,
      );
    }
    expect(wrong).toBeGreaterThan(150);
  });
});
