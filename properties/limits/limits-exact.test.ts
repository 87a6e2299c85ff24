import { expect, test } from 'vitest';
import { ObservedRun } from '../observed-run.test-support.ts';
import { limitsExact } from './limits-exact.ts';

const queueMax = 64;

/** Makes the observations of n0, which applies entries, and of a client. */
class Script extends ObservedRun {
  index = 0;

  constructor() {
    super([limitsExact]);
  }

  entry(kind: string, more: object): this {
    this.index += 1;
    return this.see(0, { kind, index: this.index, ...more });
  }

  queued(times: number): this {
    for (let number = 1; number <= times; number += 1)
      this.entry('lockQueued', { lock: 'red', session: 9, holder: `h${number}`, number });
    return this;
  }

  granted(lock: string, queuedAt = 0): this {
    return this.entry('lockGranted', {
      lock,
      session: 9,
      holder: 'h',
      number: 1,
      token: 1,
      ttlUs: 1,
      queuedAt,
    });
  }

  freed(lock: string): this {
    return this.entry('lockFreed', { lock, session: 9, token: 1, version: 1, reason: 'released' });
  }

  wrote(kept: number, actors: number): this {
    return this.entry('siblingsWritten', {
      key: 'k',
      kept: Array.from({ length: kept }, (_, i) => `a${i}:1`),
      clock: Array.from({ length: actors }, (_, i) => [`a${i}`, 1]),
    });
  }

  opened(ttlUs = 30_000_000): this {
    return this.entry('sessionOpened', { session: 9, ttlUs });
  }

  limited(asked: object): this {
    return this.entry('limitsSet', { asked });
  }

  /** The next entry is this request. */
  answered(op: object, value: object = {}): this {
    this.index += 1;
    return this.asked(1, op).heard(this.index, value);
  }

  asked(id: number, op: object): this {
    return this.see(3, { kind: 'invoked', process: id, id, op });
  }

  heard(place: number, value: object, more: object = {}): this {
    return this.see(3, {
      kind: 'completed',
      process: 1,
      id: 1,
      outcome: 'ok',
      value,
      place,
      session: 9,
      number: 1,
      ...more,
    });
  }
}

test('limits-exact accepts a refusal at the limit, even if the answer arrives after places became free', () => {
  const run = new Script().granted('red').queued(queueMax);
  const refusedAt = run.index + 1;
  run.index = refusedAt;
  run.freed('red').granted('red', 2);
  run.heard(refusedAt, { error: 'QUEUE_FULL', lock: 'red', limit: queueMax });
  expect(run.violated).toEqual([]);
});

test.each([
  ['QUEUE_FULL', { lock: 'red' }, '2 waiters of lock red, and 64', new Script().granted('red').queued(2)],
  ['TOO_MANY_LOCKS', {}, '1 locks held, and 256', new Script().granted('red').granted('blue').freed('red')],
  ['REENTRY_LIMIT', { lock: 'red' }, '1 holdings of one owner of lock red', new Script().granted('red')],
  ['SIBLINGS_FULL', { key: 'k' }, '3 siblings of key k, and 16', new Script().wrote(3, 2)],
  ['KEY_ACTORS_FULL', { key: 'k' }, '2 actors of key k, and 64', new Script().wrote(3, 2)],
  ['TOO_MANY_PARTICIPANTS', { barrier: 'b' }, '0 participants of barrier b', new Script()],
  ['TOO_MANY_BARRIERS', {}, '0 barriers, and 64', new Script()],
])('limits-exact reports %s below the limit', (error, values, words, run) => {
  const entry = run.index + 1;
  expect(run.heard(entry, { error, ...values }).only()).toMatchObject({
    rule: 'refused-below-limit',
    message: expect.stringContaining(`refused with ${error}, but there were ${words}`) as string,
    about: { ...values, entry, operation: 1 },
    proof: ['completed'],
  });
});

