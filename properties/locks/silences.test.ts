import { describe, expect, test } from 'vitest';
import { ObservedRun } from '../observed-run.test-support.ts';
import { deadWaiterPassedOver } from './dead-waiter-passed-over.ts';
import { waitNotEarly } from './wait-not-early.ts';

const s = 1_000_000;
const client = 3;
const session = 2;
const request = { lock: 'red', session, holder: 'h', number: 1 };
const heard = { kind: 'sessionHeard', session };

/** The client waits for up to a minute, and asks for a lease of 6 s. So it may be silent for 3 s. */
class Waiting extends ObservedRun {
  #leader = 0;
  #term = 0;
  #index = 3;

  constructor(showsMessages = true) {
    super([waitNotEarly, deadWaiterPassedOver]);
    const op = { f: 'acquire', lock: 'red', holder: 'h', waitUs: 60 * s, ttlUs: 6 * s };
    this.lead(0).see(0, { kind: 'sessionOpened', index: 2, session, ttlUs: 30 * s, client });
    this.see(client, { kind: 'invoked', process: 1, id: 7, op });
    if (showsMessages) this.see(0, heard);
    this.see(0, { kind: 'lockQueued', index: 3, ...request }).apply(0, 3, 1);
  }

  lead(node: number): this {
    this.#leader = node;
    this.#term += 1;
    return this.see(node, { kind: 'leaderElected', term: this.#term });
  }

  propose(): this {
    this.#index += 1;
    return this.see(this.#leader, {
      kind: 'entryAppended',
      index: this.#index,
      term: this.#term,
      leading: true,
    });
  }

  /** The newest entry grants the lock. */
  grant(): this {
    const index = this.#index;
    this.see(this.#leader, {
      kind: 'lockGranted',
      index,
      ...request,
      token: index,
      ttlUs: 6 * s,
      queuedAt: 3,
    });
    return this.apply(this.#leader, index, this.#term);
  }

  /** The newest entry ends the wait. */
  passOver(): this {
    const index = this.#index;
    this.see(this.#leader, { kind: 'lockWaitEnded', index, ...request, reason: 'timeout' });
    this.apply(this.#leader, index, this.#term);
    return this.see(client, { kind: 'completed', id: 7, value: { timeout: true }, session, number: 1 });
  }
}

const silent = (): Waiting => new Waiting().wait(4 * s);

const excuses: { readonly [name: string]: () => Waiting } = {
  'was silent for less than half of its lease': () => new Waiting().wait(2.9 * s),
  'has just been heard': () => silent().see(0, heard),
  'was silent before the election': () => silent().lead(1).wait(s),
  'was silent while the leader was frozen': () =>
    new Waiting()
      .see(0, { kind: 'paused' })
      .wait(10 * s)
      .see(0, { kind: 'resumed' }),
  'was silent while nothing was committed': () => new Waiting().propose().wait(10 * s),
  'is of a system that does not show its messages': () => new Waiting(false).wait(4 * s),
};

describe.each(Object.entries(excuses))('a waiter that %s', (_, run) => {
  test('may get the lock', () => {
    expect(run().propose().grant().violated).toEqual([]);
  });

  test('must not be passed over', () => {
    expect(run().propose().passOver().violated).toEqual(['wait-not-early']);
  });
});

describe('a silent waiter', () => {
  test('may be passed over, even if it speaks after the leader has decided', () => {
    expect(silent().propose().see(0, heard).passOver().violated).toEqual([]);
  });

  test('has half of its lease from the first commit of a new leader, not from the election', () => {
    const grantedAfter = (us: number): Waiting =>
      new Waiting()
        .lead(1)
        .propose()
        .wait(0.7 * s)
        .commit(1, 4, 2, true)
        .wait(us)
        .propose()
        .grant();
    expect(grantedAfter(2.9 * s).violated).toEqual([]);
    expect(grantedAfter(3.2 * s).violated).toEqual(['dead-waiter-passed-over']);
  });

  test('must not get the lock, even if a follower has heard from it', () => {
    expect(silent().see(1, heard).propose().grant().only()).toEqual({
      rule: 'granted-to-silent',
      message:
        'Lock red was granted to c0 at index 4, although the leader n0 had got no request of its session for 4.003 s. If that client is dead, the lock is blocked for the lease of 6.000 s.',
      about: { lock: 'red', session, request: 1, entry: 4 },
      proof: ['entryAppended 4', 'lockGranted 4'],
    });
  });
});
