import { describe, expect, test } from 'vitest';
import { lockProperties } from '../index.ts';
import { ObservedRun } from '../observed-run.test-support.ts';
import type { Property } from '../property.ts';
import { fencingMonotonic } from './fencing-monotonic.ts';
import { fifoGrants } from './fifo-grants.ts';
import { leaseNotEarly } from './lease-not-early.ts';
import { leaseNotLate } from './lease-not-late.ts';
import { lockExclusion } from './lock-exclusion.ts';
import { noStaleWrite } from './no-stale-write.ts';
import { workUnderLease } from './work-under-lease.ts';

const ttlUs = 2_000_000;
/** An answer to a client. It shows which client has the session. */
const heard = { kind: 'completed', process: 1, id: 1, outcome: 'ok', value: null, place: 0, number: 1 };

/** Makes the observations of a replica that applies entries about one lock. */
class Script extends ObservedRun {
  index = 0;

  opened(node = 0): this {
    this.index += 1;
    this.see(node, { kind: 'sessionOpened', index: this.index, session: this.index, ttlUs: 30_000_000 });
    return this.applied(node);
  }

  ended(session: number, node = 0): this {
    return this.entry(node, { kind: 'sessionEnded', session, reason: 'expired' });
  }

  queued(session: number, number: number, node = 0): this {
    return this.entry(node, { kind: 'lockQueued', lock: 'red', session, holder: 'h', number });
  }

  granted(
    session: number,
    more: { token?: number; number?: number; queuedAt?: number } = {},
    node = 0,
  ): this {
    const { token = this.index + 1, number = 1, queuedAt = 0 } = more;
    return this.entry(node, {
      kind: 'lockGranted',
      lock: 'red',
      session,
      holder: 'h',
      number,
      token,
      ttlUs,
      queuedAt,
    });
  }

  freed(session: number, token: number, reason = 'released', node = 0): this {
    return this.entry(node, { kind: 'lockFreed', lock: 'red', session, token, version: token, reason });
  }

  fence(token: number, current: number, passed: boolean): this {
    return this.entry(0, { kind: 'fenceChecked', lock: 'red', token, current, passed });
  }

  /** Applies one entry with these transitions. */
  entry(node: number, ...seen: { kind: string; [field: string]: unknown }[]): this {
    this.index += 1;
    this.see(node, {
      kind: 'entryAppended',
      index: this.index,
      term: 1,
      sum: 0,
      entry: 'command',
      leading: true,
    });
    for (const one of seen) this.see(node, { ...one, index: this.index });
    return this.applied(node);
  }

  private applied(node: number): this {
    return this.apply(node, this.index, 1);
  }

  leads(node: number): this {
    this.see(node, { kind: 'leaderElected', term: 1, lastIndex: 0, lastTerm: 0 });
    return this.commit(node, 0, 1, true);
  }
}

const run = (property: Property): Script => new Script([property]);

test('the lock properties accept turns, a queue, an expiry and a session that ends', () => {
  const script = new Script([...lockProperties]).leads(0).opened().opened().granted(1);
  script.fence(3, 3, true).queued(2, 7).freed(1, 3);
  // The entry that frees the lock also grants it from the queue, under a new token.
  expect(script.violated).toEqual(['fifo-grants']);
  const right = new Script([...lockProperties]).leads(0).opened().opened().granted(1).queued(2, 7);
  const freed = { kind: 'lockFreed', lock: 'red', session: 1, token: 3, version: 3, reason: 'released' };
  const granted = {
    kind: 'lockGranted',
    lock: 'red',
    session: 2,
    holder: 'h',
    number: 7,
    token: 5,
    ttlUs,
    queuedAt: 4,
  };
  right.entry(0, freed, granted).fence(3, 5, false).fence(5, 5, true).wait(ttlUs).freed(2, 5, 'expired');
  right.granted(1).ended(2);
  expect(right.end().findings).toEqual([]);
});