test('limits-exact reports one more than the limit, even if nothing is refused', () => {
  const entry = queueMax + 2;
  expect(
    new Script()
      .granted('red')
      .queued(queueMax + 1)
      .only(),
  ).toEqual({
    rule: 'beyond-limit',
    message: `There were 65 waiters of lock red at index ${entry}, and at most 64 are allowed.`,
    about: { lock: 'red', entry },
    proof: [`lockQueued ${entry}`],
  });
});

const acquire = { f: 'acquire', lock: 'red', holder: 'h', waitUs: 0 };
const put = { f: 'put', key: 'k', value: 1 };
const outOfRange = { error: 'LEASE_TTL_OUT_OF_RANGE' };

/** The values of a request: the last that is allowed, the first that is not, and how it is refused. */
const asked = [
  ['keyBytes', { ...put, key: 'k'.repeat(256) }, { ...put, key: 'k'.repeat(257) }, 'KEY_TOO_LONG'],
  [
    'keyBytes',
    { ...acquire, lock: 'é'.repeat(128) },
    { ...acquire, holder: 'é'.repeat(129) },
    'NAME_TOO_LONG',
  ],
  [
    'valueBytes',
    { ...put, value: 'v'.repeat(131_072) },
    { ...put, value: 'v'.repeat(131_073) },
    'VALUE_TOO_LARGE',
  ],
  ['leaseTtl', { ...acquire, ttlUs: 1_000_000 }, { ...acquire, ttlUs: 999_999 }, outOfRange.error],
  ['leaseTtl', { ...acquire, ttlUs: 30_000_000 }, { ...acquire, ttlUs: 30_000_001 }, outOfRange.error],
  ['lockWait', { ...acquire, waitUs: 600_000_000 }, { ...acquire, waitUs: 600_000_001 }, 'WAIT_OUT_OF_RANGE'],
  [
    'barrierTimeout',
    { f: 'createBarrier', barrier: 'b', timeoutUs: 100_000 },
    { f: 'createBarrier', barrier: 'b', timeoutUs: 99_999 },
    'BAD_TIMEOUT',
  ],
] as const;

test.each(asked)('limits-exact checks %s by the request', (_, allowed, beyond, error) => {
  const reported = (op: object, value: object) => new Script().opened().asked(1, op).heard(2, value);
  expect(reported(allowed, {}).violated).toEqual([]);
  expect(reported(beyond, { error }).violated).toEqual([]);
  expect(reported(allowed, { error }).only()).toMatchObject({
    rule: 'refused-below-limit',
    proof: ['completed'],
  });
  expect(reported(beyond, {}).only()).toMatchObject({
    rule: 'beyond-limit',
    about: { entry: 2, operation: 1 },
  });
  // Nobody looked at it.
  expect(reported(beyond, { cancelled: true }).violated).toEqual([]);
});

test('limits-exact tells what the request asked for', () => {
  expect(
    new Script()
      .opened()
      .asked(1, { ...acquire, ttlUs: 2_000_000 })
      .heard(2, outOfRange)
      .only().message,
  ).toBe(
    'A request at index 2 was refused with LEASE_TTL_OUT_OF_RANGE, but its ttlUs is 2000000, and 1000000 to 30000000 are allowed.',
  );
});

const refusal = (error: string, ttlUs = 30_000_000): [string, object] => ['sessionRefused', { error, ttlUs }];

test('limits-exact checks how long sessions live', () => {
  const refused = (ttlUs: number) => new Script().entry(...refusal('SESSION_TTL_OUT_OF_RANGE', ttlUs));
  expect(refused(9_999_999).violated).toEqual([]);
  expect(refused(10_000_000).only()).toMatchObject({
    rule: 'refused-below-limit',
    proof: ['sessionRefused 1'],
  });
  expect(new Script().opened(10_000_000).violated).toEqual([]);
  expect(new Script().opened(9_999_999).only()).toMatchObject({
    rule: 'beyond-limit',
    proof: ['sessionOpened 1'],
  });
});

