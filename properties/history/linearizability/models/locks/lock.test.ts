import { describe, expect, test } from 'vitest';
import type { Operation } from '../../../history.ts';
import { checkLinearizable } from '../../check.ts';
import type { AnyModel } from '../../model.ts';
import { lock } from './lock.ts';

const second = 1_000_000;

/** One operation of a session, between two times in seconds (null: never answered). */
type Step = readonly [session: number, op: object, answer: object, from: number, to: number | null];

function historyOf(steps: readonly Step[]): Operation[] {
  return steps.map(([session, op, value, from, to], id) => ({
    id,
    process: id,
    op,
    invokedAt: from,
    completedAt: to ?? Infinity,
    outcome: to === null ? 'info' : 'ok',
    value: to === null ? undefined : value,
    place: 0,
    session,
    invokedUs: from * second,
    completedUs: to === null ? Infinity : to * second,
  }));
}

function check(steps: readonly Step[]) {
  return checkLinearizable(lock as unknown as AnyModel, historyOf(steps));
}

const acquire = { f: 'acquire', lock: 'L', holder: 'h', waitUs: 60 * second };
const tryAcquire = { ...acquire, waitUs: 0 };
/** The two halves of acquire `of`. */
const enqueue = (of: number) => ({ ...acquire, phase: 'enqueue', of });
const grant = (of: number) => ({ ...acquire, phase: 'grant', of });
const release = (token: number) => ({ f: 'release', lock: 'L', holder: 'h', token });
const renew = (token: number) => ({ f: 'renew', lock: 'L', holder: 'h', token, roundTripUs: 1_000 });
const guarded = (token: number) => ({ f: 'put', key: 'k', value: 1, guard: { lock: 'L', token } });
const close = { f: 'close' };

const granted = (token: number, count = 1) => ({ token, ttlUs: 10 * second, count });
const queued = { queued: true };
const released = { released: true, count: 0 };
const renewed = { ttlUs: 10 * second, nextTtlUs: 10 * second };
const busy = { busy: true };
const stale = { error: 'STALE_TOKEN' };

