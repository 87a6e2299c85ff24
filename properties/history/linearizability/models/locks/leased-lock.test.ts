import { describe, expect, test } from 'vitest';
import type { Operation } from '../../../history.ts';
import { leasedLock, leasedLockOf } from './leased-lock.ts';
import { verdictOf, operation, verdict } from '../collections/sequence.test-support.ts';

const lease = leasedLockOf({ leaseUs: 100 });
const by = (client: string, f = 'acquire', more = {}) => ({ f, client, ...more });

/** One operation; its times are microseconds as well. */
function timed(id: number, from: number, until: number, op: object, value?: unknown): Operation {
  return {
    ...operation(id, from, until, op, value),
    invokedUs: from,
    completedUs: until,
  } as Operation;
}

describe('a lock with a lease', () => {
  test('may go to another client once the lease may have expired, not before', () => {
    const history = (askedAt: number) => [
      timed(0, 0, 10, by('a'), true),
      timed(1, askedAt, askedAt + 10, by('b'), true),
    ];
    expect(verdictOf(lease, history(100)).verdict).toBe('ok');
    // Granted at 0 at the earliest, so that it holds until 100: an answer at 99 is too early.
    expect(verdictOf(lease, history(89)).verdict).toBe('violation');
  });

  test('may be held for longer, and is free as soon as its owner releases it', () => {
    const late = [timed(0, 0, 10, by('a'), true), timed(1, 500, 510, by('b'), false)];
    expect(verdictOf(lease, late).verdict).toBe('ok');
    const released = [
      timed(0, 0, 10, by('a'), true),
      timed(1, 11, 12, by('a', 'release'), true),
      timed(2, 13, 14, by('b'), true),
    ];
    expect(verdictOf(lease, released).verdict).toBe('ok');
    expect(verdictOf(lease, [...released, timed(3, 15, 16, by('c'), true)]).verdict).toBe('violation');
  });

  test('is kept by renewals, which only the owner can do', () => {
    const renewed = (at: number) => [
      timed(0, 0, 10, by('a'), true),
      timed(1, 90, 95, by('a', 'renew'), true),
      timed(2, at, at + 5, by('b'), true),
    ];
    expect(verdictOf(lease, renewed(190)).verdict).toBe('ok');
    expect(verdictOf(lease, renewed(150)).verdict).toBe('violation');
    const others = [timed(0, 0, 10, by('a'), true), timed(1, 11, 12, by('b', 'renew'), true)];
    expect(verdictOf(lease, others).verdict).toBe('violation');
  });

  test('is renewed by another acquire, if an option says so', () => {
    const again = (at: number) => [
      timed(0, 0, 10, by('a'), true),
      timed(1, 50, 55, by('a'), true),
      timed(2, at, at + 5, by('b'), true),
    ];
    const renewing = leasedLockOf({ leaseUs: 100, acquireRenews: true });
    expect(verdictOf(renewing, again(145)).verdict).toBe('ok');
    expect(verdictOf(renewing, again(130)).verdict).toBe('violation');
    expect(verdictOf(lease, again(145)).verdict).toBe('violation');
  });

  test('may expire at any moment if the history has no times', () => {
    expect(verdict(lease, [by('a'), true], [by('b'), true])).toBe('ok');
    expect(verdict(lease, [by('a'), true], [by('b'), true], [by('a', 'release'), true])).toBe('violation');
  });

  test('takes the length of each lease from the operation, or one length for all', () => {
    expect(() => verdict(leasedLock, [by('a'), true])).toThrow('leasedLockOf({ leaseUs })');
    expect(verdict(leasedLock, [by('a', 'acquire', { leaseUs: 5 }), true])).toBe('ok');
    expect(() => leasedLockOf({ leaseUs: 0.5 })).toThrow(
      'leaseUs must be a whole number of microseconds, at least 0; got 0.5.',
    );
  });
});
