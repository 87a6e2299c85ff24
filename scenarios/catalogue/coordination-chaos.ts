import { clientFaults } from '../../sim/faults/nemesis/clients.ts';
import { rounds } from '../replica/barrier-workload.ts';
import { scenario } from '../engine/author/define.ts';
import { lockTurns } from '../replica/lock-workload.ts';
import { replica } from '../replica/replica-system.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { conflicts } from '../replica/sibling-workload.ts';
import { inTurn } from '../engine/author/workload.ts';
import { serverFaults, steadyReplica, steadyWorld } from './standard-chaos.ts';
import { coordinationSafety } from './standards.ts';

/**
 * The benchmark's world of coordination. It never changes, so that figures stay comparable. Voters, network,
 * disks and server faults are those of standard-chaos. Of the six clients, two use locks, two meet at
 * barriers with deadlines, and two write conflicting values. Every 5–15 s a client pauses or dies for 0.5–6
 * s, mostly one that holds a lock. Nothing is healed at the end. A run counts if each virtual second has on
 * average at least one grant, 0.1 expiries, 0.3 trips, 0.05 broken generations and one conflict
 * (dev/bench/sections/coordination-chaos.ts).
 *
 * @param durationMs length of a run, in ms of virtual time: 300,000 in the benchmark
 */
export function coordinationChaosLasting(durationMs: number): Scenario {
  return scenario({
    name: 'coordination-chaos',
    summary:
      'A scenario that the benchmarks use: locks, barriers and concurrent writes, under crashes, partitions and pauses.',
    nodes: 5,
    clients: 6,
    durationMs,
    process: replica({ ...steadyReplica, readsAt: 'leader' }),
    workload: inTurn(
      lockTurns({ locks: 2, thinkMs: 60, ttlsMs: [0, 2_000, 4_000] }),
      rounds({ kinds: ['timed'], thinkMs: 60, timeoutMs: 1_000 }),
      conflicts({ keys: 2, thinkMs: 60 }),
    ),
    ...steadyWorld,
    faults: [
      ...serverFaults,
      clientFaults({
        everyMs: [5_000, 15_000],
        lastMs: [500, 6_000],
        holderPause: 2,
        holderCrash: 1,
        pause: 1,
      }),
    ],
    properties: coordinationSafety,
    coverageGoals: [
      'lock-granted',
      'lease-expired',
      'barrier-tripped',
      'barrier-timed-out',
      'values-merged',
      'siblings-kept',
    ],
  });
}

/** A shorter run of the benchmark's world. */
export default coordinationChaosLasting(30_000);
