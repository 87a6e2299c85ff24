/** Requests for locks that a client cancelled, or no longer waits for. */
import { describe, expect, test } from 'vitest';
import { ObservedRun } from '../observed-run.test-support.ts';
import { givenUpTakenBack } from './given-up-taken-back.ts';
import { noLateGrant } from './no-late-grant.ts';
import { noLockAfterAbort } from './no-lock-after-abort.ts';

/** The first client, after three replicas. */
const client = 3;
const acquire = { f: 'acquire', lock: 'red', holder: 'h', waitUs: 5_000_000 };
const granted = { token: 8, count: 1, ttlUs: 2_000_000, queued: true };

/** Client c0 has session 1, and asks for lock red. */
class Script extends ObservedRun {
  invoked(id: number, op: object): this {
    return this.see(client, { kind: 'invoked', process: id, id, op });
  }

  completed(id: number, number: number, value: object | null, place: number, outcome = 'ok'): this {
    return this.see(client, {
      kind: 'completed',
      process: id,
      id,
      outcome,
      value,
      place,
      session: 1,
      number,
    });
  }

  queued(index: number, number: number): this {
    return this.see(0, { kind: 'lockQueued', index, lock: 'red', session: 1, holder: 'h', number });
  }

  left(index: number, number: number, reason: string): this {
    return this.see(0, { kind: 'lockWaitEnded', index, lock: 'red', session: 1, number, reason });
  }

  granted(index: number, number: number): this {
    const request = { lock: 'red', session: 1, holder: 'h', number };
    return this.see(0, {
      kind: 'lockGranted',
      index,
      ...request,
      token: index,
      ttlUs: 2_000_000,
      queuedAt: 4,
    });
  }

  freed(index: number, token: number, reason: string): this {
    return this.see(0, { kind: 'lockFreed', index, lock: 'red', session: 1, token, version: token, reason });
  }
}

describe('no-late-grant', () => {
  /** Request 1 waits since entry 4, and its client cancels it. */
  const cancelling = (): Script =>
    new Script([noLateGrant]).invoked(1, acquire).queued(4, 1).invoked(2, { f: 'cancelOf', id: 1 });

  test('accepts a cancel that ends the wait, and one that comes after the grant', () => {
    const cancelled = cancelling().left(6, 1, 'cancelled').completed(2, 2, { cancelled: true }, 6);
    expect(cancelled.completed(1, 1, { cancelled: true }, 6).findings).toEqual([]);
    const late = cancelling().granted(6, 1).completed(2, 2, { cancelled: false }, 7);
    expect(late.completed(1, 1, granted, 6).findings).toEqual([]);
  });

  test('accepts a cancel that comes after the wait had timed out', () => {
    const late = cancelling().left(6, 1, 'timeout').completed(2, 2, { cancelled: false }, 7);
    expect(late.completed(1, 1, { timeout: true }, 6).findings).toEqual([]);
  });

  test('reports a grant after a cancel, also if the client never hears of the grant', () => {
    const run = cancelling().completed(2, 2, { cancelled: true }, 6).completed(1, 1, { cancelled: true }, 6);
    expect(run.granted(8, 1).only()).toEqual({
      rule: 'granted-after-answer',
      message: 'Lock red was granted to request 1 of c0 at index 8, but that request had been cancelled.',
      about: { lock: 'red', token: 8, session: 1, request: 1, entry: 8 },
      proof: ['completed', 'lockGranted 8'],
    });
  });

  test('reports a grant that the client hears of after its cancel', () => {
    const run = cancelling().completed(2, 2, { cancelled: true }, 6).granted(8, 1);
    expect(run.findings).toEqual([]);
    expect(run.completed(1, 1, granted, 8).only()).toMatchObject({ rule: 'granted-after-answer' });
  });

  test('reports a cancel that leaves its request in the queue', () => {
    const run = cancelling().completed(2, 2, { cancelled: false }, 6).granted(8, 1);
    expect(run.completed(1, 1, granted, 8).only()).toEqual({
      rule: 'cancel-ignored',
      message:
        'The cancel of request 1 of c0 at index 6 changed nothing, although that request waited for lock red since index 4.',
      about: { lock: 'red', session: 1, request: 1, entry: 6 },
      proof: ['lockQueued 4', 'completed'],
    });
  });

  test('knows a cancel by the number of its request, too', () => {
    const run = new Script([noLateGrant]).queued(4, 1).invoked(2, { f: 'cancel', number: 1 });
    expect(run.completed(2, 2, { cancelled: false }, 6).only().rule).toBe('cancel-ignored');
  });

  test('reports a grant to a request that had timed out', () => {
    const run = new Script([noLateGrant]).invoked(1, acquire).queued(4, 1);
    run.completed(1, 1, { timeout: true }, 6).granted(8, 1);
    expect(run.only().message).toBe(
      'Lock red was granted to request 1 of c0 at index 8, but that request had been answered {"timeout":true}.',
    );
  });

  test('accepts a grant to a request whose result is unknown', () => {
    const run = new Script([noLateGrant]).invoked(1, acquire).queued(4, 1).completed(1, 1, null, 0, 'info');
    expect(run.granted(8, 1).findings).toEqual([]);
  });
});