describe('a lock', () => {
  test('is released by one owner and granted to the next, with a greater token', () => {
    expect(
      check([
        [1, acquire, granted(5), 1, 2],
        [1, guarded(5), { version: 6 }, 2.1, 2.2],
        [1, release(5), released, 3, 4],
        [2, acquire, granted(9), 5, 6],
      ]).verdict,
    ).toBe('ok');
  });

  test('never has two owners: a second grant needs a release or an expiry before it', () => {
    const result = check([
      [1, acquire, granted(5), 1, 2],
      [2, acquire, granted(7), 3, 4],
    ]);
    expect(result).toMatchObject({
      verdict: 'violation',
      key: 'L',
      possible: ['held by h in session 1 (token 5, 1×, not to lapse before 11.000 s)'],
    });
    expect(result).toHaveProperty(
      'message',
      expect.stringContaining(
        'Process 1’s “acquire L as h in session 2” returned “token 7, ttlUs 10000000, count 1”, though it began 1.00 s after',
      ),
    );
  });

  test('may expire once the lease may be over, not before', () => {
    const grantedAgainAt = (from: number, to: number) =>
      check([
        [1, acquire, granted(5), 1, 2],
        [2, acquire, granted(7), from, to],
      ]).verdict;
    expect(grantedAgainAt(10, 10.9)).toBe('violation');
    expect(grantedAgainAt(10, 11)).toBe('ok');
  });

  test('expires later after an acknowledged renewal, and maybe earlier after an unanswered shorter one', () => {
    const afterRenewal = (renewal: Step, from: number, to: number) =>
      check([[1, acquire, granted(5), 1, 2], renewal, [2, acquire, granted(7), from, to]]).verdict;
    const heard: Step = [1, renew(5), renewed, 6, 7];
    expect(afterRenewal(heard, 14, 15.9)).toBe('violation');
    expect(afterRenewal(heard, 14, 16)).toBe('ok');
    // The length of the next lease is unknown, so the minimum of two seconds counts.
    const unheard: Step = [1, renew(5), {}, 6, null];
    expect(afterRenewal(unheard, 7, 7.9)).toBe('violation');
    expect(afterRenewal(unheard, 7, 8)).toBe('ok');
    // The renewal may not have been applied. Even if it was, no client can rely on a longer lease.
    const lateUnheard: Step = [1, renew(5), {}, 10.5, null];
    expect(afterRenewal(lateUnheard, 10.6, 11)).toBe('ok');
  });

  test('after an unanswered renewal, expires no earlier than its client had asked for or had been answered', () => {
    const named = { ...acquire, ttlUs: 10 * second };
    const nextOf4 = { ttlUs: 10 * second, nextTtlUs: 4 * second };
    const afterNamed = (to: number) =>
      check([
        [1, named, granted(5), 1, 1.5],
        [1, renew(5), {}, 2, null],
        [2, acquire, granted(7), 7, to],
      ]).verdict;
    expect([afterNamed(10.9), afterNamed(11)]).toEqual(['violation', 'ok']);
    const afterNotice = (to: number) =>
      check([
        [1, acquire, granted(5), 1, 1.5],
        [1, renew(5), nextOf4, 2, 3],
        [1, renew(5), {}, 4, null],
        [2, acquire, granted(7), 7, to],
      ]).verdict;
    expect([afterNotice(7.9), afterNotice(8)]).toEqual(['violation', 'ok']);
  });

  test('cannot have a token that was already stale, even if the grant was not answered', () => {
    const then = (answer: object) =>
      check([
        [1, acquire, {}, 1, null],
        [2, tryAcquire, busy, 2, 3],
        [2, guarded(5), stale, 4, 5],
        [2, guarded(5), answer, 6, 7],
      ]).verdict;
    expect([then(stale), then({ version: 6 })]).toEqual(['ok', 'violation']);
  });

  test('counts the lease of a queued request from the grant, not from the request', () => {
    const afterQueue = (from: number, to: number) =>
      check([
        [1, acquire, granted(5), 1, 2],
        [2, enqueue(1), queued, 3, 4],
        [2, grant(1), granted(9), 3, 10],
        [1, release(5), released, 9, 9.5],
        [3, acquire, granted(12), from, to],
      ]).verdict;
    expect(afterQueue(17, 18.9)).toBe('violation');
    expect(afterQueue(17, 19)).toBe('ok');
  });

  test('gives rising tokens', () => {
    const next = (token: number) =>
      check([
        [1, acquire, granted(5), 1, 2],
        [1, release(5), released, 3, 4],
        [2, acquire, granted(token), 5, 6],
      ]).verdict;
    expect([next(4), next(5), next(6)]).toEqual(['violation', 'violation', 'ok']);
  });

  test('gives a token to a grant without an answer, too', () => {
    const next = (token: number) =>
      check([
        [1, acquire, granted(5), 1, 2],
        [1, release(5), released, 3, 4],
        [2, acquire, {}, 5, null],
        [3, tryAcquire, busy, 6, 7],
        [3, acquire, granted(token), 15, 16],
      ]).verdict;
    expect([next(6), next(7)]).toEqual(['violation', 'ok']);
  });

  test('lets no operation pass with a stale token, or with one that never existed', () => {
    const under = (token: number, answer: object) =>
      check([
        [1, acquire, granted(5), 1, 2],
        [1, release(5), released, 3, 4],
        [2, acquire, granted(9), 5, 6],
        [1, guarded(token), answer, 7, 8],
      ]).verdict;
    const passed = { version: 11 };
    expect([under(5, passed), under(7, passed), under(9, passed)]).toEqual(['violation', 'violation', 'ok']);
    expect([under(5, stale), under(9, stale)]).toEqual(['ok', 'violation']);
  });

  test('refuses a release or renewal with a stale token', () => {
    const after = (op: object, answer: object) =>
      check([
        [1, acquire, granted(5), 1, 2],
        [2, acquire, granted(9), 11, 12],
        [1, op, answer, 13, 14],
      ]).verdict;
    expect([after(release(5), released), after(release(5), stale)]).toEqual(['violation', 'ok']);
    expect([after(renew(5), renewed), after(renew(5), stale)]).toEqual(['violation', 'ok']);
    expect([after(release(9), { error: 'NOT_OWNER' }), after(release(9), released)]).toEqual([
      'ok',
      'violation',
    ]);
  });

  test('does not call the current token stale', () => {
    const refusedAt = (to: number) =>
      check([
        [1, acquire, granted(5), 1, 2],
        [1, renew(5), stale, 3, to],
      ]).verdict;
    expect([refusedAt(10.9), refusedAt(11)]).toEqual(['violation', 'ok']);
  });

  test('counts acquires and releases of its owner, under one token', () => {
    const twice = (second: object, first: object) =>
      check([
        [1, acquire, granted(5), 1, 2],
        [1, acquire, second, 2.1, 2.2],
        [1, release(5), first, 3, 3.1],
        [2, tryAcquire, busy, 4, 5],
        [1, release(5), released, 6, 7],
        [2, acquire, granted(9), 8, 9],
      ]).verdict;
    const once = { released: true, count: 1 };
    expect(twice(granted(5, 2), once)).toBe('ok');
    expect(twice(granted(6, 2), once)).toBe('violation');
    expect(twice(granted(5, 3), once)).toBe('violation');
    expect(twice(granted(5, 2), released)).toBe('violation');
  });

  test('tells holders of one session apart', () => {
    const other = { ...acquire, holder: 'another' };
    const outcome = check([
      [1, acquire, granted(5), 1, 2],
      [1, other, granted(5, 2), 3, 4],
    ]).verdict;
    expect(outcome).toBe('violation');
  });
});

