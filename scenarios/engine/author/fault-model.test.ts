/**
 * The limits of a user's own faults. `../../programs/shrink/allowed-runs.test.ts` has those of the built-in
 * ones.
 */
import { expect, test } from 'vitest';
import type { EpisodeDraft, Fault } from '../../../sim/faults/faults.ts';
import { crash, crashes } from '../../../sim/faults/nemesis/crashes.ts';
import { raftFaults } from '../../../sim/faults/nemesis/raft-faults.ts';
import type { Episode } from '../../../sim/plan.ts';
import { withoutHost, withPhases } from '../replay/reduce.ts';
import { withHostsSwapped } from '../shrink/busiest-server.ts';
import { plainFaults, withoutServers } from '../shrink/smaller-plans.ts';
import { scenario } from './define.ts';
import { exactly } from './exactly.ts';
import { faultModelOf } from './fault-model.ts';
import { faultsOf, startOf, withWorld } from './plan-parts.ts';
import type { ScenarioSpec } from './scenario.ts';

function withFaults(faults: NonNullable<ScenarioSpec['faults']>) {
  const process = {
    name: 'idle',
    process: () => ({ start() {}, receive() {}, wake() {} }),
    selectors: () => ({ observe() {}, resolve: () => [0] }),
  };
  const defined = scenario({
    name: 'own',
    nodes: [3, 5],
    durationMs: 20_000,
    process,
    faults,
    properties: [],
  });
  const plan = [1, 2, 3, 4, 5, 6, 7, 8].map(defined.plan).find(({ world }) => world.servers === 5)!;
  return { defined, plan, model: faultModelOf(defined) };
}

const own = (draw: NonNullable<Fault['draw']>): Fault => ({ ...crash, id: 'own', draw });

/** Spares the first server, and gives each server three seconds to recover before the next one goes down. */
const careful = own(({ random, servers, faultPhaseUs }) => {
  const drafts: EpisodeDraft[] = [];
  for (let atUs = 2_000_000; atUs < faultPhaseUs;) {
    const durationUs = random.between(100_000, 2_000_000);
    drafts.push({
      when: { atUs },
      durationUs,
      target: { hosts: [random.between(1, servers - 1)] },
      args: {},
    });
    atUs += durationUs + 3_000_000;
  }
  return drafts;
});

test('a fault moves only as far as its own draw() would put it', () => {
  const { plan, model } = withFaults([careful]);
  const [first, , third] = faultsOf(plan) as [Episode, Episode, Episode];
  const two = withWorld(plan, { episodes: [first, third] });
  const soonestUs = startOf(first) + first.durationUs + 3_000_000;
  const at = (atUs: number) => withWorld(plan, { episodes: [first, { ...third, when: { atUs } }] });
  expect(model.roomUs(two, 0)).toBe(0);
  expect(model.roomUs(two, startOf(third))).toBe(startOf(third) - soonestUs);
  expect([model.allows(two, at(soonestUs)), model.allows(two, at(soonestUs - 1))]).toEqual([true, false]);
});

test('a server that the fault spares is not hit after a swap, or under a new number', () => {
  const { plan, model } = withFaults([careful]);
  const one = withWorld(plan, { episodes: [{ ...faultsOf(plan)[0]!, target: { hosts: [1] } }] });
  const changed = [
    withHostsSwapped(one, 1, 2),
    withHostsSwapped(one, 1, 0),
    withoutHost(one, 4)!,
    withoutHost(one, 0)!,
  ];
  expect(changed.map((to) => model.allows(one, to))).toEqual([true, false, true, false]);
});

test('a server that the fault spares is not left out', () => {
  const { plan, model } = withFaults([careful]);
  const one = withWorld(plan, {
    episodes: [{ ...faultsOf(plan)[0]!, durationUs: 1, target: { hosts: [1] } }],
  });
  expect([0, 2].map((host) => model.allows(one, withoutServers(one, [host])))).toEqual([false, true]);
});

const every = (us: number, count: number, draft: (i: number) => Partial<EpisodeDraft>): Fault =>
  own(() =>
    Array.from({ length: count }, (_, i) => ({
      when: { atUs: (i + 1) * us },
      durationUs: 200_000,
      target: { hosts: [0] },
      args: {},
      ...draft(i),
    })),
  );