describe('lock-exclusion', () => {
  test('reports a grant while another client holds the lock, and names both', () => {
    const script = run(lockExclusion).opened().opened();
    script
      .see(3, { ...heard, session: 1 })
      .granted(1)
      .granted(2);
    expect(script.only()).toEqual({
      rule: 'two-holders',
      message: 'Lock red was granted to session 2 at index 4, while c0 held it with token 3.',
      about: { lock: 'red', token: 4, session: 2, entry: 4 },
      proof: ['lockGranted 3', 'lockGranted 4'],
    });
  });

  test('reports a grant to a session that has ended', () => {
    expect(run(lockExclusion).opened().ended(1).granted(1).only()).toEqual({
      rule: 'session-not-open',
      message: 'Lock red was granted at index 3 to session 1, which was not open.',
      about: { lock: 'red', token: 3, session: 1, entry: 3 },
      proof: ['lockGranted 3'],
    });
  });

  test('reports a session that ends and keeps its lock', () => {
    expect(run(lockExclusion).opened().granted(1).ended(1).only()).toEqual({
      rule: 'held-without-session',
      message: 'Lock red was still held with token 2 after index 3, but session 1 had ended.',
      about: { lock: 'red', token: 2, session: 1, entry: 3 },
      proof: ['lockGranted 2', 'applied 3'],
    });
  });

  test('reports a release of a holding that has ended', () => {
    const script = run(lockExclusion).opened().opened().granted(1).freed(1, 3).granted(2).freed(1, 3);
    expect(script.only()).toEqual({
      rule: 'holding-is-gone',
      message:
        'Lock red was released by session 1 with token 3 at index 6, but session 2 held it with token 5.',
      about: { lock: 'red', token: 3, session: 1, entry: 6 },
      proof: ['lockGranted 5', 'lockFreed 6'],
    });
  });

  test('accepts the same entries at another replica later', () => {
    const script = run(lockExclusion).opened().granted(1);
    script.index = 0;
    expect(script.opened(1).granted(1, {}, 1).findings).toEqual([]);
  });
});

test('fencing-monotonic reports a token that is not greater than the one before', () => {
  const script = run(fencingMonotonic).granted(1, { token: 9 }).granted(2, { token: 9 });
  expect(script.only()).toMatchObject({
    rule: 'token-did-not-rise',
    about: { lock: 'red', token: 9, session: 2, entry: 2 },
    proof: ['lockGranted 1', 'lockGranted 2'],
  });
});

describe('no-stale-write', () => {
  test('reports a write that is applied under an old token', () => {
    const script = run(noStaleWrite).granted(1).freed(1, 1).granted(2);
    script.see(3, { ...heard, session: 1 }).fence(1, 3, true);
    expect(script.only()).toEqual({
      rule: 'stale-write-applied',
      message:
        'n0 applied a write under c0’s token 1, 0.004 s after lock red had passed to session 2 with token 3.',
      about: { lock: 'red', token: 1, session: 1, entry: 4 },
      proof: ['lockGranted 3', 'fenceChecked 4'],
    });
    expect(script.findings[0]).toMatchObject({
      expected: {
        answer: 'STALE_TOKEN',
        entry: 3,
        reason: 'red’s token is 3 since entry 3, and session 2 holds it.',
      },
      observed: { answer: 'ok', entry: 4 },
    });
  });

  test('reports a write that is applied though the lock is free', () => {
    expect(run(noStaleWrite).granted(1).freed(1, 1).fence(1, 0, true).only()).toMatchObject({
      rule: 'stale-write-applied',
      message: 'n0 applied a write under session 1’s token 1, 0.003 s after lock red had become free.',
      proof: ['lockGranted 1', 'lockFreed 2', 'fenceChecked 3'],
    });
  });

  test('reports a write that is refused under the current token', () => {
    expect(run(noStaleWrite).granted(1).fence(1, 1, false).only()).toMatchObject({
      rule: 'valid-write-refused',
      about: { lock: 'red', token: 1, session: 1, entry: 2 },
      proof: ['lockGranted 1', 'fenceChecked 2'],
    });
  });

  test('reports a delete that is carried out although its token is old, if no replica has checked it', () => {
    const guard = { lock: 'red', token: 1 };
    const asked = (op: object, place: number, value: object): Script => {
      const script = run(noStaleWrite).granted(1).entry(0).freed(1, 1).granted(2);
      script.see(3, { kind: 'invoked', process: 1, id: 1, op: { key: 'k', guard, ...op } });
      return script.see(3, { ...heard, session: 1, place, value });
    };
    expect(asked({ f: 'delete' }, 5, { existed: true }).only()).toEqual({
      rule: 'stale-write-answered',
      message:
        'A request of c0 under token 1 was carried out at entry 5, but red’s holding with token 1 was released at entry 3.',
      about: { lock: 'red', token: 1, operation: 1, entry: 5 },
      proof: ['lockGranted 1', 'lockFreed 3', 'completed'],
    });
    // The answer to a write may come after the end of the holding.
    expect(asked({ f: 'delete' }, 2, { existed: true }).findings).toEqual([]);
    expect(asked({ f: 'delete' }, 5, { error: 'STALE_TOKEN' }).findings).toEqual([]);
    // A read has no entry of its own.
    expect(asked({ f: 'get' }, 5, { value: null, version: 0 }).findings).toEqual([]);
  });

  test('reports an outside resource that accepts a smaller token after a greater one', () => {
    const script = run(noStaleWrite);
    script
      .see(4, { kind: 'resourceWrote', lock: 'red', token: 8 })
      .see(4, { kind: 'resourceWrote', lock: 'red', token: 8 });
    expect(script.findings).toEqual([]);
    expect(script.see(4, { kind: 'resourceWrote', lock: 'red', token: 7 }).only()).toMatchObject({
      rule: 'resource-accepted-old-token',
      about: { lock: 'red', token: 7 },
      proof: ['resourceWrote', 'resourceWrote'],
    });
  });
});

