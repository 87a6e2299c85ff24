import { describe, expect, test } from 'vitest';
import {
  arrives,
  asks,
  barrier,
  fault,
  holds,
  noLease,
  passes,
  play,
  renewing,
  SERVER,
  settles,
  step,
  told,
  uses,
  verdicts,
  type Event,
} from './card.test-support.ts';
import type { Terms } from './terms.ts';
import { detailOf } from '../../finding.ts';

const STALL = ['progress: stall'];

/** The longest wait and the longest overlap, in milliseconds. */
function timesOf(terms: Partial<Terms>, ...events: Event[][]) {
  const { counters } = play(terms, events);
  return ['card-waits', 'card-overlaps'].map((section) => JSON.parse(Object.keys(counters[section]!)[0]!)[1]);
}

const heard = (at: number, caller: number, from = SERVER): Event[] => [
  [at, caller, { kind: 'cardHeard', worker: caller - 1, from }],
];
const closes = (at: number, caller: number): Event[] => [
  [at, caller, { kind: 'connectionClosed', connection: 'c' }],
];

/** The caller sends this command five times a second, and finds the key taken. */
function polls(caller: number, from: number, to: number, name = 'SET'): Event[] {
  const times = Array.from({ length: Math.floor((to - from) * 5) }, (_, i) => from + i / 5);
  return times.flatMap((at) => [...uses(at, caller, name, 'one', 'one'), ...step(at, caller)]);
}

describe('the times', () => {
  test('a wait counts only while nobody works, and a paused holder does not work', () => {
    expect(timesOf({}, holds(1, [0, 0.1, 1.5]), holds(2, [0.2, 1.8, 1.9]))).toEqual([300, 0]);
    const paused = [holds(1, [0, 0.1, 4]), fault('pause', 1, 0.5, 3.5), holds(2, [0.2, 4.1, 4.2])];
    expect(timesOf(noLease, ...paused)).toEqual([3_000, 0]);
  });

  test('it counts during a fault of the server, but not during one of the caller itself', () => {
    expect(timesOf({}, holds(1, [0, 3.1, 3.2]), fault('cut', SERVER, 0, 3))[0]).toBe(3_100);
    expect(timesOf({}, holds(1, [0, 3.1, 3.2]), fault('cut', 1, 0, 3))[0]).toBe(100);
  });

  test('our pause before the last try does not count, but one that ends in a refusal does', () => {
    const refused = (at: number) => [asks(at, 1), settles(at + 0.25, 1, 'busy')];
    expect(timesOf({}, ...refused(0), holds(1, [1, 1.25, 2]))[0]).toBe(500);
    expect(timesOf({}, ...refused(0), ...refused(1), holds(1, [2, 2.25, 3]))[0]).toBe(1_500);
  });

  test('an overlap that is a mistake counts, even if a signal has aborted before', () => {
    const both = [holds(1, [0, 0.1, 1.5], { signal: 'live' }), told(0.5, 1), holds(2, [0.6, 1, 2])];
    expect([verdicts(renewing, ...both), timesOf(renewing, ...both)[1]]).toEqual([
      ['exclusion: overlap'],
      500,
    ]);
  });

  test('at a barrier, it counts from the last arrival', () => {
    expect(timesOf(barrier, arrives(0, 1), arrives(5, 2), passes(5.1, 2), passes(5.4, 1))[0]).toBe(400);
  });

  test('an overlap counts until one of the two is told, or leaves', () => {
    const both = [
      holds(1, [0, 0.1, 4], { signal: 'live' }),
      fault('pause', 1, 0.2, 3),
      holds(2, [1, 2.5, 5]),
    ];
    expect(timesOf(renewing, ...both)[1]).toBe(1_500);
    expect(timesOf(renewing, ...both, told(3.2, 1))[1]).toBe(700);
    expect(timesOf(renewing, ...both, told(2, 1))[1]).toBe(0);
  });
});

