import { describe, expect, test } from 'vitest';
import type { Observation } from '../../../core/observe.ts';
import { raftRules } from '../../../core/raft/rules.ts';
import { Replica } from '../../../core/replica/replica.ts';
import { raftSafety } from '../../../properties/index.ts';
import { damage } from '../../../sim/faults/nemesis/disk-trouble.ts';
import { hosts } from '../../../sim/faults/targets.ts';
import { scenario } from '../author/define.ts';
import type { Scenario } from '../author/scenario.ts';
import { catalogued } from '../../bugs/catch.ts';
import type { ReplicaParts } from '../../replica/replica-system.ts';
import { replica } from '../../replica/replica-system.ts';
import type { TracedEvent } from './run-contract.ts';
import { runSeed } from './run-seed.ts';
import { verifySeed } from './verify-run.ts';

const crashDuringFsync = catalogued('crash-during-fsync');

/** The scenario with modified replicas, and the same plans. */
function withParts(original: Scenario, parts: ReplicaParts): Scenario {
  return { ...original, system: replica({}, parts) };
}

describe('a run', () => {
  test('has the same result if it is observed, traced, or run in slices', () => {
    const first = runSeed(crashDuringFsync, 4);
    const events: TracedEvent[] = [];
    const seconds: number[] = [];
    const again = runSeed(crashDuringFsync, 4, {
      onEvent: (event) => events.push(event),
      onProgress: (us) => seconds.push(us),
      checkHistory: false,
    });
    expect(again.hash).toBe(first.hash);
    expect(again.checkpoints).toEqual(first.checkpoints);
    expect(events).toHaveLength(first.events);
    expect(events.at(-1)?.hash).toBe(first.hash);
    expect(seconds).toHaveLength(first.virtualUs / 1_000_000);
  });

  test('reaches crashed-in-fsync only if an fsync was in flight', () => {
    const { goalHits: goals, counts } = runSeed(crashDuringFsync, 4);
    expect(goals['crashed-in-fsync']).toBe(counts.crashesInFsync);
    expect(counts.crashesInFsync).toBeGreaterThan(0);
    expect(counts.crashesInFsync).toBeLessThan(counts.crashes);
  });

  test('replays from its plan and pinned resolutions', () => {
    const first = runSeed(crashDuringFsync, 5);
    expect(first.resolutions.length).toBeGreaterThan(0);
    const plan = JSON.parse(JSON.stringify(crashDuringFsync.plan(5)));
    const replayed = runSeed(crashDuringFsync, 5, { plan, resolutions: first.resolutions });
    expect(replayed.hash).toBe(first.hash);
  });

  test('counts operations of clients, or of servers if there are no clients', () => {
    const emitting = (clients: number): Scenario =>
      scenario({
        name: 'telling',
        nodes: 1,
        clients,
        durationMs: 2_000,
        properties: [],
        process: {
          name: 'telling',
          process: ({ emit }) => ({
            start() {
              const end = {
                process: 0,
                id: 1,
                outcome: 'ok',
                value: 7,
                place: 0,
                session: 0,
                number: 0,
              } as const;
              emit({ kind: 'completed', ...end });
            },
            receive() {},
            wake() {},
          }),
          client: () => ({ invoke() {}, receive() {}, wake() {} }),
        },
        workload: { draw: () => ({ mode: 'closed', operations: [{ waitUs: 5_000, op: { f: 'read' } }] }) },
      });
    expect(runSeed(emitting(0), 1).counts).toMatchObject({ operationsOk: 1, operationsOpen: 0 });
    expect(runSeed(emitting(1), 1).counts).toMatchObject({ operationsOk: 0, operationsOpen: 1 });
  });

  test('counts reaches and faults with names like __proto__', () => {
    const odd = ['__proto__', 'constructor', 'toString'];
    const calm = scenario({
      name: 'calm',
      nodes: 3,
      clients: 0,
      durationMs: 2_000,
      process: replica(),
      properties: [],
      coverageGoals: odd.map((name) => ({
        name,
        sentence: 'a leader was elected',
        watch: (hit: () => void) => ({ on: { leaderElected: hit } }),
      })),
    });
    const renamed = { ...calm, faults: odd.map((id) => ({ id, start() {}, stop() {} })) };
    const { goalHits: goals, faults } = runSeed(renamed, 1);
    expect(Object.keys(goals)).toEqual(odd);
    expect(Object.values(goals).every((hits) => hits > 0)).toBe(true);
    expect(Object.entries(faults)).toEqual(odd.map((id) => [id, 0]));
  });

  test('is deterministic', () => {
    expect(verifySeed(crashDuringFsync, 6)).toEqual({ same: true });
  });

  test('reports progress while it is repeated for a timeline or a verification', () => {
    const late = scenario({
      name: 'test/late',
      nodes: 3,
      durationMs: 90_000,
      process: replica(),
      properties: [
        {
          id: 'never',
          sentence: '',
          assumes: [],
          needs: 'nothing',
          watch: (context) => ({ on: {}, end: () => context.fail('it is over') }),
        },
      ],
    });
    const signs: number[] = [];
    const result = runSeed(late, 1, { onProgress: (us) => signs.push(us) });
    expect(result.findings).toHaveLength(1);
    const again = signs.slice(signs.lastIndexOf(90_000_000) + 1);
    expect(again.length).toBe(Math.floor(result.events / 4_096));
    expect(again.length).toBeGreaterThan(0);
    const twins: number[] = [];
    verifySeed(late, 1, null, (us) => twins.push(us));
    expect(twins.length).toBe(again.length);
  });

  test('fails its verification at the first different event if it uses Math.random', () => {
    const below = (bound: number): number => Math.floor(Math.random() * bound);
    const outside = { below, between: (min: number, max: number) => min + below(max - min + 1) };
    const loose = withParts(crashDuringFsync, {
      make(ports, options) {
        const { node, group, boot, servers, clock, timers, transport, disk } = ports;
        const emit = (observation: Observation): void => ports.emit(observation);
        return new Replica(
          { node, group, boot, servers, clock, timers, transport, disk, random: outside, emit },
          options,
        );
      },
    });
    expect(verifySeed(loose, 6)).toMatchObject({ same: false, message: /^event \d+: / });
  });

  test('fails its verification if the system keeps state outside its processes', () => {
    let runs = 0;
    const stale = scenario({
      name: 'test/stale',
      nodes: 1,
      durationMs: 1_000,
      process: (ports) => ({
        start() {
          runs += 1;
          ports.timers.set(0, ports.clock.monotonicUs() + (runs === 1 ? 1_000 : 2_000));
        },
        receive() {},
        wake() {},
      }),
      properties: [],
    });
    const { hash } = runSeed(stale, 1);
    expect(verifySeed(stale, 1)).toEqual({ same: true });
    expect(verifySeed(stale, 1, hash)).toMatchObject({
      same: false,
      message: /keeps state outside its processes/,
    });
    expect(verifySeed(stale, 1, runSeed(stale, 1).hash)).toEqual({ same: true });
  });

  test('switches off properties whose assumption about drift its plan breaks', () => {
    const assuming = scenario({
      name: 'test/assuming',
      nodes: 3,
      durationMs: 1_000,
      rhoPpm: 100,
      process: replica(),
      properties: [
        { id: 'never', sentence: '', assumes: ['drift<=rho'], needs: 'nothing', watch: () => ({ on: {} }) },
      ],
    });
    const plan = assuming.plan(1);
    expect(runSeed(assuming, 1).switchedOff).toEqual([]);
    const clocks = plan.world.clocks.map((clock) => ({ ...clock, driftPpm: 101 }));
    const beyond = { ...plan, world: { ...plan.world, clocks } };
    expect(runSeed(assuming, 1, { plan: beyond }).switchedOff).toEqual(['never']);
  });

  test('switches off properties whose assumption about damage its plan breaks', () => {
    const assuming = scenario({
      name: 'test/assuming-sound-disks',
      nodes: 3,
      durationMs: 3_000,
      process: replica(),
      faults: [damage()],
      properties: [
        { id: 'never', sentence: '', assumes: ['damage<=f'], needs: 'nothing', watch: () => ({ on: {} }) },
      ],
    });
    const plan = assuming.plan(1);
    const everywhere = plan.world.episodes.map((episode) => ({ ...episode, target: hosts(0, 1, 2) }));
    const hit = { ...plan, world: { ...plan.world, episodes: everywhere } };
    expect(runSeed(assuming, 1, { plan: hit }).switchedOff).toEqual([]);
    const beyond = { ...hit, world: { ...hit.world, atlas: [0, 1] } };
    expect(runSeed(assuming, 1, { plan: beyond }).switchedOff).toEqual(['never']);
  });

  test('stops at a violation, and has the faults and events before it', () => {
    const eager = withParts(crashDuringFsync, {
      options: { rules: { ...raftRules, acknowledgementMayLeave: () => true } },
    });
    let seed = 1;
    while (seed < 100 && runSeed(eager, seed).findings.length === 0) seed += 1;
    const result = runSeed(eager, seed);
    const [finding] = result.findings;
    expect(raftSafety.map((property) => property.id)).toContain(finding?.property);
    expect(result.events).toBe(finding?.seq);
    expect(result.lastEvents.length).toBeGreaterThan(0);
    expect(result.lastEvents.every((event) => event.seq <= (finding?.seq ?? 0))).toBe(true);
    expect(result.lastEvents.every((event) => finding?.nodes.includes(event.host))).toBe(true);
  });
});
