import { describe, expect, test } from 'vitest';
import type { RoundBegan } from '../../../core/observe.ts';
import type { Ports, Process } from '../../../core/ports.ts';
import { property } from '../../../properties/fold.ts';
import { invariant } from '../../../properties/invariant.ts';
import { progress } from '../../../properties/liveness/progress.ts';
import type { Fault } from '../../../sim/faults/faults.ts';
import { crashes } from '../../../sim/faults/nemesis/crashes.ts';
import { typeOfMessage } from '../../../sim/rounds/message-type.ts';
import { selected } from '../../../sim/faults/targets.ts';
import { replica } from '../../replica/replica-system.ts';
import { scenario } from '../author/define.ts';
import type { Scenario, ScenarioSpec } from '../author/scenario.ts';
import { runSeed } from '../run/run-seed.ts';
import { inRounds } from './in-rounds.ts';

/** Servers gossip on one ticking timer, and complain of a peer that has been silent for 0.8 s. */
const gossip =
  (recoversUs: number | null) =>
  ({ node, boot, servers, clock, timers, transport }: Ports): Process => {
    const startUs = clock.monotonicUs();
    const heardUs = servers.map(() => startUs);
    const isRecovering = () => boot > 1 && clock.monotonicUs() - startUs < recoversUs!;
    const wake = () => {
      const nowUs = clock.monotonicUs();
      const word = heardUs.some((us, peer) => peer !== node && nowUs - us > 800_000) ? 'complain' : 'hello';
      for (const to of servers) if (to !== node) transport.send(to, [word]);
      timers.set(0, nowUs + 100_000);
    };
    return {
      start: wake,
      wake,
      receive: (from) => void (heardUs[from] = clock.monotonicUs()),
      describe: () => ({ isRecovering: isRecovering() }),
      ...(recoversUs !== null && { whyNotReady: () => (isRecovering() ? 'recovering' : null) }),
    };
  };

const usual = (more: Partial<ScenarioSpec> = {}): Scenario =>
  scenario({
    name: 'gossip',
    nodes: [3, 7],
    durationMs: 6_000,
    process: gossip(null),
    properties: [],
    ...more,
  });
const seeds = Array.from({ length: 40 }, (_, i) => i + 1);

function roundsOf(one: Scenario): RoundBegan[] {
  const seen: RoundBegan[] = [];
  for (const seed of seeds)
    runSeed(one, seed, { onObservation: (o) => o.kind === 'roundBegan' && seen.push(o as RoundBegan) });
  return seen;
}
const restartsOf = (one: Scenario) =>
  [
    ...new Set(roundsOf(one).flatMap((o) => (o.restart === 'none' ? [] : `${o.restart} ${o.restarted}`))),
  ].sort();

test('the pace of rounds is the measured timeout of the protocol, or the given one', () => {
  const timeoutOf = (one: Scenario) => one.plan(1).world.episodes[0]!.args['timeoutUs'];
  expect(timeoutOf(inRounds(usual()))).toBeGreaterThan(700_000);
  expect(timeoutOf(inRounds(usual()))).toBeLessThan(1_000_000);
  expect(timeoutOf(inRounds(usual(), { timeoutMs: 50 }))).toBe(50_000);
});

test('most seeds have the fewest servers, some have five, and the given scenario keeps its plans', () => {
  const given = usual({ faults: [crashes()] });
  const before = given.plan(1);
  const deep = inRounds(given);
  const sizes = seeds.map((seed) => deep.plan(seed).world.servers);
  expect([deep.name, [...new Set(sizes)].sort()]).toEqual(['gossip-rounds', [3, 5]]);
  expect(sizes.filter((size) => size === 3).length).toBeGreaterThan(25);
  expect(given.plan(1)).toEqual(before);
});

test('rounds lose and hold the messages of new steps, and a seed repeats them', () => {
  const deep = inRounds(usual({ nodes: 3 }));
  const rounds = roundsOf(deep);
  expect(rounds.some(({ held }) => held.some(({ type }) => type === 'complain'))).toBe(true);
  expect(rounds.some(({ lost }) => lost.length > 0)).toBe(true);
  expect(runSeed(deep, 7).hash).toBe(runSeed(inRounds(usual({ nodes: 3 })), 7).hash);
});