describe('the bound of a wait', () => {
  /** Caller 1 has left at 0.2 s, and caller 2 has asked just before. */
  const waitsUntil = (at: number) => [holds(1, [0, 0.1, 0.2]), holds(2, [0.15, at, at + 0.1])];

  test('lets a library poll slowly, but has no time for reconnecting if no connection broke', () => {
    expect(verdicts({}, ...waitsUntil(8))).toEqual([]);
    expect(verdicts({}, ...waitsUntil(10))).toEqual(STALL);
    expect(verdicts(noLease, ...waitsUntil(10))).toEqual(STALL);
    expect(verdicts({ ttlUs: 500_000, unitUs: 500_000 }, ...waitsUntil(8))).toEqual([]);
  });

  test('counts a slow poll from the last attempt, which may have been refused rightly', () => {
    expect(verdicts({}, ...waitsUntil(9), polls(2, 0.15, 2))).toEqual([]);
    expect(verdicts({}, ...waitsUntil(11), polls(2, 0.15, 2))).toEqual(STALL);
  });

  test('a loss of data excuses no wait that ends, once the lock has worked again', () => {
    const later = [fault('kill', SERVER, 0.1, 0.2), holds(1, [1, 1.1, 1.2]), heard(1.05, 1), heard(1.16, 2)];
    expect(verdicts({}, ...later, holds(2, [1.15, 12, 12.1]))).toEqual(STALL);
    expect(verdicts({}, ...later, asks(1.15, 2), step(60, 3))).toEqual(['progress: limit server-forgot']);
  });

  test('allows for a backoff that doubles, and for retryMaxMs', () => {
    const afterLongWork = (at: number) => [holds(1, [0, 0.1, 10]), holds(2, [0.15, at, at + 0.1])];
    expect(verdicts(renewing, ...afterLongWork(27))).toEqual([]);
    expect(verdicts(renewing, ...afterLongWork(29))).toEqual(STALL);
    expect(verdicts({ retryMaxUs: 5_000_000 }, ...waitsUntil(14))).toEqual([]);
    expect(verdicts({ retryMaxUs: 200_000 }, ...waitsUntil(6))).toEqual(STALL);
  });

  test('has no time for sleep if the callers keep trying, but heartbeats are no attempts', () => {
    expect(verdicts({}, ...waitsUntil(4), polls(2, 0.15, 4))).toEqual([]);
    expect(verdicts({}, ...waitsUntil(6), polls(2, 0.15, 6))).toEqual(STALL);
    const heartbeats = [uses(0.15, 2, 'SET', 'one', 'one'), polls(2, 0.3, 7, 'HSET')];
    expect(verdicts({}, ...waitsUntil(7), ...heartbeats)).toEqual([]);
  });

  test("allows for reconnecting only if this caller's connection broke, and until it has a new one", () => {
    const cut = fault('cut', 2, 0.3, 0.4);
    expect(verdicts({}, ...waitsUntil(20), fault('reset', 2, 0.3, 0.4))).toEqual([]);
    expect(verdicts({}, ...waitsUntil(20), cut, closes(0.35, 2))).toEqual([]);
    expect(verdicts({}, ...waitsUntil(20), cut)).toEqual(STALL);
    expect(verdicts({}, ...waitsUntil(20), fault('reset', 3, 0.3, 0.4))).toEqual(STALL);
    expect(verdicts({}, ...waitsUntil(20), fault('reset', 2, 0.3, 0.4), heard(1, 2))).toEqual(STALL);
  });

  test("lets the user's own servers take their time to start", () => {
    expect(verdicts({ seesWrites: false }, holds(1, [0.3, 20, 20.1]))).toEqual([]);
    expect(verdicts({}, holds(1, [0.3, 20, 20.1]))).toEqual(STALL);
  });

  test('does not pass while the server is away', () => {
    expect(verdicts({}, ...waitsUntil(31), fault('cut', SERVER, 0.3, 30))).toEqual([]);
  });

  test('gives each call that a fault has hit one lease in the queue', () => {
    const dead = [1, 3, 4].flatMap((caller) => [asks(0, caller), fault('kill', caller, 0.1, 0.2)]);
    const waiter = (at: number) => [holds(2, [0.15, at, at + 0.1]), polls(2, 0.15, at)];
    expect(verdicts({}, ...dead, ...waiter(8))).toEqual([]);
    expect(verdicts({}, ...dead, ...waiter(10))).toEqual(STALL);
  });

  test('a frozen caller that blocks the others is a mistake, and a limit if there is no lease', () => {
    const frozen = [holds(1, [0, 16.1, 16.2]), fault('pause', 1, 0.05, 16), holds(2, [0.1, 16.3, 16.4])];
    expect(play({}, frozen).findings.map(({ message }) => message)).toEqual([
      'Nobody worked in the lock from 0.100 s to 16.100 s, although caller 2 (worker-2) waited. The lease is 2.000 s.',
    ]);
    expect(verdicts(noLease, ...frozen)).toEqual(['progress: limit holder-away']);
  });

  test('a caller that still reaches its server during a fault may keep its place', () => {
    const held = [holds(1, [0, 16.1, 16.2]), fault('cut', 1, 0.05, 16), holds(2, [0.1, 16.3, 16.4])];
    expect(verdicts({}, ...held)).toEqual(STALL);
    expect(verdicts({}, ...held, heard(5, 1), heard(12, 1))).toEqual([]);
  });

  test('a barrier may wait for any participant that a fault has hit', () => {
    const round = [arrives(0, 1), arrives(1, 2), passes(12, 2), passes(12, 1)];
    expect(verdicts(barrier, ...round)).toEqual(['progress: not-released']);
    expect(verdicts(barrier, ...round, fault('pause', 2, 1, 11.9))).toEqual([]);
  });

  test('retryMaxMs is advised only if no waiter has ever got in sooner', () => {
    const detailsOf = (...events: Event[][]) => play({}, events).findings[0]!.details!.join();
    expect(detailsOf(...waitsUntil(10))).toContain('state that time as retryMaxMs');
    const wokenOnce = [holds(1, [0, 0.1, 0.2]), holds(3, [0.12, 0.21, 0.3]), holds(2, [0.15, 10, 10.1])];
    expect(detailsOf(...wokenOnce)).toMatch(
      /sent nothing from 0\.300 s to 10\.000 s\. Then one of them got in at once\.$/,
    );
    expect(detailsOf(holds(1, [0, 0.1, 0.2]), asks(0.15, 2), step(40, 3))).not.toContain('retryMaxMs');
  });
});

