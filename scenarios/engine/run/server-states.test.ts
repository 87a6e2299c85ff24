/** Invariants over the states of a user's protocol, and servers that say that they are not ready. */
import assert from 'node:assert';
import { describe, expect, test } from 'vitest';
import type { Ports, Process } from '../../../core/ports.ts';
import { invariant, type InvariantCheck } from '../../../properties/invariant.ts';
import { progress } from '../../../properties/liveness/progress.ts';
import { crashes } from '../../../sim/faults/nemesis/crashes.ts';
import { replica } from '../../replica/replica-system.ts';
import { scenario } from '../author/define.ts';
import { exactly } from '../author/exactly.ts';
import type { ScenarioSpec, System } from '../author/scenario.ts';
import { withConnections } from '../author/with-connections.ts';
import { runSeed } from './run-seed.ts';

describe('an invariant', () => {
  type State = { count: number };
  /** Counts to 30, ten times a second. */
  const counter = ({ clock, timers }: Ports): Process => {
    let count = 0;
    const start = () => timers.set(0, clock.monotonicUs() + 100_000);
    return { start, wake: () => (count += 1) < 30 && start(), receive() {}, describe: () => ({ count }) };
  };
  const runWith = (check: InvariantCheck<State>, more: Partial<ScenarioSpec> = {}, options = {}) => {
    const properties = [invariant('own', check, options)];
    return runSeed(
      scenario({ name: 'count', nodes: 3, durationMs: 1_000, process: counter, properties, ...more }),
      1,
    );
  };

  test.each<[InvariantCheck<State>, string]>([
    [(states) => states.every((one) => one!.count < 5), 'The states of the servers break the invariant own.'],
    [(states, fail) => states.forEach((one) => one!.count === 5 && fail('Five.')), 'Five.'],
    [(states) => states.forEach((one) => assert(one!.count < 5, 'Too many.')), 'Too many.'],
  ])('ends the run at the step that breaks it (%#)', (check, message) => {
    const { findings, events } = runWith(check);
    expect(findings).toMatchObject([{ property: 'own', message, seq: events }]);
    expect(Math.round(findings[0]!.at / 100_000)).toBe(5);
  });

  test('changes no hash, and sees null for a server that is down', () => {
    const faults = [crashes({ everyMs: 300, downMs: 200 })];
    let downs = 0;
    const { hash, findings } = runWith(
      (states) => void (downs += states.filter((one) => one === null).length),
      { faults },
    );
    expect([hash, findings, downs > 0]).toEqual([
      runWith(() => true, { faults, properties: [] }).hash,
      [],
      true,
    ]);
  });

  test('that must hold once the system has settled gets the time of progressBoundMs', () => {
    const isDone: InvariantCheck<State> = (states) => states.every((one) => one?.count === 30);
    expect(runWith(isDone, {}, { when: 'settled' }).findings).toEqual([]);
    expect(runWith(isDone, { progressBoundMs: 1_000 }, { when: 'settled' }).findings).toMatchObject([
      { property: 'own', message: expect.stringContaining('the clients had stopped 1.000 s before') },
    ]);
  });

  test.each<[() => unknown, string]>([
    [() => runWith((() => 'bad') as never), 'its check returned "bad"'],
    [() => runWith((async () => true) as never), 'its check returned a promise'],
    [
      () =>
        runWith((states) => states.every((one) => one!.count >= 0), { faults: [crashes({ everyMs: 300 })] }),
      'down is null: n',
    ],
    [() => runWith(() => true, { process: () => ({ receive() {}, wake() {} }) }), 'n0 has no describe()'],
    [
      () =>
        runWith(() => true, {
          process: (ports) => ({ ...counter(ports), describe: () => assert.fail('oops') }),
        }),
      'describe() of n0 threw',
    ],
    [() => runWith(() => true, { process: replica() }), 'is no protocol of your own'],
    [() => runWith(() => true, {}, { when: 'later' }), 'when is "later"'],
  ])('with a mistake is an error, and no violation (%#)', (run, message) => {
    expect(run).toThrow(message);
  });
});