describe('fifo-grants', () => {
  test('reports a grant to the second request in the queue', () => {
    const script = run(fifoGrants).granted(1).queued(2, 1).queued(3, 1);
    script.entry(
      0,
      { kind: 'lockFreed', lock: 'red', session: 1, token: 1, version: 1, reason: 'released' },
      {
        kind: 'lockGranted',
        lock: 'red',
        session: 3,
        holder: 'h',
        number: 1,
        token: 4,
        ttlUs,
        queuedAt: 3,
      },
    );
    expect(script.only()).toEqual({
      rule: 'out-of-order',
      message:
        'Lock red was granted to request 1 of session 3 at index 4, before request 1 of session 2, which had waited since index 2.',
      about: { lock: 'red', session: 3, request: 1, entry: 4 },
      proof: ['lockQueued 2', 'lockGranted 4'],
    });
  });

  test('reports a grant that bypasses the queue', () => {
    expect(run(fifoGrants).granted(1).queued(2, 1).granted(3).only()).toMatchObject({
      rule: 'out-of-order',
      proof: ['lockQueued 2', 'lockGranted 3'],
    });
  });

  test('reports a grant from the queue to a request that does not wait', () => {
    expect(run(fifoGrants).granted(2, { queuedAt: 9 }).only()).toMatchObject({
      rule: 'granted-without-waiting',
      about: { lock: 'red', session: 2, request: 1, entry: 1 },
      proof: ['lockGranted 1'],
    });
  });

  test('reports the end of a wait that never began', () => {
    const ended = { kind: 'lockWaitEnded', lock: 'red', session: 2, number: 7, reason: 'timeout' };
    expect(run(fifoGrants).granted(1).entry(0, ended).only()).toMatchObject({
      rule: 'left-without-waiting',
      about: { lock: 'red', session: 2, request: 7, entry: 2 },
      proof: ['lockWaitEnded 2'],
    });
  });

  test('reports a lock that stays free while a request waits', () => {
    expect(run(fifoGrants).granted(1).queued(2, 1).freed(1, 1).only()).toMatchObject({
      rule: 'free-with-waiters',
      about: { lock: 'red', session: 2, request: 1, entry: 3 },
      proof: ['lockQueued 2', 'applied 3'],
    });
  });
});

