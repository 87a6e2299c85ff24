import { describe, expect, test } from 'vitest';
import type { Envelope } from '../../../core/observe.ts';
import { CHECKED_SECTION } from '../../data/checked.ts';
import { Watchers } from '../../watchers.ts';
import type { Property, WatchContext } from '../../property.ts';
import { linearizable } from './linearizable.ts';

const at = (us: number): Envelope => ({ at: us, node: 3, group: 0, boot: 1, seq: us });

/** A run of four hosts with these properties. */
function watching(properties: readonly Property[], maxStates: number): Watchers {
  return new Watchers(properties, {
    servers: [0, 1, 2],
    hosts: 4,
    progressBoundUs: 0,
    rhoPpm: 10_000,
    maxStates,
    searchAnyway: false,
  });
}

/**
 * Observes a history of [op, answer, place, from, to], with one process for each. An operation without an
 * answer failed.
 */
function check(
  steps: readonly (readonly [op: unknown, answer: unknown, place: number, from: number, to: number])[],
  maxStates = 1_000,
  properties: readonly Property[] = [linearizable('register')],
) {
  const watchers = watching(properties, maxStates);
  const events = steps.flatMap(([op, value, place, from, to], id) => [
    { us: from, tell: () => watchers.observe({ kind: 'invoked', process: id, id, op }, at(from)) },
    {
      us: to,
      tell: () =>
        watchers.observe(
          {
            kind: 'completed',
            process: id,
            id,
            value,
            place,
            session: 1,
            number: id,
            outcome: value === undefined ? 'fail' : 'ok',
          },
          at(to),
        ),
    },
  ]);
  for (const { tell } of events.sort((a, b) => a.us - b.us)) tell();
  watchers.end(at(9_000_000));
  const reported = watchers.findings.map(({ rule, about, message, evidence, details, wrongAnswer }) => ({
    rule,
    about,
    message,
    evidence,
    details,
    wrongAnswer,
  }));
  const { checkedOperations: checked, shownOperations: shown } = watchers;
  return { told: reported, open: watchers.undecided.map(({ message }) => message), checked, shown };
}

const put = { f: 'put', key: 'k7', value: 41 };
const get = { f: 'get', key: 'k7' };

describe('linearizable-register', () => {
  test('has the id that reports use, and needs only the recorded operations', () => {
    expect(linearizable('register')).toMatchObject({
      id: 'linearizable-register',
      needs: 'nothing',
      assumes: ['damage<=f'],
    });
  });

  test('holds for a read after its write, whatever the other clients did', () => {
    const { told, open } = check([
      [put, { version: 5 }, 5, 1_000_000, 2_000_000],
      [{ f: 'ping' }, 'pong', 0, 2_000_000, 2_500_000],
      [get, { value: 41, version: 5 }, 6, 3_000_000, 4_000_000],
    ]);
    expect([told, open]).toEqual([[], []]);
  });

  test('reports an acknowledged write that a later read misses, with times and evidence in order', () => {
    const { told } = check([
      [put, { version: 5 }, 5, 1_000_000, 2_000_000],
      [get, { value: null, version: 0 }, 4, 3_000_000, 4_182_000],
    ]);
    expect(told).toEqual([
      {
        rule: 'no-order',
        about: { key: 'k7', operation: 1 },
        message:
          'c0’s “get k7” returned null, though it began 1.00 s after c0’s “put k7 = 41” had returned ok.',
        evidence: [
          { at: 2_000_000, node: 3, text: 'put k7 = 41 → version 5', operation: 0 },
          { at: 4_182_000, node: 3, text: 'get k7 → absent', operation: 1 },
        ],
        details: [
          '• 1.000–2.000 s  process 0 (c0)  put k7 = 41 → version 5',
          '✗ 3.000–4.182 s  process 1 (c0)  get k7 → absent',
        ],
        wrongAnswer: { operation: 1, expected: '41 (version 5)', observed: 'absent', contradicted: 0 },
      },
    ]);
  });

  test('is undecided when a search runs out of budget', () => {
    const { told, open } = check(
      [
        [put, { version: 5 }, 0, 1_000_000, 2_000_000],
        [put, { version: 6 }, 0, 1_500_000, 2_500_000],
      ],
      1,
    );
    expect(told).toEqual([]);
    expect(open).toEqual([
      'The linearizability of the history of k7 (2 operations) was not decided within 1 state.',
    ]);
  });

  test('reports how many operations it checked, without those that the model does not know', () => {
    const read = [{ f: 'read' }, 3, 0, 1_000_000, 2_000_000] as const;
    expect(check([read])).toEqual({ told: [], open: [], checked: 0, shown: 1 });
    const both = check([read], 1_000, [linearizable('lock'), linearizable('cas-register')]);
    expect(both).toMatchObject({ checked: 1, shown: 2 });
    // The model knows the failed operation, but models of locks leave it out when they prepare a history.
    const acquire = { f: 'acquire', lock: 'l', holder: 'h', waitUs: 0 };
    const failed = [acquire, undefined, 0, 1_000_000, 2_000_000] as const;
    expect(check([failed], 1_000, [linearizable('lock')])).toMatchObject({ checked: 1, shown: 1 });
  });

  test('counts no operation as checked if no response could have been wrong', () => {
    const counted = (op: object, value: unknown): unknown => {
      const watchers = watching([linearizable('cas-register')], 1_000);
      const end = { process: 0, id: 0, value, place: 0, session: 1, number: 0, outcome: 'ok' } as const;
      watchers.observe({ kind: 'invoked', process: 0, id: 0, op }, at(1));
      watchers.observe({ kind: 'completed', ...end }, at(2));
      watchers.end(at(3));
      return Object.values(watchers.counters.taken()![CHECKED_SECTION]!);
    };
    expect([counted({ f: 'write', value: 1 }, null), counted({ f: 'read' }, null)]).toEqual([[0], [1]]);
  });

  test('refuses a model without a step', () => {
    expect(() => linearizable({ name: 'mine', init: () => 0 } as never)).toThrow('it has no function step');
  });

  test.each([undefined, null, 7])('refuses %s as a model', (none) => {
    expect(() => linearizable(none as never)).toThrow(
      `the model ${none} cannot check this history: it is not a model.`,
    );
  });

  test('lists the known models if the name is unknown', () => {
    expect(() => linearizable('regsiter' as 'register')).toThrow(
      'there is no model "regsiter". Nearest: register. Built in: register, siblings, lock, barrier,',
    );
  });
});

