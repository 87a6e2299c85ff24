import { describe, expect, test } from 'vitest';
import {
  arrives,
  asks,
  barrier,
  crashes,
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
import { signatureOf } from './causes.ts';
import type { FaultEffect, Terms } from './terms.ts';
import { detailOf } from '../../finding.ts';

const OVERLAP = ['exclusion: overlap'];
const limit = (cause: string) => [`exclusion: limit ${cause}`];

describe('a plain lease', () => {
  test('holders that take turns pass, and two within one lease are a mistake', () => {
    expect(verdicts({}, holds(1, [0, 0.1, 0.5]), holds(2, [0, 0.6, 1]))).toEqual([]);
    const [finding] = play({}, [holds(1, [0, 0.1]), holds(2, [1, 1.1])]).findings;
    expect(finding!.message).toBe(
      'At 1.100 s, caller 2 (worker-2) entered the lock "orders" while caller 1 (worker-1) was inside.',
    );
    expect(finding!.details![0]).toBe(
      'Caller 1 asked at 0.000 s, and entered at 0.100 s. Its lease of 2.000 s began at 0.000 s or later. A correct lock would stay with this caller until at least 1.960 s.',
    );
  });

  /** It hits nobody who matters, but the run is no longer one without faults. */
  const elsewhere = fault('delay', 4, 0, 0.01);

  test('the details of a limit say why a correct lock need not have held', () => {
    const detailOf = (...events: Event[][]) => play({}, events).findings[0]!.details![0];
    expect(detailOf(holds(1, [0, 1.5]), holds(2, [2, 2.1]), elsewhere)).toMatch(
      /may have run out by 1\.960 s\.$/,
    );
    const second = holds(2, [1, 1.1]);
    expect(detailOf(holds(1, [0, 0.1]), fault('kill', SERVER, 0.2, 0.3), second)).toMatch(
      /need not have stayed with this caller after 0\.200 s\.$/,
    );
    expect(detailOf(holds(1, [0, 0.5]), fault('kill', SERVER, 0.2, 0.3), second)).toMatch(
      /may have been lost by the time this caller entered\.$/,
    );
  });

  test('a mistake within one process says so, and advises no option that would hide it', () => {
    const both = [holds(1, [0, 0.1]), holds(1, [1, 1.1], { id: 2 })];
    const detailsOf = (...more: Event[][]) => play({}, [...both, ...more]).findings[0]!.details!.join();
    expect(detailsOf()).toMatch(/These callers are tasks of the same process\.$/);
    expect(detailsOf(fault('kill', SERVER, 0.2, 0.3))).not.toContain('same process');
  });

  test('work that outlasts it is a limit, which only the rows without faults show', () => {
    const events = [holds(1, [0, 0.1], { workMs: 3_000 }), holds(2, [1, 2.2])];
    expect(verdicts({}, ...events)).toEqual(limit('long-work'));
    expect(play({}, events, 'fault').findings).toEqual([]);
  });

  test('it counts from the start of the call, however late the work begins', () => {
    expect(verdicts({}, holds(1, [0, 1.5]), holds(2, [2, 2.1]), elsewhere)).toEqual(limit('late-start'));
  });

  test('but without any fault, work that is shorter than the lease must be safe', () => {
    expect(verdicts({}, holds(1, [0, 1.5]), holds(2, [2, 2.1]))).toEqual(OVERLAP);
    const long = holds(1, [0, 1.5], { workMs: 3_000 });
    expect(verdicts({}, long, holds(2, [2, 2.1]))).toEqual(OVERLAP);
    expect(verdicts({}, long, holds(2, [2, 3.6]))).toEqual(limit('long-work'));
  });

  test('for a caller that has waited, it begins after the turn of the one before', () => {
    const before = [holds(1, [0, 0.1, 1.5]), holds(1, [1.5, 1.6, 3], { id: 9 })];
    expect(verdicts({}, ...before, holds(2, [0, 3.1]), holds(3, [4, 4.1]), elsewhere)).toEqual(OVERLAP);
  });

  test('or with its first write to the server, but not with a later one', () => {
    const writes = (at: number): Event[] => [
      [at, SERVER, { kind: 'requestTaken', request: `r${at}`, cause: 'call 1', from: 1 }],
      [at, SERVER, { kind: 'dataUsed', request: `r${at}`, key: 'orders', before: null, after: 'x' }],
    ];
    const overlap = [holds(1, [0, 3.1]), holds(2, [4, 4.1]), elsewhere];
    expect(verdicts({}, writes(3), ...overlap)).toEqual(OVERLAP);
    expect(verdicts({}, writes(2), writes(3), ...overlap)).toEqual(limit('late-start'));
  });

  test('but a fault may have held up the news of an earlier grant', () => {
    const late = [holds(1, [0, 3.2]), fault('pause', 1, 0.001, 3.1)];
    expect(verdicts({}, ...late, holds(2, [2.5, 2.6]))).toEqual(limit('pause'));
  });

  test('a fault does not excuse an overlap within the lease', () => {
    expect(verdicts({}, holds(1, [0, 0.1]), fault('cut', 1, 0.2, 4), holds(2, [1, 1.1]))).toEqual(OVERLAP);
  });

  test('except a broken connection, on a server that could free the lock with it', () => {
    const events = [holds(1, [0, 0.1]), fault('reset', 1, 0.2, 0.3), holds(2, [1, 1.1])];
    expect(verdicts({}, ...events)).toEqual(OVERLAP);
    expect(verdicts({ mayEndWithConnection: true }, ...events)).toEqual(limit('broken-connection'));
  });

  test('the death of a holder ends its hold', () => {
    expect(verdicts({}, holds(1, [0, 0.1]), fault('kill', 1, 0.2, 0.3), holds(2, [0, 0.4, 0.5]))).toEqual([]);
  });
});

describe('a renewed lease', () => {
  const overlapAfter = (terms: Partial<Terms>, ...more: Event[][]) =>
    verdicts({ ...renewing, ...terms }, holds(1, [0, 0.1]), holds(2, [1, 5]), ...more);

  test.each([
    ['no fault', [], OVERLAP],
    ['a short delay', fault('delay', 1, 1, 1.05), OVERLAP],
    ['a fault of a third worker', fault('pause', 3, 1, 4), OVERLAP],
    ['one lost response to a renewal', fault('lost-renewal', 1, 1, 1.04), OVERLAP],
    [
      'two of them',
      [...fault('lost-renewal', 1, 1, 1.04), ...fault('lost-renewal', 1, 2, 2.04)],
      limit('broken-connection'),
    ],
    ['another reset', fault('reset', 1, 1, 1.04), limit('broken-connection')],
    ['a pause', fault('pause', 1, 1, 4), limit('pause')],
    ['a cut', fault('cut', 1, 1, 4), limit('cut-off')],
    ['a signal without a fault', told(2, 1), OVERLAP],
    ['a signal after a fault', [...fault('lost-renewal', 1, 1, 1.04), ...told(2, 1)], limit('signal')],
  ])('an overlap after %s', (_, events, expected) => expect(overlapAfter({}, events)).toEqual(expected));

  test('it may be that of an older session, so only a part of it is certain after a fault', () => {
    const paused = [holds(1, [0, 0.1]), fault('pause', 1, 0.2, 4)];
    expect(verdicts(renewing, ...paused, holds(2, [0.5, 0.6]))).toEqual(OVERLAP);
    expect(verdicts(renewing, ...paused, holds(2, [0.5, 1.4]))).toEqual(limit('pause'));
  });

  test('a worker is cut off until a later call of its own has got the lock', () => {
    const cut = fault('cut', 1, 0, 1);
    const overlap = [holds(1, [10, 10.1]), holds(2, [15, 15.1])];
    expect(verdicts(renewing, cut, ...overlap)).toEqual(limit('cut-off'));
    expect(verdicts(renewing, cut, holds(1, [5, 5.1, 5.2], { id: 9 }), ...overlap)).toEqual(OVERLAP);
  });

  test('a late signal is a limit with a name, and a mistake if the lock promises more', () => {
    const events = (effect: FaultEffect) => [
      holds(1, [0, 0.1], { signal: 'live' }),
      fault(effect, 1, 1, 6),
      holds(2, [1, 5]),
    ];
    const inTime = { ...renewing, signalsInTime: true };
    expect(verdicts(renewing, ...events('cut'))).toEqual(limit('late-signal'));
    expect(verdicts(inTime, ...events('cut'))).toEqual(OVERLAP);
    expect(verdicts(inTime, ...events('cut'), told(2.5, 1))).toEqual(limit('signal'));
    expect(verdicts(inTime, ...events('pause'))).toEqual(limit('pause'));
  });
});

describe('servers and clocks', () => {
  const overlapAfter = (terms: Partial<Terms>, events: Event[]) =>
    verdicts(terms, holds(1, [0, 0.1]), events, holds(2, [1, 1.1]));

  test('a restart is a limit, unless the server is durable', () => {
    expect(overlapAfter({}, fault('kill', SERVER, 0.2, 0.3))).toEqual(limit('server-forgot'));
    expect(overlapAfter({ isDurable: true }, fault('kill', SERVER, 0.2, 0.3))).toEqual(OVERLAP);
  });

  test('a restart excuses no later grant, but a failover does', () => {
    const later = [fault('kill', SERVER, 0.2, 0.3), holds(1, [5, 5.1]), holds(2, [5.5, 5.6])];
    expect(verdicts({}, ...later)).toEqual(OVERLAP);
    expect(verdicts({ failsOver: true }, ...later)).toEqual(limit('server-forgot'));
  });

  test("a worker's clock is a limit, unless the lock is stated not to depend on it", () => {
    const jumpIsRead: Event[] = [
      ...fault('clock', 3, 0.5, 2),
      [0.6, 3, { kind: 'cardReadClock', worker: 2 }],
    ];
    expect(overlapAfter({}, jumpIsRead)).toEqual(limit('worker-clock'));
    expect(overlapAfter({ dependsOnClocks: false }, jumpIsRead)).toEqual(OVERLAP);
    expect(overlapAfter({ dependsOnClocks: false }, fault('clock', SERVER, 0.5, 2))).toEqual(
      limit('server-clock'),
    );
  });

  test('a clock that the worker never reads excuses nothing', () => {
    expect(overlapAfter({}, fault('clock', 3, 0.5, 2))).toEqual(OVERLAP);
  });

  test('a lock that has written nothing lives in its connection, which no setting keeps', () => {
    const restart = fault('kill', SERVER, 0.2, 0.3);
    expect(overlapAfter({ ...noLease, mayEndWithConnection: true }, restart)).toEqual(
      limit('connection-lock'),
    );
  });

  test('a clock is not named for an overlap that long work explains', () => {
    const events = [holds(1, [0, 0.1], { workMs: 3_000 }), fault('clock', 2, 0.5, 3), holds(2, [1, 2.2])];
    expect(verdicts({}, ...events)).toEqual(limit('long-work'));
  });

  test('a lock without a lease survives a pause, but may end with its connection', () => {
    expect(overlapAfter(noLease, fault('pause', 1, 0.2, 4))).toEqual(OVERLAP);
    expect(overlapAfter(noLease, fault('reset', 1, 0.2, 0.3))).toEqual(limit('broken-connection'));
  });
});

describe('permits, readers and names', () => {
  test('a semaphore admits as many as it has permits', () => {
    const two = [holds(1, [0, 0.1]), holds(2, [0, 0.2])];
    expect(verdicts({ permits: 2 }, ...two)).toEqual([]);
    expect(verdicts({ permits: 2 }, ...two, holds(3, [0, 0.3]))).toEqual(OVERLAP);
  });

  test('readers share the lock, but not with a writer', () => {
    const readers = [holds(1, [0, 0.1], { mode: 'read' }), holds(2, [0, 0.2], { mode: 'read' })];
    expect(verdicts({}, ...readers)).toEqual([]);
    expect(verdicts({}, ...readers, holds(3, [0, 0.3]))).toEqual(OVERLAP);
  });

  test('calls compete only for the names that they share', () => {
    const first = holds(1, [0, 0.1], { names: ['a', 'b'] });
    expect(verdicts({}, first, holds(2, [0, 0.2], { names: ['c'] }))).toEqual([]);
    expect(verdicts({}, first, holds(2, [0, 0.2], { names: ['c', 'b'] }))).toEqual(OVERLAP);
  });
});

describe('fencing', () => {
  const FALLS = ['fencing: token-out-of-order'];
  const inTurn = (first: number, second: number) => [
    holds(1, [0, 0.1, 0.2], { token: first }),
    holds(2, [1, 1.1, 1.2], { token: second }),
  ];

  test('tokens must rise, unless the server may have lost them', () => {
    expect(verdicts({}, ...inTurn(1, 2))).toEqual([]);
    expect(verdicts({}, ...inTurn(2, 2))).toEqual(FALLS);
    expect(verdicts({}, ...inTurn(2, 1))).toEqual(FALLS);
    expect(verdicts({}, ...inTurn(2, 1), fault('kill', SERVER, 0.3, 0.4))).toEqual([
      'fencing: limit server-forgot',
    ]);
  });

  test('the resource refuses a holder that wakes up with an old token', () => {
    const paused = (token: number) => [
      holds(1, [0, 3.2, 3.3], { token }),
      fault('pause', 1, 0.001, 3.1),
      holds(2, [2.5, 2.6, 3.5], { token: 2 }),
    ];
    expect(verdicts({}, ...paused(1))).toEqual(limit('pause'));
    expect(play({}, paused(1)).counts['refused writes']).toBe(2);
    // This one has drawn its token after the pause.
    expect(verdicts({}, ...paused(3))).toEqual([...limit('pause'), ...FALLS]);
  });
});

describe('progress', () => {
  const STALL = ['progress: stall'];
  const afterDeath = (untilSeconds: number) => [
    holds(1, [0, 0.1]),
    fault('kill', 1, 0.2, 0.3),
    asks(0.15, 2),
    step(untilSeconds, 2),
  ];

  test('a dead holder may block others for a while, but not for ever', () => {
    expect(verdicts({}, ...afterDeath(8))).toEqual([]);
    expect(verdicts({}, ...afterDeath(40))).toEqual(STALL);
    expect(verdicts({ retryMaxUs: 15_000_000 }, ...afterDeath(34))).toEqual([]);
    expect(verdicts(noLease, ...afterDeath(40))).toEqual(['progress: limit never-freed']);
  });

  test('a client that gives up its connection, or waits on a forgotten one, is a limit', () => {
    const waits = [holds(1, [0, 0.1, 0.2]), asks(1, 2), step(60, 3)];
    const durable = { isDurable: true };
    expect(verdicts(durable, ...waits, fault('reset', 2, 0.5, 0.6))).toEqual(STALL);
    expect(verdicts(durable, ...waits, fault('reset', 2, 0.5, 0.6), settles(2, 2, 'Error: closed'))).toEqual([
      'progress: limit no-reconnect',
    ]);
    expect(verdicts(durable, ...waits, fault('power-cut', SERVER, 1.1, 1.2))).toEqual([
      'progress: limit half-open',
    ]);
  });

  test('a lock that later calls get is not called an orphan', () => {
    const leftBehind = [asks(0, 1), holds(1, [2, 2.1, 2.2], { id: 9 }), step(60, 1)];
    const after = (cause: Event[]) => verdicts({ ...noLease, isDurable: true }, ...leftBehind, cause);
    expect(after(fault('power-cut', SERVER, 1, 1.1))).toEqual(['progress: limit half-open']);
    expect(after(fault('reset', 1, 1, 1.1))).toEqual(['progress: limit lost-call']);
  });

  test('a lock that is not given back is found before its lease frees it', () => {
    const events = [holds(1, [0, 0.01, 0.2]), holds(2, [0.6, 2.05, 2.2])];
    expect(verdicts({}, ...events)).toEqual(['progress: taken-by-nobody']);
    expect(verdicts({ kind: 'election' }, ...events)).toEqual([]);
    // This library is as slow for its first caller.
    expect(verdicts({}, holds(1, [0, 1.4, 1.5]), holds(2, [2, 3.45, 3.6]))).toEqual([]);
  });

  test('so is a deadlock over several names', () => {
    const crossed = [asks(1, 2, { names: ['a', 'b'] }), asks(1, 3, { names: ['b', 'a'] }), step(1.8, 2)];
    expect(verdicts({ hasSeveralNames: true }, holds(1, [0, 0.01, 0.2]), ...crossed)).toEqual([
      'progress: taken-by-nobody',
    ]);
  });

  test('an adapter with which nobody ever gets in leaves the run undecided', () => {
    const { findings, watchers } = play({}, [asks(0, 1), settles(0.1, 1, 'TypeError: x'), step(60, 1)]);
    expect(findings).toEqual([]);
    expect(watchers.undecided.map(({ message }) => message)).toEqual([
      'No call ran its work, although there was no fault. The last error was TypeError: x',
    ]);
  });
});

describe('crashes and rejections', () => {
  const reset = fault('reset', 1, 0.2, 0.3);

  test('a crash is a mistake, unless it stops a holder that a fault has hit', () => {
    expect(verdicts({}, asks(0, 1), reset, crashes(0.4, 1))).toEqual(['errors: crash']);
    expect(verdicts({}, holds(1, [0, 0.1]), crashes(0.4, 1))).toEqual(['errors: crash']);
    expect(verdicts({}, holds(1, [0, 0.1]), reset, crashes(0.4, 1))).toEqual(['errors: limit ends-process']);
  });

  test('a rejection before the work is nothing, and one after it needs a fault', () => {
    const rejects = settles(0.4, 1, 'Error: x');
    expect(verdicts({}, asks(0, 1), rejects)).toEqual([]);
    expect(verdicts({}, holds(1, [0, 0.1]), rejects)).toEqual(['errors: rejects-after-work']);
    expect(verdicts({}, holds(1, [0, 0.1]), reset, rejects)).toEqual(['errors: limit rejects-after-work']);
  });

  test('a library may give up some time before its lease ends', () => {
    expect(verdicts({}, holds(1, [0, 0.1]), settles(1.7, 1, 'Error: x'))).toEqual([
      'errors: limit late-start',
    ]);
  });

  test('a nested call may not reject after its work', () => {
    const rejected: Event[] = [[0.4, 1, { kind: 'cardNestRejected', call: 1, error: 'Error: x' }]];
    expect(verdicts({}, holds(1, [0, 0.1]), rejected)).toEqual(['errors: nested-call-rejects']);
    expect(verdicts({}, holds(1, [0, 0.1]), reset, rejected)).toEqual(['errors: limit rejects-after-work']);
  });

  test('after an overlap, a rejection may be its consequence, so only a repro of that reports it', () => {
    const events = [holds(1, [0, 0.1]), holds(2, [0.2, 0.3]), settles(0.4, 1, 'Error: x')];
    expect(verdicts({}, ...events)).toEqual(OVERLAP);
    expect(play({}, events, 'nothing').counts['row errors checked']).toBeUndefined();
    expect(play({}, events, 'nothing', { sought: 'card-errors' }).findings).toHaveLength(2);
  });

  test('a re-entrant lock may not refuse its holder', () => {
    const refused: Event[] = [[0.4, 1, { kind: 'cardNested', call: 1, hasEntered: false, error: null }]];
    expect(verdicts({}, holds(1, [0, 0.1]), refused)).toEqual(['errors: not-reentrant']);
    expect(verdicts({}, holds(1, [0, 0.1]), reset, refused)).toEqual([]);
  });
});

describe('a barrier', () => {
  test('releases all once all have arrived, and nobody before', () => {
    const both = [arrives(0, 1), arrives(1, 2), passes(1.1, 2)];
    expect(verdicts(barrier, ...both, passes(1.2, 1), step(60, 1))).toEqual([]);
    expect(verdicts(barrier, ...both, step(60, 1))).toEqual(['progress: not-released']);
    expect(verdicts(barrier, arrives(0, 1), passes(0.1, 1))).toEqual(['not-early: too-few-arrivals']);
    expect(verdicts(barrier, arrives(0, 1, 1), passes(0.1, 1, 1))).toEqual(['generations: too-few-arrivals']);
  });

  test('may time out while a party is missing, but not long after the last has come', () => {
    const both = [arrives(0, 1), arrives(1, 2), passes(1.1, 2)];
    expect(verdicts(barrier, ...both, settles(1.5, 1, 'Error: timed out'))).toEqual([]);
    expect(verdicts(barrier, ...both, settles(6, 1, 'Error: timed out'))).toEqual(['progress: not-released']);
  });

  test('may wait for ever for a party that never comes, or for arrivals that its server has lost', () => {
    expect(verdicts(barrier, arrives(0, 1), step(60, 1))).toEqual([]);
    const forgets = [
      arrives(0, 1),
      fault('kill', SERVER, 0.5, 0.6),
      arrives(1, 2),
      passes(1.1, 2),
      step(60, 1),
    ];
    expect(verdicts(barrier, ...forgets)).toEqual(['progress: limit server-forgot']);
  });
});

test('a run counts for a cell only if its fault has hit a call', () => {
  const turns = [holds(1, [0, 0.1, 0.5]), holds(2, [0, 0.6, 1])];
  const checked = (events: Event[]) => play({}, [...turns, events], 'fault').counts['row exclusion checked'];
  expect([checked([]), checked(fault('pause', 3, 0.2, 0.3)), checked(fault('pause', 1, 0.2, 0.3))]).toEqual([
    undefined,
    undefined,
    1,
  ]);
});

describe('a script', () => {
  const aimed = {
    atUs: 200_000,
    ends: ['releases GET', 'releases DEL'],
    sentence: 'Caller 1 was paused between GET and DEL',
    isPause: true,
    line: 'lock.js:41',
    calmMistakes: [] as string[],
  };
  const run = (terms: Partial<Terms>, events: Event[][], step = aimed, fills = true) =>
    play(terms, events, 'fault', {
      aim: { name: 'gap', fills, step },
      lines: { 'releasing DEL orders': 'lock.js:44', 'inside PEXPIRE orders': 'lock.js:30' },
    });
  const paused = (at = 0.2) => [holds(1, [0, 0.1, 0.15]), fault('pause', 1, at, 2.3)];
  const overlap = [holds(2, [2.2, 2.25]), uses(2.21, 2, 'SET', null, 'two'), holds(3, [2.4, 2.5])];

  test('checks its columns only if its fault has met its step, and a rival has competed', () => {
    const isChecked = (...events: Event[][]) => run({}, events).counts['row exclusion checked'] === 1;
    expect(isChecked(...paused(), asks(0.3, 2))).toBe(true);
    expect(isChecked(...paused(0.201), asks(0.3, 2))).toBe(false);
    expect(isChecked(...paused(), holds(2, [3, 3.1, 3.2]))).toBe(false);
  });

  test('names its step, and the command that has destroyed the record of a holder', () => {
    const [finding] = run({}, [...paused(), ...overlap, uses(2.3, 1, 'DEL', 'two', null)]).findings;
    expect(finding!.message).toMatch(
      /^Caller 1 was paused between GET and DEL. Then the DEL \(lock.js:44\) of caller 1 deleted the lock of the next holder, caller 2. At 2.500 s/,
    );
    expect(finding).toMatchObject({
      place: 'lock.js:44',
      detail: { card: { witness: 'pause', harm: 'releasing DEL orders' } },
    });
  });

  test('takes a renewal that arrives after the work for that step', () => {
    const [finding] = run({}, [...paused(), ...overlap, uses(2.3, 1, 'PEXPIRE', 'two', null)]).findings;
    expect(finding).toMatchObject({
      place: 'lock.js:30',
      detail: { card: { harm: 'inside PEXPIRE orders' } },
    });
  });

  test('blames no command if the holder has removed its own record', () => {
    const [finding] = run({}, [...paused(), ...overlap, uses(2.3, 2, 'DEL', 'two', null)]).findings;
    expect(detailOf(finding, 'card')?.card).toEqual(expect.not.objectContaining({ harm: expect.anything() }));
    expect(finding!.place).toBe('lock.js:41');
  });

  test("only suspects a caller that clears a set, if an earlier command may have taken the holder's part", () => {
    const takesPart = [uses(2.27, 1, 'ZPOPMAX', 'two, old', 'old'), uses(2.45, 3, 'EVAL', 'old', null)];
    const [finding] = run({}, [...paused(), ...overlap, ...takesPart]).findings;
    expect(detailOf(finding, 'card')?.card).toMatchObject({ suspect: 'releasing ZPOPMAX orders' });
  });

  test('only suspects a release that has removed the record of a call before it entered', () => {
    const [finding] = run({}, [
      holds(1, [0, 0.1, 0.2]),
      holds(2, [2.2, 2.35]),
      uses(2.21, 2, 'SET', null, 'two'),
      uses(2.3, 1, 'DEL', 'two', null),
      holds(3, [2.4, 2.5]),
    ]).findings;
    expect(finding!.message).toMatch(/^At 2.500 s/);
    expect(detailOf(finding, 'card')?.card).toMatchObject({ suspect: 'releasing DEL orders' });
  });

  test('does not blame its step for a mistake that its scene shows without a fault', () => {
    const calmMistakes = [signatureOf('overlap', undefined)];
    const [finding] = run({}, [...paused(), ...overlap], { ...aimed, calmMistakes }).findings;
    expect(finding!.message).toMatch(/^At 2.500 s/);
    expect(detailOf(finding, 'card')?.card!.witness).toBe('sample');
  });

  const stuck = (goal: string): Event[] => [[30, 4, { kind: 'cardStuck', goal, waitedUs: 27_000_000 }]];
  const rulesOf = ({ findings }: ReturnType<typeof play>) => findings.map(({ rule }) => rule);

  test('finds a permit that stays taken, if the semaphore gave out all without the fault', () => {
    const events = [
      holds(1, [0, 0.1]),
      fault('kill', 1, 0.2, 0.3),
      holds(2, [3, 3.1]),
      asks(3.2, 3),
      stuck('all-permits'),
    ];
    const semaphore = { permits: 2, renews: true };
    expect(rulesOf(run(semaphore, events))).toEqual(['permit-lost']);
    expect(rulesOf(run(semaphore, events, aimed, false))).toEqual([]);
    expect(rulesOf(run({ ...semaphore, ...noLease }, events))).toEqual(['never-freed']);
  });

  test('finds a lock that needs all servers, which is a mistake only if a majority must suffice', () => {
    const events = [holds(1, [0, 0.1, 0.15]), fault('cut', SERVER, 0.2, 31), asks(0.3, 2), stuck('minority')];
    expect(rulesOf(run({}, events))).toEqual(['minority-away']);
    expect(rulesOf(run({ majoritySuffices: true }, events))).toEqual(['needs-all-servers']);
  });
});