describe('no-lock-after-abort', () => {
  const aborted = { kind: 'waitAborted', lock: 'red', holder: 'h' };
  const release = { f: 'release', lock: 'red', holder: 'h', token: 8 };
  const started = { kind: 'workStarted', lock: 'red', token: 8 };
  /** The client stops waiting, and is granted the lock all the same. */
  const late = (): Script =>
    new Script([noLockAfterAbort]).invoked(1, acquire).see(client, aborted).completed(1, 1, granted, 8);

  test('accepts a client that gives the lock back, also if the release comes too late', () => {
    expect(late().invoked(2, release).freed(9, 8, 'expired').findings).toEqual([]);
  });

  test('accepts a client that aborts its work, and loses the lock before it has stopped', () => {
    const run = new Script([noLockAfterAbort]).invoked(1, acquire).completed(1, 1, granted, 8);
    expect(run.see(client, started).see(client, aborted).freed(9, 8, 'expired').findings).toEqual([]);
  });

  test('reports a lock that is kept until its lease ends', () => {
    expect(late().freed(9, 8, 'expired').only()).toEqual({
      rule: 'kept-after-abort',
      message:
        'c0 had stopped waiting for lock red when it got the lock with token 8, and never released it.',
      about: { lock: 'red', token: 8, operation: 1, entry: 9 },
      proof: ['waitAborted', 'completed', 'lockFreed 9'],
    });
  });

  test('reports work under that lock', () => {
    expect(late().see(client, started).only()).toMatchObject({
      rule: 'work-after-abort',
      proof: ['waitAborted', 'completed', 'workStarted'],
    });
  });
});

describe('given-up-taken-back', () => {
  const givenUp = (value: object | null = null): Script =>
    new Script([givenUpTakenBack]).invoked(1, acquire).completed(1, 1, value, 0, 'info');
  const cancelled = (run: Script, cancelled: boolean): Script =>
    run.invoked(2, { f: 'cancel', number: 1 }).completed(2, 2, { cancelled }, 9);
  const rulesAfterWork = (run: Script): unknown[] => {
    for (let id = 10; id < 32; id += 1)
      run.wait(1_000_000).invoked(id, { f: 'get' }).completed(id, id, {}, id);
    return run.end().findings.map(({ rule }) => rule);
  };

  test('reports a request that is not cancelled, and a late grant that is not released', () => {
    expect(rulesAfterWork(givenUp())).toEqual(['not-cancelled']);
    expect(rulesAfterWork(givenUp().invoked(2, { f: 'cancel', number: 1 }))).toEqual(['not-cancelled']);
    expect(rulesAfterWork(cancelled(givenUp().granted(8, 1), false))).toEqual(['not-released']);
  });

  test('accepts a cancel, a release, the end of the lease and the end of the session', () => {
    const late = (): Script => cancelled(givenUp().granted(8, 1), false);
    expect(rulesAfterWork(cancelled(givenUp(), true))).toEqual([]);
    expect(rulesAfterWork(late().invoked(3, { f: 'release', lock: 'red', token: 8 }))).toEqual([]);
    expect(rulesAfterWork(late().freed(10, 8, 'expired'))).toEqual([]);
    expect(rulesAfterWork(givenUp({ error: 'SESSION_NOT_OPEN' }))).toEqual([]);
  });
});
