import { describe, expect, test } from 'vitest';
import { agentProperties } from '../built-in.ts';
import { ObservedRun } from '../observed-run.test-support.ts';

const client = 3;

class Run extends ObservedRun {
  constructor() {
    super(agentProperties);
  }

  applied(index: number) {
    const rest = {
      term: 1,
      entry: 'command',
      digest: 0,
      reply: 0,
      session: 0,
      number: 0,
      repeated: false,
    } as const;
    return this.see(0, { kind: 'applied', index, ...rest });
  }

  key(index: number, key: string, value: number | null, session = 0) {
    return this.see(0, { kind: 'keyChanged', index, key, value, session });
  }

  put(index: number, key: string, value: number, session = 0) {
    return this.key(index, key, value, session).applied(index);
  }

  grant(index: number, name: string) {
    const rest = { session: 1, number: 1, ttlUs: 1, queuedAt: 0 };
    return this.see(0, {
      kind: 'lockGranted',
      index,
      lock: 'e',
      holder: `h1 ${name}`,
      token: index,
      ...rest,
    });
  }

  free(index: number, token: number) {
    return this.see(0, {
      kind: 'lockFreed',
      index,
      lock: 'e',
      session: 1,
      token,
      version: 1,
      reason: 'released',
    });
  }

  ask(op: object) {
    return this.see(client, { kind: 'invoked', process: 0, id: 1, op });
  }

  answer(value: unknown, place = 0, session = 0) {
    return this.see(client, {
      kind: 'completed',
      process: 0,
      id: 1,
      outcome: 'ok',
      value,
      place,
      session,
      number: 0,
    });
  }

  says(kind: string, fields: object) {
    return this.see(client, { kind, id: 1, ...fields });
  }

  healedLongAgo() {
    this.see(0, { kind: 'healed', phase: 'quorum', hosts: [0, 1, client] });
    this.at += 11_000_000;
    return this;
  }
}

describe('watch-gapless', () => {
  const watching = () =>
    new Run()
      .ask({ f: 'watch', subject: { prefix: 'a' } })
      .says('watchStarted', { after: 0 })
      .put(1, 'a1', 10)
      .put(2, 'b', 20)
      .put(3, 'a2', 30);
  const first = { change: { type: 'put', index: 1, key: 'a1', value: 10 } };
  const second = { change: { type: 'put', index: 3, key: 'a2', value: 30 } };

  test('holds if each change of the subject comes once', () => {
    const run = watching().says('watchHeard', first).says('watchHeard', second).healedLongAgo().answer({});
    expect(run.findings).toEqual([]);
  });

  test('finds a gap, a repetition and a wrong value', () => {
    expect(watching().says('watchHeard', second).only()).toMatchObject({ rule: 'gap', about: { entry: 1 } });
    expect(watching().says('watchHeard', first).says('watchHeard', first).only().rule).toBe(
      'not-the-next-change',
    );
    const wrong = { change: { ...first.change, value: 11 } };
    expect(watching().says('watchHeard', wrong).only().rule).toBe('not-the-next-change');
  });

  test('finds a watch that stays silent after the healing, unless it ends with an error', () => {
    expect(watching().answer({}).findings).toEqual([]);
    expect(watching().healedLongAgo().answer({ error: 'WATCH_BEHIND' }).findings).toEqual([]);
    expect(watching().healedLongAgo().answer({}).only().rule).toBe('stalled');
  });

  test('gives each change of a backlog its own time', () => {
    const behind = () => watching().healedLongAgo().says('watchHeard', first);
    expect(behind().answer({}).findings).toEqual([]);
    expect(behind().wait(11_000_000).answer({}).only().rule).toBe('stalled');
  });

  test('finds a silent watch that is still open, and one that never begins', () => {
    expect(watching().healedLongAgo().end().only().rule).toBe('stalled');
    expect(watching().healedLongAgo().commit(0, 3, 1).only().rule).toBe('stalled');
    const asked = () => new Run().ask({ f: 'watch', subject: { key: 'a' } });
    expect(asked().healedLongAgo().end().only().rule).toBe('not-started');
    expect(asked().says('watchStarted', { after: 0 }).healedLongAgo().end().findings).toEqual([]);
  });

  test('gives a watch that has fallen behind the time to try a server that is away', () => {
    const refused = () => watching().see(0, { kind: 'refused', code: 'WATCH_BEHIND', client, attempt: 1 });
    expect(refused().healedLongAgo().end().findings).toEqual([]);
    expect(refused().healedLongAgo().wait(5_000_000).end().only().rule).toBe('stalled');
  });

  test('expects nothing of a watch whose client is cut off', () => {
    const run = watching().see(0, { kind: 'healed', phase: 'quorum', hosts: [0, 1] });
    expect(run.wait(60_000_000).end().findings).toEqual([]);
  });

  test('finds a watch of the present that begins in the past', () => {
    const run = new Run().put(1, 'a', 1).ask({ f: 'watch', subject: { key: 'a' } });
    expect(run.says('watchStarted', { after: 0 }).only().rule).toBe('stale-start');
  });
});