test('work-under-lease reports work that starts after the lock was lost', () => {
  const started = { kind: 'workStarted', lock: 'red', token: 1 };
  const script = run(workUnderLease).granted(1).see(3, started);
  expect(script.findings).toEqual([]);
  expect(script.freed(1, 1, 'expired').see(3, started).only()).toEqual({
    rule: 'work-after-holding',
    message:
      'c0 started work under lock red with token 1, but that holding had ended 0.002 s before: it expired.',
    about: { lock: 'red', token: 1, session: 1 },
    proof: ['lockFreed 2', 'workStarted'],
  });
});

describe('leases', () => {
  test('lease-not-early reports an expiry before the end of the lease', () => {
    const halfway = (): Script =>
      run(leaseNotEarly)
        .opened()
        .granted(1)
        .wait(ttlUs / 2);
    expect(halfway().freed(1, 2, 'expired').only()).toEqual({
      rule: 'expired-early',
      message:
        'The lease of lock red (token 2) expired at index 3, 1.003 s after entry 2 had set it to 2.000 s.',
      about: { lock: 'red', token: 2, session: 1, entry: 3 },
      proof: ['lockGranted 2', 'lockFreed 3'],
    });
    expect(halfway().freed(1, 2).findings).toEqual([]);
  });

  test('lease-not-early counts a renewed lease from the renewal', () => {
    const script = run(leaseNotEarly)
      .opened()
      .granted(1)
      .wait(ttlUs - 10_000);
    script
      .entry(0, { kind: 'lockRenewed', lock: 'red', session: 1, token: 2, ttlUs })
      .wait(20_000)
      .freed(1, 2, 'expired');
    expect(script.only().proof).toEqual(['lockRenewed 3', 'lockFreed 4']);
  });

  test('lease-not-late reports a leader that does not end an expired lease', () => {
    const script = run(leaseNotLate)
      .leads(0)
      .opened()
      .granted(1)
      .wait(ttlUs + 200_000)
      .entry(0);
    expect(script.only()).toEqual({
      rule: 'not-ended',
      message:
        'n0 appended entry 3 while lock red was still held with token 2, 0.202 s after its lease of 2.000 s was over. As leader it had to propose the end of that lease first.',
      about: { lock: 'red', token: 2, session: 1, entry: 3 },
      proof: ['lockGranted 2', 'entryAppended 3'],
    });
  });

  test('lease-not-late gives each new leader the whole length of the lease, also after a restart', () => {
    const script = run(leaseNotLate)
      .leads(0)
      .opened()
      .granted(1)
      .wait(ttlUs / 2);
    script.restart(0, { term: 1, votedFor: 0, terms: [1, 1] });
    script.see(0, {
      kind: 'lockGranted',
      index: 2,
      lock: 'red',
      session: 1,
      holder: 'h',
      number: 1,
      token: 2,
      ttlUs,
      queuedAt: 0,
    });
    script
      .leads(0)
      .wait(ttlUs - 100_000)
      .entry(0);
    expect(script.findings).toEqual([]);
    expect(script.wait(300_000).entry(0).only().rule).toBe('not-ended');
  });

  // Found by seed 400225 of lock-storm: the replica's own snapshot lacks the grant, and the leader's has it.
  test('lease-not-late counts a lease from the snapshot that contains it', () => {
    const script = run(leaseNotLate).opened().granted(1);
    script.restart(1, { term: 1, votedFor: 0, terms: [] });
    script.see(1, { kind: 'snapshotRestored', index: 1, term: 1, digest: 7, from: 'disk', file: '' });
    script
      .wait(ttlUs / 2)
      .see(1, { kind: 'snapshotRestored', index: 2, term: 1, digest: 7, from: 'leader', file: '' });
    script.leads(1).wait(ttlUs - 200_000);
    const appended = { kind: 'entryAppended', term: 1, sum: 0, entry: 'command', leading: true };
    script.see(1, { ...appended, index: 3 }).apply(1, 3, 1);
    expect(script.findings).toEqual([]);
    script
      .wait(500_000)
      .see(1, { ...appended, index: 4 })
      .apply(1, 4, 1);
    expect(script.only().rule).toBe('not-ended');
  });
});