test('a rolling restart comes back to a server no sooner than in its own turn', () => {
  const { plan, model } = withFaults([every(1_000_000, 12, (i) => ({ target: { hosts: [i % 3] } }))]);
  const roomBefore = (later: number): number => {
    const episodes = [faultsOf(plan)[0]!, faultsOf(plan)[later]!];
    return model.roomUs(withWorld(plan, { episodes }), startOf(episodes[1]!));
  };
  expect([6, 7].map(roomBefore)).toEqual([3_000_000, 6_000_000]);
});

test('the fault that brings the third version needs the one that brings the second', () => {
  const { plan, model } = withFaults([
    every(1_000_000, 4, (i) => ({ args: { version: Math.min(i + 1, 2) } })),
  ]);
  const keeping = (...turns: number[]) => withWorld(plan, { episodes: turns.map((i) => faultsOf(plan)[i]!) });
  const changed = [keeping(0), keeping(0, 3), keeping(1)];
  expect(changed.map((to) => model.allows(plan, to))).toEqual([true, true, false]);
});

test('a healing comes no sooner after the start of a fault than in the runs of the scenario', () => {
  const { plan, model } = withFaults([every(1_000_000, 1, () => ({ durationUs: 5_000_000 }))]);
  const healedAt = (faultPhaseUs: number, allUs: number) =>
    withPhases(plan, { faultPhaseUs, quorumUs: 0, allUs });
  const changed = [healedAt(6_000_000, 1), healedAt(5_999_999, 1), healedAt(2_000_000, 0)];
  expect(changed.map((to) => model.allows(plan, to))).toEqual([true, false, true]);
  expect(model.leastFaultPhaseUs(plan)).toBe(6_000_000);
});

test('faults of two entries may come together', () => {
  const { plan, model } = withFaults([careful, crashes({ everyMs: 1_000, power: 0 })]);
  const episodes = [faultsOf(plan)[0]!, faultsOf(plan).at(-1)!];
  expect(model.roomUs(withWorld(plan, { episodes }), 19_000_000)).toBe(18_000_000);
});

test('the first fault of a ready-made mix may come at once, and those of a written run stay', () => {
  const { defined, plan, model } = withFaults(raftFaults());
  const last = faultsOf(plan).findLast(({ when }) => 'atUs' in when)!;
  expect(model.roomUs(withWorld(plan, { episodes: [last] }), 0)).toBe(startOf(last));

  const written = exactly(defined, {
    servers: 3,
    untilMs: 9_000,
    faults: [{ atMs: 8_000, fault: 'power-cut', hosts: ['n0'] }],
  });
  expect(faultModelOf(written).roomUs(written.plan(1), 0)).toBe(0);
});

test.each([
  ['recovered', 'match'],
  ['leaderElected', 'atUs'],
])('a fault that waited for the observation %s has %s after it was pinned', (kind, field) => {
  const when = { match: { on: 'observation', kind }, nth: 1, afterUs: 0, delayUs: 0 } as const;
  const { plan, model } = withFaults([
    own(() => [{ when, durationUs: 1, target: { select: 'matched' }, args: {} }]),
  ]);
  const [pinned] = faultsOf(plainFaults(plan, [{ episode: 1, atUs: 5, hosts: [2] }], model));
  expect(pinned!.when).toHaveProperty(field);
});

test('a host that is left out renumbers the hosts that a trigger listens to, and those that are spared', () => {
  const { plan } = withFaults([]);
  const when = { match: { on: 'send', host: 7 }, nth: 1, afterUs: 0, delayUs: 0 } as const;
  const episode = {
    id: 1,
    fault: 'isolated',
    when,
    durationUs: 1,
    target: { select: 'leader' },
    args: { spared: [6] },
  };
  const fewer = withoutHost(withWorld(plan, { clients: 3, episodes: [episode] }), 5)!;
  expect(fewer.world.episodes).toMatchObject([{ when: { match: { host: 6 } }, args: { spared: [5] } }]);
});