describe('listing-exact', () => {
  const listing = () =>
    new Run().put(1, 'a2', 1).put(2, 'a1', 2).ask({ f: 'list', prefix: 'a' }).put(3, 'a3', 3);
  const [a1, a2] = [
    { key: 'a1', value: 2, version: 2 },
    { key: 'a2', value: 1, version: 1 },
  ];

  test('holds for the keys at its index', () => {
    expect(listing().answer({ entries: [a1, a2], more: false }, 2).findings).toEqual([]);
  });

  test('tells a number from its digits', () => {
    const finding = listing()
      .answer({ entries: [{ ...a1, value: '2' }, a2], more: false }, 2)
      .only();
    expect(JSON.stringify(finding)).toContain('a1 = \\"2\\" @2');
  });

  test('finds a missing key, a wrong order and an old state', () => {
    expect(
      listing()
        .answer({ entries: [a1, a2], more: false }, 3)
        .only().about,
    ).toMatchObject({ key: 'a3' });
    expect(
      listing()
        .answer({ entries: [a2, a1], more: false }, 2)
        .only().rule,
    ).toBe('wrong-keys');
    expect(
      listing()
        .answer({ entries: [a2], more: false }, 1)
        .only().rule,
    ).toBe('stale');
  });
});

describe('ephemeral-keys', () => {
  const ending = () =>
    new Run()
      .put(1, 'mine', 1, 7)
      .put(2, 'taken', 2, 7)
      .put(3, 'taken', 3)
      .see(0, { kind: 'sessionEnded', index: 4, session: 7, reason: 'expired' });

  test('holds if the keys of the session go, and no others', () => {
    expect(ending().key(4, 'mine', null).applied(4).findings).toEqual([]);
  });

  test('finds a key that stays, and one that goes with another session', () => {
    expect(ending().applied(4).only()).toMatchObject({ rule: 'outlived-session', about: { key: 'mine' } });
    expect(ending().key(4, 'taken', null).only().rule).toBe('removed-with-another');
  });

  test('finds an ephemeral write that made a permanent key', () => {
    const run = new Run().ask({ f: 'putEphemeral' }).put(1, 'k', 1).answer({ version: 1 }, 1, 7);
    expect(run.only().rule).toBe('not-attached');
  });
});

describe('leader-known', () => {
  const observing = () =>
    new Run()
      .grant(1, 'ann')
      .applied(1)
      .ask({ f: 'observe', lock: 'e' })
      .says('leaderHeard', { name: 'ann', token: 1 })
      .free(2, 1)
      .grant(2, 'bob')
      .free(3, 2)
      .grant(3, 'cat');
  const [bob, cat] = [
    { name: 'bob', token: 2 },
    { name: 'cat', token: 3 },
  ];

  test('holds if the observer hears each leader, or reads the present one', () => {
    expect(observing().says('leaderHeard', bob).says('leaderHeard', cat).findings).toEqual([]);
    expect(observing().says('observerRead', {}).says('leaderHeard', cat).findings).toEqual([]);
  });

  test('finds a leader that was missed, one that never led, and silence', () => {
    expect(observing().says('leaderHeard', cat).only().rule).toBe('leader-missed');
    expect(observing().says('leaderHeard', { name: 'cat', token: 2 }).only().rule).toBe('wrong-leader');
    expect(observing().healedLongAgo().answer({}).only().rule).toBe('stalled');
  });

  test('finds an observer that hears nothing at all, or not that the last leader is gone', () => {
    const asked = () => new Run().grant(1, 'ann').applied(1).ask({ f: 'observe', lock: 'e' });
    const heardAnn = () => asked().says('leaderHeard', { name: 'ann', token: 1 });
    expect(asked().healedLongAgo().end().only().rule).toBe('stalled');
    expect(heardAnn().free(2, 1).healedLongAgo().end().only().rule).toBe('stalled');
    expect(observing().says('observerRead', {}).healedLongAgo().end().only().rule).toBe('stalled');
    expect(heardAnn().healedLongAgo().end().findings).toEqual([]);
    const nobody = { name: '', token: 0 };
    const skipped = asked().free(2, 1).grant(3, 'bob').free(4, 3).says('leaderHeard', nobody);
    expect(skipped.healedLongAgo().end().findings).toEqual([]);
  });

  test('finds an answer that names a leader of the past', () => {
    const asked = () => new Run().grant(1, 'ann').free(2, 1).applied(2).ask({ f: 'inspect', lock: 'e' });
    expect(asked().answer({ holder: null, token: 0 }).findings).toEqual([]);
    expect(asked().answer({ holder: 'h1 ann', token: 1 }).only().rule).toBe('wrong-leader');
  });
});

test('a watch is refused only before the history, which a snapshot may shorten', () => {
  const written = () => new Run().put(1, 'a', 1).put(2, 'a', 2).put(3, 'a', 3);
  const refused = (run: Run, after: number) =>
    run
      .ask({ f: 'watch', subject: { key: 'a' }, after })
      .says('watchAimed', { after, history: 2 })
      .answer({ error: 'WATCH_BEHIND' });
  expect(refused(written(), 0).findings).toEqual([]);
  expect(refused(written(), 1).only().rule).toBe('refused-within-history');
  expect(refused(written().see(1, { kind: 'snapshotRestored', index: 2 }), 1).findings).toEqual([]);
});