describe('the queue of a lock', () => {
  const two: readonly Step[] = [
    [1, acquire, granted(5), 1, 2],
    [2, enqueue(1), queued, 3, 4],
    [3, enqueue(2), queued, 5, 6],
    [1, release(5), released, 7, 7.5],
  ];

  test('is served in order', () => {
    expect(
      check([
        ...two,
        [2, grant(1), granted(8), 3, 8],
        [2, release(8), released, 9, 10],
        [3, grant(2), granted(10), 5, 11],
      ]).verdict,
    ).toBe('ok');
  });

  test('is unfair if the second request gets the lock before the first, after both were queued', () => {
    expect(
      check([
        ...two,
        [3, grant(2), granted(8), 5, 8],
        [3, release(8), released, 9, 10],
        [2, grant(1), granted(10), 3, 11],
      ]).verdict,
    ).toBe('violation');
  });

  test('has no order among requests that were queued at the same time', () => {
    expect(
      check([
        [1, acquire, granted(5), 1, 2],
        [2, enqueue(1), queued, 3, 6],
        [3, enqueue(2), queued, 5, 5.5],
        [1, release(5), released, 7, 7.5],
        [3, grant(2), granted(8), 5, 8],
        [3, release(8), released, 9, 10],
        [2, grant(1), granted(10), 3, 11],
      ]).verdict,
    ).toBe('ok');
  });

  test('is not bypassed by later requests', () => {
    const barging = (op: object, from: number) =>
      check([
        ...two.slice(0, 2),
        [4, op, granted(8), from, 8],
        [1, release(5), released, 7, 7.5],
        [4, release(8), released, 9, 10],
        [2, grant(1), granted(10), 3, 11],
      ]).verdict;
    expect(barging(acquire, 4.5)).toBe('violation');
    expect(barging(tryAcquire, 3.5)).toBe('violation');
    // The call may have waited before the other one without an answer.
    expect(barging(acquire, 3.5)).toBe('ok');
  });

  test('lets a request leave if it is cancelled, timed out, or never answered', () => {
    const second: Step = [3, grant(2), granted(8), 5, 9];
    expect(check([...two, [2, grant(1), { cancelled: true }, 3, 6.5], second]).verdict).toBe('ok');
    expect(check([...two, [2, grant(1), { timeout: true }, 3, 8.5], second]).verdict).toBe('ok');
    expect(check([...two, [2, grant(1), {}, 3, null], second]).verdict).toBe('ok');
  });

  test('grants nothing to a cancelled request', () => {
    const result = check([
      ...two.slice(0, 2),
      [2, grant(1), { cancelled: true }, 3, 5],
      [1, release(5), released, 7, 7.5],
      [2, tryAcquire, granted(9), 8, 9],
      [3, tryAcquire, busy, 10, 11],
    ]);
    expect(result.verdict).toBe('ok');
    expect(check([...two.slice(0, 2), [3, grant(7), granted(9), 5, 9]]).verdict).toBe('violation');
  });

  test('exists only while another client has the lock', () => {
    expect(check([[2, enqueue(1), queued, 3, 4]]).verdict).toBe('violation');
    expect(check([[2, tryAcquire, busy, 3, 4]]).verdict).toBe('violation');
  });
});