test('properties of one run share one recorded history', () => {
  const shared = new Map<string, unknown>();
  const context = {
    shared: <T>(key: string, make: () => T): T => {
      if (!shared.has(key)) shared.set(key, make());
      return shared.get(key) as T;
    },
    startCount: () => ({ count: 0 }),
  } as unknown as WatchContext;
  const watches = [linearizable('register'), linearizable('lock'), linearizable('barrier')].map((one) =>
    one.watch(context),
  );
  expect(watches.map((watch) => Object.keys(watch.on))).toEqual([[], [], []]);
  expect([...shared.values()]).toEqual([expect.objectContaining({ on: expect.any(Object) as unknown })]);
});

describe('linearizable-lock', () => {
  test('splits an acquire that waited into two operations, and checks the order of the queue by the answers', () => {
    const acquire = { f: 'acquire', lock: 'L', holder: 'h', waitUs: 60_000_000 };
    const watched = (first: number, second: number): readonly string[] => {
      const watchers = watching([linearizable('lock')], 10_000);
      let us = 0;
      const invoked = (id: number, op: object): void =>
        watchers.observe({ kind: 'invoked', process: id, id, op }, at((us += 1_000)));
      const queued = (id: number, place: number): void =>
        watchers.observe({ kind: 'queued', process: id, id, place }, at((us += 1_000)));
      const completed = (id: number, value: object, place: number, session = 10 + id): void => {
        const ended = { kind: 'completed', process: id, id, outcome: 'ok', value, place } as const;
        watchers.observe({ ...ended, session, number: 1 }, at((us += 1_000)));
      };
      const granted = (token: number) => ({ token, ttlUs: 10_000_000, count: 1 });
      invoked(0, acquire);
      completed(0, granted(3), 3);
      for (const id of [1, 2]) {
        invoked(id, acquire);
        queued(id, 3 + id);
      }
      // The entry that frees the lock also grants it.
      invoked(3, { f: 'close' });
      completed(3, {}, 6, 10);
      completed(first, granted(6), 6);
      invoked(4, { f: 'close' });
      completed(4, {}, 7, 10 + first);
      completed(second, granted(7), 7);
      watchers.end(at(us));
      return watchers.findings.map(({ message }) => message);
    };
    expect(watched(1, 2)).toEqual([]);
    expect(watched(2, 1)).toEqual([expect.stringContaining('c0’s “acquire L” returned “token 6')]);
  });
});

describe('linearizable-barrier', () => {
  test('uses the order of the log: entries at which arrivals counted, and ends of sessions', () => {
    // Too little for a search.
    const watchers = watching([linearizable('barrier')], 1);
    const second = 1_000_000;
    const of = { barrier: 'b', creation: 3 };
    const asked = (
      id: number,
      session: number,
      op: object,
      from: number,
      to: number,
      value: object,
      place: number,
    ) => {
      watchers.observe({ kind: 'invoked', process: id, id, op }, at(from * second));
      return (): void => {
        const ended = { kind: 'completed', process: id, id, outcome: 'ok', value, place } as const;
        watchers.observe({ ...ended, session, number: id }, at(to * second));
      };
    };
    const joined = { registered: true, generation: 1 };
    asked(1, 1, { f: 'createBarrier', barrier: 'b' }, 1, 2, { creation: 3, generation: 1 }, 3)();
    asked(2, 1, { f: 'register', ...of, participant: 'p1' }, 2, 3, joined, 4)();
    asked(3, 2, { f: 'register', ...of, participant: 'p2' }, 3, 4, joined, 5)();
    const arrival = { f: 'arrive', ...of, participant: 'p1', generation: 1 };
    // The arrival counts at 6, and the end of the other session trips the barrier at 9.
    const hear = asked(4, 1, arrival, 5, 40, { outcome: 'tripped', generation: 1 }, 9);
    const arrived = { kind: 'barrierArrived', index: 6, ...of, generation: 1, participant: 'p1' } as const;
    watchers.observe({ ...arrived, session: 1, number: 4 }, at(6 * second));
    watchers.observe({ kind: 'sessionEnded', index: 9, session: 2, reason: 'expired' }, at(39 * second));
    hear();
    watchers.end(at(41 * second));
    expect([watchers.findings, watchers.undecided]).toEqual([[], []]);
  });

  test('allows for clock drift when sessions expire', () => {
    expect(linearizable('barrier')).toMatchObject({ id: 'linearizable-barrier', needs: 'nothing' });
    expect(linearizable('barrier').assumes).toEqual(['damage<=f', 'drift<=rho']);
  });
});