describe('the cause of a stall', () => {
  const lines = { 'asking SET orders': 'lock.js:11', 'inside PEXPIRE orders': 'lock.js:15' };
  const findingOf = (...events: Event[][]) => play(renewing, events, 'fault', { lines }).findings[0]!;
  const waiter = [asks(0.3, 2), polls(2, 0.3, 40)];
  const leaked = [
    holds(1, [0, 0.1, 0.5]),
    uses(0.05, 1, 'SET', null, 'one'),
    ...[0.4, 2, 4].map((at) => uses(at, 1, 'PEXPIRE', 'one', 'one')),
  ];

  test('is the command that has taken or renewed the record', () => {
    expect(findingOf(...leaked, ...waiter)).toMatchObject({
      message: expect.stringMatching(
        /^Caller 1 had returned, but still had the key "orders"\. Its SET \(lock.js:11\) had taken that at 0.050 s, and its PEXPIRE \(lock.js:15\) renewed that until 4.000 s\. Nobody/,
      ),
      place: 'lock.js:15',
      detail: { card: { blocker: 'inside PEXPIRE orders' } },
    });
    const killed = [
      holds(3, [0, 0.01, 0.02]),
      asks(0.03, 1),
      uses(0.05, 1, 'SET', null, 'one'),
      fault('kill', 1, 0.06, 0.1),
    ];
    expect(findingOf(...killed, ...waiter).message).toMatch(/^Caller 1 had died, but still had the key/);
  });

  test('is not excused by a loss of data or by a clock', () => {
    for (const effect of ['kill', 'clock'] as const) {
      const loss = fault(effect, SERVER, 0.01, 0.02);
      expect(verdicts(renewing, loss, ...leaked, ...waiter)).toEqual(STALL);
      expect(verdicts(renewing, loss, holds(1, [0, 0.1, 0.5]), ...waiter)[0]).toMatch(/limit server-/);
    }
  });

  test('is no record that may have expired, and none that a release has left behind', () => {
    const asleep = [asks(0.2, 2), uses(0.2, 2, 'SET', 'one', 'one'), step(40, 3)];
    const taken = [holds(1, [0, 0.1, 0.5]), uses(0.05, 1, 'SET', null, 'one')];
    expect(detailOf(findingOf(...taken, ...asleep), 'card')!.card).not.toHaveProperty('blocker');
    expect(
      detailOf(findingOf(...taken, uses(0.5, 1, 'INCR', '1', '2'), ...waiter), 'card')!.card,
    ).not.toHaveProperty('blocker');
  });

  test('is the open transaction of a frozen caller', () => {
    const facts = { name: 'INSERT', shape: 'INSERT', syntax: 'sql' };
    const inserts: Event[] = [
      [0.04, SERVER, { kind: 'requestTaken', request: 'r', cause: 'call 1', from: 1, facts }],
      [0.04, SERVER, { kind: 'statementRan', request: 'r', session: 's', inTransaction: true }],
    ];
    const frozen = [holds(1, [0, 16.1, 16.2]), fault('pause', 1, 0.05, 16), asks(0.1, 2)];
    expect(findingOf(...frozen, inserts).message).toMatch(
      /^The transaction of caller 1 stayed open after its INSERT/,
    );
  });
});