describe('an operation without an answer', () => {
  test('may have acquired the lock, or not', () => {
    const unheard: Step = [1, acquire, {}, 1, null];
    expect(check([unheard, [2, tryAcquire, busy, 2, 3]]).verdict).toBe('ok');
    expect(check([unheard, [2, tryAcquire, granted(4), 2, 3]]).verdict).toBe('ok');
    expect(check([unheard, [2, tryAcquire, busy, 2, 3], [2, tryAcquire, granted(4), 4, 10.9]]).verdict).toBe(
      'violation',
    );
    expect(check([unheard, [2, tryAcquire, busy, 2, 3], [2, tryAcquire, granted(4), 4, 11]]).verdict).toBe(
      'ok',
    );
  });

  test('may have released the lock', () => {
    const unheard: Step = [1, release(5), {}, 3, null];
    const held: Step = [1, acquire, granted(5), 1, 2];
    expect(check([held, unheard, [2, acquire, granted(7), 4, 5]]).verdict).toBe('ok');
    expect(check([held, unheard, [1, acquire, granted(5, 2), 4, 5]]).verdict).toBe('ok');
    expect(check([held, [1, release(4), {}, 3, null], [2, acquire, granted(7), 4, 5]]).verdict).toBe(
      'violation',
    );
  });

  test("may be the owner's if its session is unknown", () => {
    const held: Step = [1, acquire, granted(5), 1, 2];
    expect(check([held, [0, close, {}, 3, null], [2, acquire, granted(7), 4, 5]]).verdict).toBe('ok');
    expect(check([held, [0, release(5), {}, 3, null], [2, acquire, granted(7), 4, 5]]).verdict).toBe('ok');
  });
});

describe('the end of a session', () => {
  test('frees its locks, and removes its waiting requests, for every lock', () => {
    const inM = (op: object) => ({ ...op, lock: 'M' });
    const after = (closing: number) =>
      check([
        [1, acquire, granted(5), 1, 2],
        [1, inM(acquire), granted(6), 1, 2],
        [closing, close, {}, 3, 4],
        [2, acquire, granted(8), 5, 6],
        [2, inM(acquire), granted(9), 5, 6],
      ]).verdict;
    expect(after(1)).toBe('ok');
    expect(after(3)).toBe('violation');
  });
});

describe('a history without times', () => {
  test('allows leases to expire at any moment, but tokens still rise', () => {
    const timeless = (token: number) =>
      checkLinearizable(
        lock as unknown as AnyModel,
        historyOf([
          [1, acquire, granted(5), 1, 2],
          [2, acquire, granted(token), 3, 4],
        ]).map(({ id, process, op, invokedAt, completedAt, outcome, value, place }) => {
          return { id, process, op, invokedAt, completedAt, outcome, value, place };
        }),
      ).verdict;
    expect([timeless(7), timeless(5)]).toEqual(['ok', 'violation']);
  });
});