test('limits-exact reports a session that was refused below the limit', () => {
  const tooMany = refusal('TOO_MANY_SESSIONS');
  const full = new Script();
  for (let i = 0; i < 1_024; i += 1) full.opened();
  expect(full.entry(...tooMany).violated).toEqual([]);
  full.entry('sessionEnded', { session: 9, reason: 'expired' });
  expect(full.entry(...tooMany).only().message).toBe(
    'A request at index 1027 was refused with TOO_MANY_SESSIONS, but there were 1023 open sessions, and 1024 are allowed.',
  );
});

/** c0 has `inFlight` requests in flight when it invokes the next one. Before them, 5 have ended. */
function inWindow(inFlight: number, op: object): Script {
  const run = new Script().opened();
  for (let number = 1; number <= 5 + inFlight; number += 1) {
    run.asked(number, put);
    if (number <= 5) run.heard(number + 1, {}, { id: number, number });
  }
  return run.asked(1_000, op);
}
const windowFull = { error: 'SESSION_WINDOW_FULL' };

test.each([
  ['most requests', 112, put],
  ['requests that free resources', 128, { f: 'release', lock: 'red', holder: 'h', token: 1 }],
])('limits-exact knows the window of a session for %s', (_, places, op) => {
  const refused = (inFlight: number) =>
    inWindow(inFlight, op).heard(0, windowFull, { id: 1_000, number: 5 + inFlight + 1 });
  expect(refused(places).violated).toEqual([]);
  expect(refused(places - 1).only()).toMatchObject({
    rule: 'refused-below-limit',
    about: { session: 9, request: 5 + places, operation: 1_000 },
  });
});

test('limits-exact knows that an acquire of unknown outcome keeps its place in the window', () => {
  const refusedAfter = (outcome: string) => {
    const run = new Script().opened().asked(1, { f: 'acquire', lock: 'red', holder: 'h', waitUs: 0 });
    run.heard(0, {}, { id: 1, number: 1, outcome }).asked(2, put);
    return run.heard(0, windowFull, { id: 2, number: 113 }).violated;
  };
  expect(refusedAfter('info')).toEqual([]);
  expect(refusedAfter('fail')).toEqual(['limits-exact']);
});

test('limits-exact reports a request that was executed beyond the window of its session', () => {
  const executed = (inFlight: number) =>
    inWindow(inFlight, put).apply(0, 50, 1, { session: 9, number: 5 + inFlight + 1 });
  expect(executed(127).violated).toEqual([]);
  expect(executed(128).only()).toMatchObject({ rule: 'beyond-limit', proof: ['applied 50'] });
});

test('limits-exact counts keys in the order of the log', () => {
  const written = (keys: number): Script => {
    const run = new Script();
    for (let i = 1; i <= keys; i += 1) run.asked(i, { ...put, key: `k${i}` }).heard(2 * i, {}, { id: i });
    return run;
  };
  const more = (run: Script, value: object, place = 30_000) =>
    run.asked(0, put).heard(place, value, { id: 0 }).end();
  const refused = { error: 'TOO_MANY_KEYS' };
  expect(more(written(10_000), refused).violated).toEqual([]);
  expect(more(written(9_999), refused).only().rule).toBe('refused-below-limit');
  // The refused write's client hears of the refusal after others have heard of later writes.
  expect(more(written(10_000), refused, 19_999).only().rule).toBe('refused-below-limit');
  expect(more(written(9_999), {}).violated).toEqual([]);
  expect(more(written(10_000), {}).only().rule).toBe('beyond-limit');
  const deleting = (outcome: string) =>
    written(10_000).asked(20_000, { f: 'delete', key: 'k1' }).heard(20_001, {}, { id: 20_000, outcome });
  expect(more(deleting('ok'), {}).violated).toEqual([]);
  expect(more(deleting('ok'), refused).only().rule).toBe('refused-below-limit');
  expect(more(deleting('info'), {}).violated).toEqual([]);
  expect(more(deleting('info'), refused).violated).toEqual([]);
});

