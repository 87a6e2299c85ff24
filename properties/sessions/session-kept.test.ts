import { describe, expect, test } from 'vitest';
import { ObservedRun } from '../observed-run.test-support.ts';
import { defaultTimings } from '../raft/timings.ts';
import { sessionKept } from './session-kept.ts';

const client = 3;
const second = 1_000_000;

/** n0 leads, and has opened session 1 for ten seconds. */
class Script extends ObservedRun {
  constructor(clientRetryUs = 350_000) {
    super([sessionKept], 3, 1, { ...defaultTimings, clientRetryUs });
    this.atLeader('leaderElected').atLeader('sessionOpened', {
      index: 1,
      session: 1,
      ttlUs: 10 * second,
      client,
    });
  }

  atLeader(kind: string, fields: object = {}): this {
    return this.see(0, { kind, ...fields });
  }

  atClient(kind: string, fields: object = {}): this {
    return this.see(client, { kind, ...fields });
  }

  after(seconds: number): this {
    return this.wait(seconds * second);
  }

  /** The client tries once a second. */
  tries(seconds: number, session: number | null = 1): this {
    for (let i = 0; i < seconds; i += 1) this.atClient('renewalTried', { session }).after(1);
    return this;
  }

  endSession(reason = 'expired'): this {
    return this.atLeader('sessionEnded', { index: 9, session: 1, reason });
  }

  asks(id: number, f: string): this {
    return this.atClient('invoked', { id, op: { f, lock: 'red', holder: 'h' } });
  }

  gets(id: number, value: object): this {
    return this.atClient('completed', { id, outcome: 'ok', value, session: 1, place: 2 });
  }
}

const used = (): Script => new Script().tries(1);
const requested = (value: object): Script =>
  used().after(4).apply(0, 2, 1, { session: 1, number: 1 }).gets(1, value);
const healed = { phase: 'all', hosts: [0, 1, 2, client] };

describe('the expiry of a session', () => {
  test.each([
    ['expired-early', used().after(8)],
    ['expired-early', used().after(4).atLeader('sessionRenewed', { index: 2, session: 1 }).after(6)],
    ['expired-early', requested({}).after(6)],
    ['not-renewed', used().after(10)],
    ['not-renewed', used().after(9).tries(1)],
    ['expired-by-outage', used().atLeader('steppedDown').tries(10).atLeader('leaderElected')],
    ['expired-without-faults', used().atLeader('healed', healed).tries(20)],
  ])('is reported as %s (%#)', (rule, run) => {
    expect(run.endSession().only()).toMatchObject({ rule, about: { session: 1, entry: 9 } });
  });

  test.each([
    ['no client has used it', new Script().after(11)],
    ['its last request was refused', requested({ error: 'SESSION_WINDOW_FULL' }).after(6)],
    ['all renewals were lost', used().tries(10)],
    ['no hello was answered', used().tries(10, null)],
    ['its client has restarted', used().atClient('crashed').tries(1, null).after(10)],
    ['its client was paused', used().atClient('paused').after(10).atClient('resumed')],
    ['its client waits long for responses', new Script(2 * second).tries(1).after(10)],
    [
      'an outage was not counted',
      used().atLeader('steppedDown').tries(10).atLeader('leaderElected').tries(8),
    ],
    ['the faults have only just ended', used().tries(20).atLeader('healed', healed).tries(1)],
  ])('is accepted if %s', (_, run) => {
    expect(run.endSession().violated).toEqual([]);
  });
});

test('a client may close its session at any time', () => {
  expect(used().endSession('closed').violated).toEqual([]);
});

describe('the loss of a lock', () => {
  const lease = { ttlUs: 3 * second };
  const held = (): Script => used().asks(1, 'withLock').asks(2, 'acquire').gets(2, lease);
  const lost = (run: Script): Script => run.after(3).asks(9, 'release').gets(1, { end: 'lost' });

  test('is reported if the holder never renewed, or stopped', () => {
    for (const run of [held(), held().asks(3, 'renew').gets(3, lease)])
      expect(lost(run).only()).toMatchObject({ rule: 'lease-not-renewed', about: { lock: 'red' } });
  });

  test('is reported although the holder was paused, or released a nested lock, during an earlier lease', () => {
    const paused = held().atClient('paused').atClient('resumed');
    for (const run of [paused, held().asks(4, 'release').gets(4, {})])
      expect(lost(run.asks(3, 'renew').gets(3, lease)).only().rule).toBe('lease-not-renewed');
  });

  test('is accepted if the holder waited for a response, or was paused', () => {
    for (const run of [held().asks(3, 'renew'), held().asks(3, 'release'), held().atClient('paused')])
      expect(lost(run).violated).toEqual([]);
  });

  test('is accepted if a nested acquire had no response, because the release waits for that', () => {
    expect(lost(held().asks(3, 'acquire')).violated).toEqual([]);
  });
});

test('a holder may renew its lease only until its call has ended, or after a new acquire', () => {
  const aborted = (): Script => used().asks(1, 'withLock').asks(2, 'acquire').gets(1, { end: 'not-granted' });
  expect(aborted().asks(3, 'renew').only().rule).toBe('renewed-after-end');
  expect(aborted().asks(3, 'release').violated).toEqual([]);
  expect(aborted().asks(3, 'acquire').asks(4, 'renew').violated).toEqual([]);
});