describe('rounds restart servers', () => {
  const unplugsOne: Fault = {
    id: 'unplug',
    draw: () => [{ when: { atUs: 1 }, durationUs: 1, target: { hosts: [1] }, args: {} }],
    start: (control, [host]) => control.crash(host!, true),
    stop: (control, [host]) => control.restart(host!),
  };

  test.each<[string, NonNullable<ScenarioSpec['faults']>, string[]]>([
    ['never, if the scenario does not', [], []],
    ['without a power cut, if it has none', [crashes({ power: 0 })], ['crash 0', 'crash 1', 'crash 2']],
    ['as a fault of the user does', [unplugsOne], ['power-cut 1']],
  ])('%s', (_, faults, restarts) => {
    expect(restartsOf(inRounds(usual({ nodes: 3, faults })))).toEqual(restarts);
  });

  test.each([
    [[2], ['power-cut 2']],
    [[], []],
  ])('only if a selector of that fault names them: %j', (victims, restarts) => {
    const selectors = () => ({ observe() {}, resolve: () => victims });
    const aimed: Fault = {
      ...unplugsOne,
      draw: () => [{ when: { atUs: 1 }, durationUs: 1, target: selected('victim'), args: {} }],
    };
    const process = { name: 'gossip', process: gossip(null), selectors };
    const deep = inRounds(usual({ nodes: 3, process, faults: [aimed] }));
    expect([restartsOf(deep), deep.goals.map(({ name }) => name)]).toEqual([
      restarts,
      ['restarted-in-round'],
    ]);
  });

  test('also if their start takes longer than the rounds', () => {
    const slow = (ports: Ports) => gossip(2_500_000)({ ...ports, boot: 2 });
    expect(
      restartsOf(inRounds(usual({ nodes: 3, process: slow, faults: [crashes()] }), { timeoutMs: 100 })),
    ).toHaveLength(6);
  });

  test('only while a majority is ready', () => {
    const oneAway = invariant<{ isRecovering: boolean }>(
      'one-away',
      (states) => states.filter((state) => state?.isRecovering !== false).length <= 1,
    );
    const deep = inRounds(
      usual({ nodes: 3, process: gossip(2_000_000), faults: [crashes()], properties: [oneAway] }),
    );
    expect(restartsOf(deep)).toHaveLength(6);
    expect(seeds.flatMap((seed) => runSeed(deep, seed).findings)).toEqual([]);
  });
});

describe('a short run', () => {
  const verdictsOf = (recoversUs: number, properties: ScenarioSpec['properties']) => {
    const deep = inRounds(usual({ nodes: 3, process: gossip(recoversUs), faults: [crashes()], properties }));
    return new Set(seeds.flatMap((seed) => runSeed(deep, seed).findings.map(({ property }) => property)));
  };
  const recovered = invariant<{ isRecovering: boolean }>(
    'recovered',
    (states) => states.every((state) => state?.isRecovering === false),
    { when: 'settled' },
  );

  test.each([progress, recovered])('waits for $id as long as progress would, and then checks it', (one) => {
    expect(verdictsOf(9_000_000, [one])).toEqual(new Set());
    expect(verdictsOf(Infinity, [one])).toEqual(new Set([one.id]));
  });

  test('checks the end of a property that cannot wait, after the time of a usual run', () => {
    const isRecovered = property('is-recovered', {
      scope: 'node',
      start: () => false,
      on: { readinessTold: (_, { whyNot }) => whyNot === null },
      end: (isReady, fail) => void (isReady || fail('It has not recovered.')),
    });
    expect(verdictsOf(5_000_000, [isRecovered])).toEqual(new Set());
    expect(verdictsOf(Infinity, [isRecovered])).toEqual(new Set([isRecovered.id]));
  });

  test('stays short without such a property', () => {
    const { phases } = inRounds(usual({ properties: [progress, recovered] })).plan(1).world;
    expect(phases.settlesAfterUs).toBe(100_000);
  });
});

test.each<[() => unknown, string]>([
  [() => inRounds({ name: 'x' } as never), 'inRounds() takes a result of scenario(); got another object.'],
  [
    () => inRounds(usual({ nodes: 3, process: replica() })),
    'needs a protocol that is written against the ports',
  ],
  [() => inRounds(usual(), { timeoutMs: 0 }), 'timeoutMs'],
  [() => inRounds(usual(), { pace: 5 } as never), 'has no "pace"'],
])('bad input is refused (%#)', (make, message) => {
  expect(make).toThrow(message);
});

test.each<[unknown, string]>([
  [{ view: 3, type: 'prepare' }, 'prepare'],
  [{ view: 3, t: 'pull' }, 'pull'],
  [['ack', 7], 'ack'],
  [{ kind: 2, at: 9 }, '2'],
  [{ ballot: 1, slot: 2 }, 'ballot,slot'],
  [{ type: 'data', connection: 1, room: 9, data: [{ m: 'sync' }] }, 'sync'],
])('the type of %j is %s', (message, type) => {
  expect(typeOfMessage(message)).toBe(type);
});