describe('a server that is not ready', () => {
  /**
   * After a restart, a server recovers once it has heard from `needs` others. Clients need two ready ones.
   */
  const recovering = (needs: number, tells = true): System => ({
    name: 'echo',
    process({ node, boot, servers, clock, timers, transport }) {
      const heard = new Set<number>();
      const isReady = () => boot === 1 || heard.size >= needs;
      const wake = () => {
        if (isReady()) for (const to of servers) if (to !== node) transport.send(to, 'here');
        timers.set(0, clock.monotonicUs() + 500_000);
      };
      return {
        start: wake,
        wake,
        receive: (from, message) =>
          void (message === 'here' ? heard.add(from) : isReady() && transport.send(from, message)),
        describe: () => ({ isReady: isReady() }),
        ...(tells && { whyNotReady: () => (isReady() ? null : 'recovering') }),
      };
    },
    client({ clock, servers, timers, transport }, _configuration, done) {
      const answers = new Set<number>();
      let asking = 0;
      const wake = () => {
        for (const to of servers) transport.send(to, asking);
        timers.set(0, clock.monotonicUs() + 200_000);
      };
      return {
        invoke: (id) => ((asking = id), answers.clear(), wake()),
        wake,
        receive(from, id) {
          if (id !== asking || answers.add(from).size < 2) return;
          asking = 0;
          timers.cancel(0);
          done(id as number, 'ok', null);
        },
      };
    },
  });
  const echo = (process: System, more: Partial<ScenarioSpec> = {}) =>
    scenario({
      name: 'echo',
      nodes: 3,
      clients: 1,
      durationMs: 3_000,
      process,
      workload: {
        draw: () => ({ mode: 'closed', operations: Array(60).fill({ waitUs: 500_000, op: 'ping' }) }),
      },
      faults: [crashes({ everyMs: [100, 300], downMs: 50, downMax: 'minority' })],
      properties: [progress],
      ...more,
    });
  const seeds = Array.from({ length: 12 }, (_, i) => i + 1);
  const rulesOf = (...[process, more]: Parameters<typeof echo>) =>
    new Set(seeds.flatMap((seed) => runSeed(echo(process, more), seed).findings.map(({ rule }) => rule)));

  test.each([3, 5])('counts as down for crashes(), so a majority of %i stays ready', (nodes) => {
    let mostAway = 0;
    const counts = invariant<{ isReady: boolean }>('counts', (states) => {
      mostAway = Math.max(mostAway, states.filter((one) => one?.isReady !== true).length);
    });
    expect(rulesOf(recovering(2), { nodes, properties: [counts] })).toEqual(new Set());
    expect(mostAway).toBe((nodes - 1) / 2);
    rulesOf(recovering(2, false), { nodes, properties: [counts] });
    expect(mostAway).toBeGreaterThan((nodes - 1) / 2);
  });

  test('is no part of a healed quorum', () => {
    const late = {
      faults: [{ atMs: 2_900, fault: 'crash', hosts: ['n0'], forMs: 99 }],
      quorum: ['n0', 'n1', 'c0'],
    };
    const operations = [{ atMs: 3_100, client: 'c0', op: 'ping' }];
    const run = { servers: 3, untilMs: 3_000, healMs: { quorum: 11_000, all: 11_000 }, operations, ...late };
    expect(runSeed(exactly(echo(recovering(2)), run), 1).findings).toEqual([]);
    expect(runSeed(exactly(echo(recovering(2, false)), run), 1).findings).toMatchObject([
      { rule: 'no-answer' },
    ]);
  });

  test('violates progress if it stays so, although the clients are served', () => {
    expect(rulesOf(recovering(2))).toEqual(new Set());
    expect(runSeed(echo(recovering(3)), 1).findings).toMatchObject([
      {
        rule: 'not-ready',
        message: expect.stringMatching(/n\d has not become ready \(recovering\) after 10\./),
      },
    ]);
  });

  test('is not checked if the run ends too soon, or if its process does not tell', () => {
    const once = { healMs: { quorum: 0, all: 2_000 }, faults: [crashes({ everyMs: 2_000, downMs: 50 })] };
    expect(runSeed(echo(recovering(3), once), 1).counters).toHaveProperty('unchecked-servers');
    expect(runSeed(echo(recovering(3, false), once), 1).counters).toHaveProperty('only-clients');
  });

  test('has not recovered if it is ready only for an instant now and then', () => {
    const process = ({ clock, timers }: Ports): Process => {
      let isReady = false;
      const start = () => timers.set(0, clock.monotonicUs() + (isReady ? 1_000 : 5_000_000));
      return {
        start,
        wake: () => ((isReady = !isReady), start()),
        receive() {},
        whyNotReady: () => (isReady ? null : 'again'),
      };
    };
    const flapping = scenario({ name: 'flaps', nodes: 1, durationMs: 10, process, properties: [progress] });
    expect(runSeed(flapping, 1).findings).toMatchObject([{ rule: 'not-ready' }]);
  });

  test('may have connections', () => {
    const process = withConnections(() => ({ whyNotReady: () => 'loading' }));
    const stuck = scenario({ name: 'stuck', nodes: 1, durationMs: 10, process, properties: [progress] });
    expect(runSeed(stuck, 1).findings).toMatchObject([{ rule: 'not-ready' }]);
  });
});
