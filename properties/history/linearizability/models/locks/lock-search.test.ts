/** Compares the search with a slow, obviously correct checker on the same random histories. */
import { describe, expect, test } from 'vitest';
import { checkLinearizable } from '../../check.ts';
import { componentsOf } from '../../search/components.ts';
import { Draws } from '../../random-history.test-support.ts';
import { isWitnessed } from '../../search/witness.ts';
import type { Answer, LockOp } from './lock.test-support.ts';
import { lockHistory } from './lock.test-support.ts';
import {
  draw,
  isRight,
  model,
  partOf,
  searched,
  testAgainstBruteForce,
  withoutOne,
} from './lock-search.test-support.ts';
import type { History } from './lock-search.test-support.ts';

/** One operation of a session with its place. Times are readings of a clock with steps of 5 seconds. */
type Step = readonly [
  session: number,
  op: LockOp,
  answer: Answer | undefined,
  from: number,
  to: number,
  place?: number,
];

function historyOf(steps: readonly Step[]): History {
  const tickUs = 5_000_000;
  return steps.map(([session, op, value, from, to, place = 0], id) => ({
    id,
    process: session,
    op,
    outcome: value === undefined ? 'info' : 'ok',
    value,
    place,
    session,
    invokedAt: from,
    completedAt: to,
    invokedUs: from * tickUs,
    completedUs: to * tickUs,
  }));
}

describe('the search with locks', () => {
  testAgainstBruteForce(1, 200);

  test('keeps the tokens of unanswered grants apart (found by 12,000 random histories)', () => {
    const second = 1_000_000;
    const acquire = {
      f: 'acquire',
      lock: 'L',
      holder: 'h0',
      waitUs: 60 * second,
      ttlUs: 15 * second,
    } as const;
    const guarded = { f: 'put', guard: { lock: 'L', token: 4 } } as const;
    const release = { f: 'release', lock: 'L', token: 4, holder: 'h0' } as const;
    const steps: readonly Step[] = [
      [3, { ...acquire, phase: 'enqueue', of: 1 }, { queued: true }, 3, 7],
      [3, { ...acquire, phase: 'grant', of: 1 }, undefined, 3, Infinity],
      [2, { ...acquire, holder: 'h', waitUs: 0, ttlUs: 25 * second }, undefined, 4, Infinity],
      [3, { f: 'put', guard: { lock: 'L', token: 1 } }, { error: 'STALE_TOKEN' }, 8, 14],
      [5, guarded, { version: 6 }, 12, 17],
      [3, release, { released: true, count: 0 }, 13, 24],
      [3, { ...guarded }, { version: 8 }, 19, 21],
    ];
    const history = historyOf(steps);
    expect(isRight(history)).toBe(true);
    const part = partOf(history);
    for (const without of withoutOne) expect(searched(part, without), JSON.stringify(without)).toBe('ok');
  });

  test('keeps a known token apart from one that may have any value (found by 68,000 random histories)', () => {
    const acquire = { f: 'acquire', lock: 'L', holder: 'h2', waitUs: 60_000_000, ttlUs: 30_000_000 } as const;
    const waiting = { ...acquire, ttlUs: 15_000_000 };
    const history = historyOf([
      [2, acquire, { token: 1, ttlUs: 30_000_000, count: 1 }, 2, 4],
      [1, { ...acquire, holder: 'h' }, undefined, 5, Infinity],
      [2, { ...acquire, holder: 'h', ttlUs: 25_000_000 }, undefined, 6, Infinity],
      [2, { ...acquire, ttlUs: 25_000_000 }, { token: 2, ttlUs: 30_000_000, count: 2 }, 7, 17],
      [2, { ...waiting, phase: 'enqueue', of: 5 }, { queued: true }, 10, 15],
      [2, { ...waiting, phase: 'grant', of: 5 }, undefined, 10, Infinity],
      [1, { f: 'release', lock: 'L', token: 4, holder: 'h' }, undefined, 14, Infinity],
    ]);
    expect(isRight(history)).toBe(true);
    const part = partOf(history);
    for (const without of withoutOne) expect(searched(part, without), JSON.stringify(without)).toBe('ok');
  });

  test('reduces 200 wrong histories to a part that is wrong by itself', () => {
    let found = 0;
    let shown = 0;
    let from = 0;
    for (let seed = 50_001; found < 200; seed += 1) {
      const history = draw(seed, 80, 50);
      const result = checkLinearizable(model, history);
      if (result.verdict !== 'violation') continue;
      found += 1;
      shown += result.history.length;
      from += history.length;
      expect(result.history).toContain(result.operation);
      expect(checkLinearizable(model, result.history).verdict, `seed ${seed}`).toBe('violation');
    }
    expect(shown / from).toBeLessThan(0.7);
  });

  test('accepts 1,000 histories of a correct lock', () => {
    for (let seed = 20_001; seed <= 21_000; seed += 1) {
      expect(searched(partOf(draw(seed, 0))), `seed ${seed}`).toBe('ok');
    }
  });
});

describe('the places of a correct lock', () => {
  test('prove all of 300 histories without lost answers, with releases and grants in one entry', () => {
    let queued = 0;
    for (let seed = 30_001; seed <= 30_300; seed += 1) {
      const shape = { operations: 30, concurrency: 6, infoPercent: 0, tickUs: 1_000_000, places: true };
      const heard = lockHistory(new Draws(seed), shape).filter((o) => o.outcome === 'ok');
      const [component] = componentsOf(model, model.prepare!(heard));
      expect(isWitnessed(model, component!.operations), `seed ${seed}`).toBe(true);
      if (heard.some((o) => o.op.phase === 'grant')) queued += 1;
    }
    expect(queued).toBeGreaterThan(200);
  });

  test('prove a history where a token is smaller than one that may have been granted before it', () => {
    const acquire = { f: 'acquire', lock: 'L', waitUs: 60_000_000 } as const;
    const history = historyOf([
      // This call's session is unknown, and may be the one that is closed. Then nothing shows its token.
      [0, { ...acquire, holder: 'h2' }, undefined, 3, Infinity, 1],
      [2, { ...acquire, holder: 'h2', ttlUs: 7_000_000 }, { token: 1, ttlUs: 7_000_000, count: 1 }, 5, 13, 3],
      [2, { f: 'close' }, {}, 6, 11, 2],
    ]);
    const [component] = componentsOf(model, model.prepare!(history));
    expect([isRight(history), isWitnessed(model, component!.operations)]).toEqual([true, true]);
  });
});