describe('a signal', () => {
  const SILENT = ['exclusion: limit pause', 'exclusion: silent-signal'];
  const deposed = (leftAt: number, signal = 'live', rivalLeftAt = 20) => [
    holds(1, [0, 0.1, leftAt], { signal }),
    fault('pause', 1, 0.2, 3),
    holds(2, [1, 2.9, rivalLeftAt]),
    uses(3.1, 1, 'EVAL', 'two', 'two'),
    heard(3.101, 1),
  ];

  test('must abort when a deposed holder has run and reached its server for a lease', () => {
    expect(verdicts(renewing, ...deposed(5.5))).toEqual(SILENT);
    expect(verdicts(renewing, ...deposed(5))).toEqual(SILENT.slice(0, 1));
    expect(verdicts(renewing, ...deposed(10), told(5, 1))).toEqual(SILENT.slice(0, 1));
    expect(verdicts(renewing, ...deposed(10), told(4, 2))).toEqual(SILENT.slice(0, 1));
    expect(verdicts(renewing, ...deposed(10, 'none'))).toEqual(SILENT.slice(0, 1));
  });

  test('must also abort if the rival has left before the holder looks', () => {
    expect(verdicts(renewing, ...deposed(10, 'live', 3.05))).toEqual(SILENT);
    expect(verdicts(renewing, ...deposed(10, 'live', 3.05), told(4, 1))).toEqual(SILENT.slice(0, 1));
    expect(verdicts({}, ...deposed(10, 'live', 3.05))).toEqual(SILENT);
  });

  test('need not abort while the holder cannot learn of its loss', () => {
    const both = [holds(1, [0, 0.1, 12], { signal: 'live' }), holds(2, [1, 2.9, 20])];
    const isSilent = (terms: Partial<Terms>, ...more: Event[][]) =>
      verdicts({ ...renewing, ...terms }, ...both, ...more).includes('exclusion: silent-signal');
    expect(isSilent({}, fault('cut', 1, 0.2, 3))).toBe(true);
    expect(isSilent({}, fault('cut', 1, 0.2, 11))).toBe(false);
    expect(isSilent({}, fault('reset', 1, 0.2, 0.3))).toBe(false);
    expect(isSilent({}, fault('reset', 1, 0.2, 0.3), heard(1, 1))).toBe(true);
    expect(isSilent({}, fault('power-cut', SERVER, 0.2, 0.3), heard(1, 1), heard(1, 2))).toBe(false);
    expect(isSilent(noLease, fault('cut', 1, 0.2, 3))).toBe(false);
  });
});

