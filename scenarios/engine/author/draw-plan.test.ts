import { describe, expect, test } from 'vitest';
import { raftSafety } from '../../../properties/index.ts';
import type { Fault } from '../../../sim/faults/faults.ts';
import { partitions } from '../../../sim/faults/nemesis/partitions.ts';
import { scenario } from './define.ts';
import type { ScenarioSpec } from './scenario.ts';
import { replica } from '../../replica/replica-system.ts';
import { mix } from './workload.ts';
import { processAlive } from '../../../properties/process-alive.ts';

const base: ScenarioSpec = {
  name: 'test/base',
  nodes: [3, 5],
  clients: [1, 4],
  durationMs: 5_000,
  process: replica(),
  workload: mix({ put: 1, get: 1 }),
  properties: [],
};

describe('a plan', () => {
  test('depends only on the seed, and is JSON', () => {
    const { plan } = scenario(base);
    expect(plan(3)).toEqual(plan(3));
    expect(plan(3)).not.toEqual(plan(4));
    expect(JSON.parse(JSON.stringify(plan(3)))).toEqual(plan(3));
  });

  test('draws the same for one part when another part changes', () => {
    const calm = scenario(base).plan(5);
    const stormy = scenario({ ...base, faults: [partitions()] }).plan(5);
    expect(stormy.world.episodes.length).toBeGreaterThan(0);
    expect({ ...stormy.world, episodes: [] }).toEqual({ ...calm.world, episodes: [] });
    expect(stormy.clients).toEqual(calm.clients);
    expect(stormy.configuration).toEqual(calm.configuration);
  });

  test('covers small and large clusters, single-entry batches, open and closed loops, and both wires', () => {
    const plans = Array.from({ length: 100 }, (_, i) => scenario(base).plan(i + 1));
    const seen = (of: (plan: (typeof plans)[number]) => unknown): Set<unknown> => new Set(plans.map(of));
    expect(seen((plan) => plan.world.servers)).toEqual(new Set([3, 4, 5]));
    expect(seen((plan) => plan.world.wire)).toEqual(new Set(['structured', 'bytes']));
    expect(seen((plan) => (plan.configuration as { batchEntries: number }).batchEntries).has(1)).toBe(true);
    expect(new Set(plans.flatMap((plan) => plan.clients.map((client) => client.mode)))).toEqual(
      new Set(['open', 'closed']),
    );
  });

  test('heals a majority first, while the other servers are cut off', () => {
    const { world } = scenario({ ...base, healMs: { quorum: 1_000, all: 1_000 } }).plan(9);
    const healedServers = world.phases.quorum.filter((host) => host < world.servers);
    expect(healedServers).toHaveLength((world.servers >>> 1) + 1);
    const cutOff = world.episodes.find((episode) => episode.fault === 'rest-cut-off');
    const rest = Array.from({ length: world.servers + world.clients }, (_, host) => host).filter(
      (host) => !world.phases.quorum.includes(host),
    );
    expect(cutOff?.target).toEqual({ hosts: rest });
  });

  test('keeps every clock within the drift bound when its rate changes', () => {
    const { world } = scenario({ ...base, rhoPpm: 500 }).plan(2);
    expect(world.clocks.every((clock) => Math.abs(clock.driftPpm) <= 500)).toBe(true);
  });
});

describe('an invalid scenario is refused, with the correction', () => {
  test.each([
    [{ name: 'no spaces' }, /letters, digits, "-" and "\/"; got "no spaces"/],
    [{ nodes: 0 }, /nodes takes a whole number from 1 to 51/],
    [{ nodes: [5, 3] as const }, /got \[5, 3\]/],
    [{ durationMs: -1 }, /durationMs takes a whole number of milliseconds/],
    [{ coverageGoals: ['leader-electd'] }, /there is no coverage goal "leader-electd"/],
    [
      { properties: [{ ...processAlive, hears: ['requests'] }] },
      /process-alive checks the requests of programs/,
    ],
    [
      { process: () => ({ receive() {}, wake() {} }) },
      /has a workload, but its system "process" has no client/,
    ],
  ])('%o', (change, message) => {
    const make = (): unknown => scenario({ ...base, ...(change as Partial<ScenarioSpec>) });
    expect(make).toThrow(message);
    expect(make).toThrow(expect.objectContaining({ code: 'BAD_SCENARIO' }));
  });

  test.each([
    [{ fault: [] }, 'scenario "test/base" has no "fault".', 'Write faults.'],
    [{ workload: { drw: () => 0 } }, 'workload has no function draw; got { drw }.', /^Write workload: mix\(/],
    [{ healMs: { qorum: 1, all: 1 } }, 'healMs has no "qorum".', 'Write quorum.'],
    [{ healMs: 5_000 }, 'healMs takes an object; got 5000.', 'Write { … } with any of quorum, all.'],
    [{ network: { losPpm: 5 } }, 'network has no "losPpm".', 'Write lossPpm.'],
    [{ fsync: { minUs: 1, maxUs: 2 } }, 'fsync.tailPpm of scenario() is undefined', /^Write fsync: \{/],
    [{ faults: [partitions] }, 'faults holds a function.', /^Write faults: \[partitions\(\)\]/],
    [{ nodes: undefined }, 'nodes takes a whole number from 1 to 51', 'Write nodes: 3.'],
    [{ properties: [raftSafety] }, 'properties[0] is not a property; got an array.', /\.\.\.raftSafety/],
    [
      { coverageGoals: ['leader-electd'] },
      'no coverage goal "leader-electd"',
      /^Write 'leader-elected'.*See all with: npx stormglass list --all/,
    ],
  ])('a scenario file without type check: %o', (change, message, next) => {
    const make = (): unknown => scenario({ ...base, ...(change as unknown as Partial<ScenarioSpec>) });
    expect(make).toThrow(message);
    const said = typeof next === 'string' ? next : (expect.stringMatching(next) as unknown);
    expect(make).toThrow(expect.objectContaining({ code: 'BAD_SCENARIO', next: said }));
  });

  test.each([
    [
      () => replica({ snapshotEveryEntries: 5 } as object),
      'replica() has no "snapshotEveryEntries".',
      'snapshotEvery',
    ],
    [() => mix({ puts: 1, get: 1 } as object), 'mix() has no "puts".', 'put'],
    [() => mix({ get: 1 }, { key: 1 } as object), 'options of mix() has no "key".', 'keys'],
  ])('an unknown option: %s', (make, message, next) => {
    expect(make).toThrow(message);
    expect(make).toThrow(expect.objectContaining({ code: 'BAD_SCENARIO', next: `Write ${next}.` }));
  });

  test('a custom fault that draws an episode with a negative length', () => {
    const late: Fault = {
      id: 'late',
      draw: () => [{ when: { atUs: 1_000 }, durationUs: -5, target: { hosts: [0] }, args: {} }],
      start() {},
      stop() {},
    };
    expect(() => scenario({ ...base, faults: [late] }).plan(1)).toThrow(
      'fault "late" drew an episode whose durationUs is -5.',
    );
  });

  test('a fault that uses a selector that the system does not have', () => {
    const aimless = scenario({
      name: 'test/aimless',
      nodes: 3,
      durationMs: 5_000,
      process: () => ({ receive() {}, wake() {} }),
      faults: [partitions({ kinds: { isolatedLeader: 1 } })],
      properties: [],
    });
    expect(() => aimless.plan(1)).toThrow('aims at "leader", but the system "process" has no selectors');
  });
});