test('limits-exact reports a forgotten outcome that must be remembered', () => {
  const arrived = (generation: number) => {
    const run = new Script().entry('barrierCreated', { barrier: 'b', creation: 1, generation: 3 });
    run.asked(1, { f: 'arrive', barrier: 'b', creation: 1, participant: 'p', generation });
    return run.heard(90, { error: 'GENERATION_FORGOTTEN', barrier: 'b', generation, current: 20 });
  };
  expect(arrived(4).violated).toEqual([]);
  expect(arrived(5).only().rule).toBe('refused-below-limit');
});

const create = { f: 'createBarrier', barrier: 'b' };

test.each([
  [{ minParticipants: 256 }, { minParticipants: 257 }, 'BAD_MIN_PARTICIPANTS'],
  [{ minParticipants: 1 }, { minParticipants: 0 }, 'BAD_MIN_PARTICIPANTS'],
  [{ numerator: 2, denominator: 2 }, { numerator: 3, denominator: 2 }, 'BAD_RATIO'],
  [{ numerator: 1 }, { numerator: 0 }, 'BAD_RATIO'],
  [{ denominator: 1_000_000 }, { denominator: 1_000_001 }, 'BAD_RATIO'],
])('limits-exact lets a barrier have %j, but not %j', (valid, invalid, error) => {
  const rules = (setting: object, value: object): unknown[] =>
    new Script()
      .asked(1, { ...create, ...setting })
      .heard(1, value)
      .findings.map(({ rule }) => rule);
  expect([...rules(valid, { creation: 1 }), ...rules(invalid, { error })]).toEqual([]);
  expect(rules(valid, { error })).toEqual(['refused-below-limit']);
  expect(rules(invalid, { creation: 1 })).toEqual(['beyond-limit']);
});

test('limits-exact lets a holder wait with one request, and refuses only its second', () => {
  const refused = (holder: string): Script =>
    new Script()
      .queued(1)
      .asked(1, { ...acquire, holder })
      .heard(2, { error: 'ALREADY_QUEUED' });
  expect(refused('h1').violated).toEqual([]);
  expect(refused('h2').only()).toMatchObject({ rule: 'refused-below-limit' });
  expect(new Script().queued(1).granted('red', 1).queued(1).violated).toEqual([]);
  expect(new Script().queued(1).queued(1).only()).toMatchObject({ rule: 'beyond-limit' });
});

test('limits-exact keeps a lease at the length that was asked for, or else within its session', () => {
  const renewed = (asked: object, ttlUs: number): readonly string[] =>
    new Script()
      .opened()
      .asked(1, { ...acquire, ...asked })
      .heard(2, { token: 2, count: 1, ttlUs: 2_000_000 })
      .asked(1, { f: 'renew', lock: 'red', holder: 'h', token: 2 })
      .heard(3, { token: 2, ttlUs }).violated;
  expect([...renewed({ ttlUs: 2_000_000 }, 2_000_000), ...renewed({}, 30_000_000)]).toEqual([]);
  expect(renewed({ ttlUs: 2_000_000 }, 3_000_000)).toEqual(['limits-exact']);
  expect(renewed({}, 30_000_001)).toEqual(['limits-exact']);
});

test('limits-exact takes the length of a lease from its grant, even if a re-entry has the count 1', () => {
  const lease = { token: 1, count: 1, ttlUs: 4_000_000 };
  const run = new Script().opened().granted('red');
  run.asked(1, { ...acquire, ttlUs: 4_000_000 }).heard(2, lease, { number: 1 });
  run.asked(1, { ...acquire, ttlUs: 2_000_000 }).heard(3, lease, { number: 2 });
  expect(run.violated).toEqual([]);
  run.asked(1, acquire).heard(4, { ...lease, ttlUs: 2_000_000 }, { number: 3 });
  expect(run.violated).toEqual(['limits-exact']);
});

