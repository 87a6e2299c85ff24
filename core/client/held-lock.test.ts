import { describe, expect, test } from 'vitest';
import type { ClientOperation } from './client.ts';
import { HeldLock } from './held-lock.ts';
import { never } from '../never.ts';
import type { Outcome } from '../observe.ts';

const s = 1_000_000;
const session = 100;

/** A holder of lock `red`, with a client that only records its operations. Clocks drift by at most 1 %. */
class Bench {
  now = 0;
  sessionUntil = 1_000 * s;
  readonly asked: { id: number; op: ClientOperation; giveUpAtUs: number | undefined }[] = [];
  readonly events: unknown[] = [];
  readonly lock: HeldLock;

  constructor(waitUs = 0) {
    this.lock = new HeldLock(
      {
        submit: (_nowUs, op, giveUpAtUs) => this.asked.push({ id: this.asked.length + 1, op, giveUpAtUs }),
        sessionUntilUs: () => this.sessionUntil,
      },
      { lock: 'red', holder: 'h', waitUs, rhoPpm: 10_000 },
      {
        held: (token) => this.events.push(['held', token]),
        ended: (end) => this.events.push(end),
      },
    );
    this.lock.start(this.now);
  }

  /** The operations that were submitted since the last call. */
  #seen = 0;
  take(): { id: number; op: ClientOperation }[] {
    const fresh = this.asked.slice(this.#seen);
    this.#seen = this.asked.length;
    return fresh;
  }

  answer(id: number, value: unknown, firstUs = 0, outcome: Outcome = 'ok'): void {
    this.lock.completed(this.now, id, outcome, value, session, { firstUs, roundTripUs: 0 });
  }

  /** The lock was granted at once, for 2 s after the request at 0. */
  static held(): Bench {
    const bench = new Bench();
    bench.answer(1, { token: 3, count: 1, ttlUs: 2 * s, nextTtlUs: 2 * s });
    bench.take();
    return bench;
  }

  /** The tokens of releases. */
  releases(): unknown[] {
    return this.take().flatMap(({ op }) => (op.f === 'release' ? [op.token] : []));
  }
}

describe('a waiter that was passed over', () => {
  test('queues again for the rest of its time, and times out only at its end', () => {
    const bench = new Bench(10 * s);
    bench.take();
    bench.now = 4 * s;
    bench.answer(1, { timeout: true });
    expect(bench.take()).toMatchObject([{ id: 2, op: { f: 'acquire', holder: 'h', waitUs: 6 * s } }]);
    expect(bench.events).toEqual([]);
    bench.now = 10 * s;
    bench.answer(2, { timeout: true });
    expect(bench.events).toEqual(['not-granted']);
  });

  test('cancels its newest request when it is aborted, and does not queue again then', () => {
    const bench = new Bench(10 * s);
    bench.answer(1, { timeout: true });
    bench.take();
    bench.lock.abort(0);
    bench.answer(2, { timeout: true });
    expect(bench.take().map(({ op }) => op)).toEqual([{ f: 'cancelOf', id: 2 }]);
    expect(bench.events).toEqual(['not-granted']);
  });
});

describe('the lease', () => {
  test('starts when the acquire was first sent, and is a little shorter than granted', () => {
    const bench = new Bench();
    bench.now = 1.5 * s;
    bench.answer(1, { token: 3, count: 1, ttlUs: 2 * s, nextTtlUs: 2 * s }, 0.5 * s);
    expect(bench.lock.mayStart(2.48 * s - 1)).toBe(true);
    expect(bench.lock.mayStart(2.48 * s)).toBe(false);
  });

  test('ends no later than the session', () => {
    const bench = Bench.held();
    bench.sessionUntil = 1 * s;
    expect(bench.lock.mayStart(1 * s - 1)).toBe(true);
    expect(bench.lock.mayStart(1 * s)).toBe(false);
  });

  test('has the shorter of both lengths during a renewal', () => {
    const bench = new Bench();
    bench.answer(1, { token: 3, count: 1, ttlUs: 10 * s, nextTtlUs: 1 * s });
    bench.now = 3.3 * s;
    bench.lock.wake(bench.now);
    expect(bench.lock.mayStart(4.29 * s - 1)).toBe(true);
    expect(bench.lock.mayStart(4.29 * s)).toBe(false);
  });

  test('starts with the first renewal if it was granted from the queue; work starts with the answer', () => {
    const bench = new Bench(5 * s);
    bench.now = 4 * s;
    bench.answer(1, { token: 3, count: 1, ttlUs: 2 * s, nextTtlUs: 2 * s, queued: true });
    expect(bench.events).toEqual([]);
    bench.answer(2, { ttlUs: 2 * s, nextTtlUs: 2 * s }, 4 * s);
    expect(bench.events).toEqual([['held', 3]]);
    expect(bench.lock.mayStart(5.98 * s)).toBe(false);
  });

  test('is given back after three answers that came too late', () => {
    const bench = new Bench(5 * s);
    bench.answer(1, { token: 3, count: 1, ttlUs: 1 * s, nextTtlUs: 1 * s, queued: true });
    for (let id = 2; id <= 4; id += 1) {
      const sentAt = bench.now;
      bench.now += 3 * s;
      bench.answer(id, { ttlUs: 1 * s, nextTtlUs: 1 * s }, sentAt);
    }
    expect(bench.events).toEqual(['not-granted']);
    expect(bench.releases()).toEqual([3]);
  });

  test('is given back if the caller aborts before it is confirmed', () => {
    const bench = new Bench(5 * s);
    bench.answer(1, { token: 3, count: 1, ttlUs: 2 * s, nextTtlUs: 2 * s, queued: true });
    bench.lock.abort(bench.now);
    expect(bench.events).toEqual(['not-granted']);
    expect(bench.releases()).toEqual([3]);
  });

  test('is given back if it was granted before the cancel came', () => {
    const bench = new Bench(5 * s);
    bench.lock.abort(bench.now);
    bench.lock.abort(bench.now);
    expect(bench.take().map(({ op }) => op.f)).toEqual(['acquire', 'cancelOf']);
    bench.answer(1, { token: 3, count: 1, ttlUs: 2 * s, nextTtlUs: 2 * s });
    expect(bench.events).toEqual(['not-granted']);
    expect(bench.releases()).toEqual([3]);
  });
});

describe('the end', () => {
  test('is a release if the lock is given back within its lease', () => {
    const bench = Bench.held();
    bench.lock.release(1 * s);
    const [release] = bench.take();
    bench.answer(release!.id, { released: true, count: 0 });
    expect(bench.events).toEqual([['held', 3], 'released']);
    expect(bench.lock.isOver).toBe(true);
  });

  test('is a loss if the work outlasts the lease, even if no timer has fired', () => {
    const bench = Bench.held();
    bench.lock.release(60 * s);
    expect(bench.events).toEqual([['held', 3], 'lost']);
  });

  test('is a loss if the release is refused with a stale token', () => {
    const bench = Bench.held();
    bench.lock.release(1 * s);
    bench.answer(bench.take()[0]!.id, { error: 'STALE_TOKEN', lock: 'red', token: 3, current: 9 });
    expect(bench.events).toEqual([['held', 3], 'lost']);
  });
});

describe('acquiring it again', () => {
  const again = (bench: Bench): { id: number; granted: boolean[] } => {
    const granted: boolean[] = [];
    bench.lock.again(bench.now, (was) => granted.push(was));
    return { id: bench.take()[0]?.id ?? 0, granted };
  };

  test('never waits in the queue', () => {
    const bench = Bench.held();
    bench.lock.again(bench.now, () => {});
    expect(bench.take()[0]?.op).toMatchObject({ f: 'acquire', waitUs: 0 });
  });

  test('uses the same token, and is released first', () => {
    const bench = Bench.held();
    const { id, granted } = again(bench);
    bench.answer(id, { token: 3, count: 2, ttlUs: 2 * s, nextTtlUs: 2 * s });
    expect(granted).toEqual([true]);
    bench.lock.release(1 * s);
    const [first] = bench.take();
    bench.answer(first!.id, { released: true, count: 1 });
    const [second] = bench.take();
    bench.answer(second!.id, { released: true, count: 0 });
    expect(bench.events.at(-1)).toBe('released');
  });

  test('is not granted if the answer comes after the lease', () => {
    const bench = Bench.held();
    const { id, granted } = again(bench);
    bench.now = 60 * s;
    bench.answer(id, { token: 3, count: 2, ttlUs: 2 * s, nextTtlUs: 2 * s });
    expect(granted).toEqual([false]);
    expect(bench.events.at(-1)).toBe('lost');
  });

  test('is completed before the lock is released, and released with it', () => {
    const bench = Bench.held();
    const { id, granted } = again(bench);
    bench.lock.release(1 * s);
    expect(bench.take()).toEqual([]);
    bench.answer(id, { token: 3, count: 2, ttlUs: 2 * s, nextTtlUs: 2 * s });
    expect(granted).toEqual([false]);
    expect(bench.releases()).toEqual([3]);
  });

  test('is released by its new token if the lease was lost meanwhile', () => {
    const bench = Bench.held();
    const { id, granted } = again(bench);
    bench.now = 3 * s;
    bench.lock.wake(bench.now);
    expect(granted).toEqual([false]);
    expect(bench.releases()).toEqual([3]);
    expect(bench.lock.isOver).toBe(false);
    bench.answer(id, { token: 77, count: 1, ttlUs: 2 * s, nextTtlUs: 2 * s });
    expect(bench.releases()).toEqual([77]);
    expect(bench.lock.isOver).toBe(true);
  });
});

describe('a release', () => {
  test.each(['info', 'fail'] as const)('that ends with %s is sent again, without a time limit', (outcome) => {
    const bench = Bench.held();
    bench.lock.release(bench.now);
    bench.answer(bench.take()[0]!.id, null, 0, outcome);
    expect(bench.events.at(-1)).toBe('unknown');
    expect(bench.take()).toMatchObject([{ op: { f: 'release', token: 3 }, giveUpAtUs: never }]);
  });

  test('of a grant that came after the abort has no time limit', () => {
    const bench = new Bench(5 * s);
    bench.lock.abort(bench.now);
    bench.take();
    bench.answer(1, { token: 3, count: 1, ttlUs: 2 * s, nextTtlUs: 2 * s, queued: true });
    expect(bench.take()).toMatchObject([{ op: { f: 'release', token: 3 }, giveUpAtUs: never }]);
  });

  test('counts although the client has withdrawn the last holding meanwhile', () => {
    const bench = Bench.held();
    bench.lock.release(bench.now);
    bench.answer(bench.take()[0]!.id, { released: true, count: 1 });
    bench.answer(bench.take()[0]!.id, { error: 'STALE_TOKEN' });
    expect(bench.events.at(-1)).toBe('released');
  });
});

test.each([
  ['before the last release', false],
  ['after the lease is lost', true],
])('the release of an again() that fails %s is repeated without a time limit', (_, isLost) => {
  const bench = Bench.held();
  bench.lock.again(0, () => {});
  bench.answer(2, { token: 3, count: 2 });
  bench.lock.releaseAgain(0);
  bench.lock.release(isLost ? 2 * s : 0);
  bench.answer(3, null, 0, 'fail');
  bench.answer(4, null, 0, 'fail');
  expect(bench.asked.filter(({ op, giveUpAtUs }) => op.f === 'release' && giveUpAtUs === never)).toHaveLength(
    2,
  );
});