describe('a minority of the servers', () => {
  const SERVERS = [0, 5, 6];
  const three = { ...renewing, serverHosts: SERVERS, majoritySuffices: true, isDurable: true };
  const grants = (...servers: number[]) => servers.flatMap((one) => uses(0.05, 1, 'SET', null, 'one', one));
  const overlap = [
    holds(1, [0, 0.1]),
    holds(2, [1.1, 5]),
    uses(4.9, 2, 'SET', null, 'two', 5),
    uses(4.9, 2, 'SET', null, 'two', 6),
  ];
  const away = fault('cut', 0, 1, 9);

  test('excuses no overlap if the holder keeps a majority of its grants', () => {
    expect(verdicts(three, ...overlap, grants(...SERVERS), away)).toEqual(['exclusion: overlap']);
    expect(verdicts(three, ...overlap, grants(5, 6), away)).toEqual(['exclusion: overlap']);
    const rejects = [holds(1, [0, 0.1]), settles(2, 1, 'Error: x')];
    expect(verdicts(three, ...rejects, grants(...SERVERS), away)).toEqual(['errors: rejects-after-work']);
  });

  test('excuses one if the holder needs it, if it has lost data, or if no majority is promised', () => {
    const CUT_OFF = ['exclusion: limit cut-off'];
    expect(verdicts(three, ...overlap, grants(0, 5), away)).toEqual(CUT_OFF);
    expect(verdicts(three, ...overlap, grants(...SERVERS), away, fault('cut', 5, 2, 9))).toEqual(CUT_OFF);
    expect(verdicts({ ...three, majoritySuffices: false }, ...overlap, grants(...SERVERS), away)).toEqual(
      CUT_OFF,
    );
    const forgetful = { ...three, isDurable: false };
    expect(verdicts(forgetful, ...overlap, grants(...SERVERS), fault('kill', 0, 1, 9))).toEqual([
      'exclusion: limit server-forgot',
    ]);
  });

  test("on the user's own servers, a caller that was alone has the grants of all that responded", () => {
    const own = { ...three, seesWrites: false };
    const responses = (...servers: number[]) => servers.flatMap((one) => heard(0.05, 1, one));
    const [first, second] = overlap as [Event[], Event[]];
    expect(verdicts(own, first, second, responses(...SERVERS), away)).toEqual(['exclusion: overlap']);
    expect(verdicts(own, first, second, responses(0, 5), away)).toEqual(['exclusion: limit cut-off']);
    expect(verdicts(own, first, second, responses(...SERVERS), asks(0, 3), away)).toEqual([
      'exclusion: limit cut-off',
    ]);
  });

  test('excuses no wait, but without the promise that is a limit', () => {
    const waits = [holds(1, [0, 0.1, 0.2]), fault('cut', 0, 0.5, 15), holds(2, [1, 15.1, 15.2])];
    expect(verdicts(three, ...waits)).toEqual(['progress: needs-all-servers']);
    expect(verdicts({ ...three, majoritySuffices: false }, ...waits)).toEqual([
      'progress: limit minority-away',
    ]);
    expect(verdicts(three, ...waits, fault('cut', 5, 0.6, 15))).toEqual([]);
  });
});