const write = (key: string, value: unknown = 1) => ({ f: 'put', key, value });
const noKey = { error: 'TOO_MANY_KEYS' };
const noLock = { error: 'TOO_MANY_LOCKS' };
const twoKeys = (keys: number) => new Script().answered(write('a')).answered(write('b')).limited({ keys });
const twoLocks = (locksHeld: number) => new Script().granted('red').granted('blue').limited({ locksHeld });
const shortValues = () => new Script().limited({ valueBytes: 1_024 });
const oneEphemeral = () =>
  new Script().limited({ keys: 1 }).entry('keyChanged', { key: 'a', value: 1, session: 9 });

test.each<[string, string | null, () => Script]>([
  ['a refusal at the limit', null, () => twoKeys(2).answered(write('c'), noKey).limited({ keys: 9 })],
  ['an early refusal', 'refused-below-limit', () => twoKeys(3).answered(write('c'), noKey)],
  ['a key too many', 'beyond-limit', () => twoKeys(2).limited({ barriers: 1 }).answered(write('c'))],
  ['an overwrite above the limit', null, () => twoKeys(1).answered(write('a'))],
  ['a refused overwrite', 'refused-below-limit', () => twoKeys(2).answered(write('a'), noKey)],
  ['an ephemeral key that fills the table', null, () => oneEphemeral().answered(write('b'), noKey)],
  [
    'a vanished key that keeps its place',
    'refused-below-limit',
    () => oneEphemeral().entry('keyChanged', { key: 'a', value: null }).answered(write('b'), noKey),
  ],
  ['a lock too many', 'beyond-limit', () => twoLocks(1).freed('red').granted('red')],
  [
    'a handover above the limit',
    null,
    () => twoLocks(1).queued(1).freed('red').entry('lockGranted', { index: 5, lock: 'red', queuedAt: 4 }),
  ],
  ['a refusal of a new lock', null, () => twoLocks(2).answered({ f: 'acquire', lock: 'new' }, noLock)],
  [
    'a refusal of a held lock',
    'refused-below-limit',
    () => twoLocks(2).answered({ f: 'acquire', lock: 'red' }, noLock),
  ],
  ['the longest value', null, () => shortValues().answered(write('a', 'é'.repeat(512)))],
  ['a longer value', 'beyond-limit', () => shortValues().answered(write('a', 'é'.repeat(513)))],
  ['a forgotten limit', 'wrong-limit', () => twoKeys(2).answered({ f: 'setLimits' }, { keys: 10_000 })],
  [
    'a refusal of the lowest limit',
    'refused-below-limit',
    () => new Script().answered({ f: 'setLimits', keys: 1 }, { error: 'LIMIT_OUT_OF_RANGE' }),
  ],
])('with changed limits, limits-exact checks %s', (_, rule, run) => {
  expect(run().end().findings[0]?.rule ?? null).toBe(rule);
});

test('limits-exact reports a request that is too long for an entry', () => {
  const asking = (bytes: number) => {
    const run = new ObservedRun([limitsExact], 3, 1, { limits: { entryBytes: 100 } } as never);
    run.see(3, { kind: 'invoked', process: 1, id: 1, op: { f: 'put', key: 'k', value: 'x'.repeat(bytes) } });
    const ended = { process: 1, id: 1, outcome: 'ok', value: {}, place: 1, session: 9, number: 1 };
    return run.see(3, { kind: 'completed', ...ended }).violated;
  };
  expect(asking(101)).toEqual(['limits-exact']);
  expect(asking(50)).toEqual([]);
});

test('limits-exact reports more calls that wait than a client allows', () => {
  const run = new Script();
  for (let id = 1; id <= 32_768; id += 1) run.see(3, { kind: 'queued', id });
  expect(run.violated).toEqual([]);
  expect(run.see(3, { kind: 'queued', id: 0 }).only().message).toContain('32769 calls that wait');
});
