import { describe, expect, test } from 'vitest';
import { ObservedRun } from '../observed-run.test-support.ts';
import { defaultTimings } from '../raft/timings.ts';
import { deadlineNotLate } from './deadline-not-late.ts';

const client = 3;
const second = 1_000_000;

/** n0 leads term 1. It appends and applies each entry. */
class Script extends ObservedRun {
  index = 0;

  constructor(heartbeatUs = 50_000) {
    super([deadlineNotLate], 3, 1, { ...defaultTimings, heartbeatUs });
    this.elect(0, 1, 0, 0, [0, 1]).commit(0, 1, 1, true);
  }

  /** An entry with these transitions; then the clients of `session` 0: none. */
  entry(transitions: readonly object[] = [], session = 0, node = 0): this {
    this.index += 1;
    const { index } = this;
    this.see(node, { kind: 'entryAppended', index, term: 1, sum: 0, entry: 'command', leading: true });
    for (const one of transitions) this.see(node, { index, ...one } as never);
    return this.apply(node, index, 1, { session });
  }

  opened(): this {
    return this.entry([{ kind: 'sessionOpened', session: 1, ttlUs: 10 * second }]);
  }

  /** c0 asks for lock red in entry 2, and is told that it waits. */
  queued(waitUs: number): this {
    const op = { f: 'acquire', lock: 'red', holder: 'h', waitUs };
    this.see(client, { kind: 'invoked', process: 1, id: 7, op }).opened();
    this.entry([{ kind: 'lockQueued', lock: 'red', session: 1, holder: 'h', number: 3 }], 1);
    return this.see(client, { kind: 'queued', process: 1, id: 7, place: this.index });
  }

  /** The first participant of barrier b arrives in entry 2. */
  arrived(): this {
    const of = { barrier: 'b', creation: 1 };
    this.entry([{ kind: 'barrierCreated', ...of, generation: 1, timeoutUs: second, parent: '' }]);
    return this.entry([
      { kind: 'barrierArrived', ...of, generation: 1, participant: 'p', session: 9, number: 1 },
    ]);
  }
}

describe('deadline-not-late', () => {
  test('reports a session that outlives its time', () => {
    expect(
      new Script()
        .opened()
        .wait(11 * second)
        .entry()
        .only(),
    ).toEqual({
      rule: 'session-not-ended',
      message:
        'n0 appended entry 2 while session 1 was still open, 1.002 s after its time to live of 10.000 s was over. As leader it had to propose the end of that session first.',
      about: { session: 1, entry: 2 },
      proof: ['sessionOpened 1', 'entryAppended 2'],
    });
  });

  test('allows one more heartbeat after an entry that was full of expiries', () => {
    const afterFullEntry = (us: number) =>
      new Script()
        .opened()
        .wait(11 * second)
        .see(0, { kind: 'expiryFull' })
        .wait(us)
        .entry().violated;
    expect(afterFullEntry(40_000)).toEqual([]);
    expect(afterFullEntry(60_000)).toEqual(['deadline-not-late']);
  });

  test('counts a session from its last request or keepAlive', () => {
    const renewed = { kind: 'sessionRenewed', session: 1 };
    const run = new Script()
      .opened()
      .wait(9 * second)
      .entry([], 1)
      .wait(9 * second)
      .entry([renewed]);
    expect(run.wait(9 * second).entry().findings).toEqual([]);
    expect(
      run
        .wait(2 * second)
        .entry()
        .only().proof,
    ).toEqual(['sessionRenewed 3', 'entryAppended 5']);
  });

  test('reports a wait that takes longer than its client asked for', () => {
    expect(
      new Script()
        .queued(2 * second)
        .wait(3 * second)
        .entry()
        .only(),
    ).toEqual({
      rule: 'wait-not-ended',
      message:
        'n0 appended entry 3 while request 3 of session 1 still waited for lock red, 1.003 s after its wait of 2.000 s was over. As leader it had to propose the end of that wait first.',
      about: { lock: 'red', session: 1, request: 3, entry: 3 },
      proof: ['lockQueued 2', 'entryAppended 3'],
    });
  });

  test('reports a generation of a barrier that goes on after its timeout', () => {
    expect(
      new Script()
        .arrived()
        .wait(2 * second)
        .entry()
        .only(),
    ).toEqual({
      rule: 'barrier-not-ended',
      message:
        'n0 appended entry 3 while generation 1 of barrier b still ran, 1.002 s after its timeout of 1.000 s was over. As leader it had to propose the end of that generation first.',
      about: { barrier: 'b', generation: 1, entry: 3 },
      proof: ['barrierArrived 2', 'entryAppended 3'],
    });
  });

  test.each([
    [
      'a session that expired',
      new Script().opened(),
      { kind: 'sessionEnded', session: 1, reason: 'expired' },
    ],
    [
      'a wait that timed out',
      new Script().queued(second),
      { kind: 'lockWaitEnded', lock: 'red', session: 1, number: 3, reason: 'timeout' },
    ],
    [
      'a generation that broke',
      new Script().arrived(),
      { kind: 'barrierBroken', barrier: 'b', creation: 1, generation: 1, reason: 'timeout' },
    ],
    [
      'a generation that lost its only arrival',
      new Script().arrived(),
      { kind: 'barrierLeft', barrier: 'b', creation: 1, participant: 'p' },
    ],
  ])('accepts %s', (_, run, end) => {
    run.wait(second).entry([end]);
    // Session 1 still runs where it is not what ended.
    expect(run.wait(8 * second).entry().findings).toEqual([]);
  });

  test('gives a session its time again after an outage, but no more', () => {
    const run = new Script().opened().wait(20 * second);
    run.elect(0, 1, 1, 1, [0, 1]).commit(0, 2, 1, true);
    expect(run.wait(9 * second).entry().findings).toEqual([]);
    run.wait(2 * second).entry();
    expect(run.only().rule).toBe('session-not-ended');
  });

  test('gives a leader that has restarted from a snapshot the whole time again', () => {
    const run = new Script().opened().wait(9 * second);
    run.restart(0, { term: 1, votedFor: 0, base: 1, baseTerm: 1, terms: [] });
    run.see(0, { kind: 'snapshotRestored', index: 1, term: 1, digest: 7, from: 'disk', file: '' });
    run.elect(0, 1, 1, 1, [0, 1]).commit(0, 2, 1, true);
    expect(run.wait(9 * second).entry().findings).toEqual([]);
    expect(
      run
        .wait(2 * second)
        .entry()
        .only().rule,
    ).toBe('session-not-ended');
  });
});

test.each([10_000, 300_000])('a leader has one heartbeat of %i us to end a session', (heartbeatUs) => {
  const withDriftUs = 10_202_000;
  const after = (beats: number) =>
    new Script(heartbeatUs)
      .opened()
      .wait(withDriftUs + beats * heartbeatUs)
      .entry();
  expect(after(0.7).findings).toEqual([]);
  expect(after(1.3).only().rule).toBe('session-not-ended');
});
