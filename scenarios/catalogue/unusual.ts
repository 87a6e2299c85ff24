/**
 * What the other scenarios never do to the core: malformed requests, members that come and go on a host, and
 * inspections of running replicas. `npm run coverage` shows what is still left.
 */
import { barrierQueriesExact } from '../../properties/barriers/barrier-queries-exact.ts';
import { agentProperties, barrierProperties, lockProperties, raftSafety } from '../../properties/built-in.ts';
import { linearizable } from '../../properties/history/linearizability/linearizable.ts';
import { hostedMembers } from '../../properties/raft/members/hosted-members.ts';
import { inspectionExact } from '../../properties/raft/inspection-exact.ts';
import { oddRequestsAnswered } from '../../properties/raft/odd-requests-answered.ts';
import { clientFaults } from '../../sim/faults/nemesis/clients.ts';
import { resets, silentConnections } from '../../sim/faults/nemesis/connections.ts';
import { crashes } from '../../sim/faults/nemesis/crashes.ts';
import { readErrors } from '../../sim/faults/nemesis/disk-io.ts';
import { damage } from '../../sim/faults/nemesis/disk-trouble.ts';
import { duplicatingLinks, reorderingLinks } from '../../sim/faults/nemesis/links.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import { scenario } from '../engine/author/define.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { harmlessFaults } from '../engine/author/harmless-faults.ts';
import { acrossGroups, inTurn, mix } from '../engine/author/workload.ts';
import { withEdges } from '../replica/edge-requests.ts';
import { memberChanges } from '../replica/member-changes.ts';
import { anyBarrierRequest, drawnRequests } from '../replica/request-workloads.ts';
import { replica } from '../replica/replica-system.ts';
import { onChangingHosts } from '../replica/unusual/changing-host.ts';
import { withOddClients } from '../replica/unusual/odd-client.ts';
import {
  anyOddRequest,
  hastyHolder,
  manyWaits,
  patientWaiter,
  withAddresses,
  waiterBehindItself,
  withBarrierQueries,
} from '../replica/unusual/odd-workload.ts';
import { currentHosts, mixedHosts, withOlderReplica } from '../replica/unusual/older-replica.ts';
import { memberProperties } from './members.ts';
import { guardedDataSafety, safety } from './standards.ts';

/**
 * An odd request need not end well, its plan does not show which limit it exceeds, and a hundred waits at
 * once are too many for a search of the history.
 */
const unfit = ['progress', 'limits-exact', 'linearizable-lock'];

const snapshotsInChunks = { snapshotEvery: [10, 40], keptBehind: [0, 5], chunkBytes: [100, 400] } as const;

export const unusual: readonly Scenario[] = [
  scenario({
    name: 'odd-requests',
    summary:
      'Clients send malformed and invalid requests between unusual valid ones, such as texts that UTF-8 cannot encode.',
    nodes: 3,
    clients: 3,
    durationMs: 6_000,
    process: withOddClients(
      { ...snapshotsInChunks, readsAt: 'log' },
      { options: { memberHosts: mixedHosts } },
    ),
    workload: withEdges(drawnRequests('open', 60, anyOddRequest), manyWaits),
    faults: [
      crashes({ everyMs: [1_000, 4_000], downMs: [100, 1_000], leader: 0.3, power: 0.5 }),
      damage({ everyMs: [1_000, 4_000], downMs: [20, 300] }),
      readErrors({ everyMs: [1_000, 4_000], lastMs: [100, 1_500] }),
      reorderingLinks({ everyMs: [1_000, 4_000] }),
    ],
    properties: [
      ...guardedDataSafety.filter(({ id }) => !unfit.includes(id)),
      ...agentProperties,
      oddRequestsAnswered,
      inspectionExact,
    ],
    coverageGoals: ['restarted-from-snapshot', 'snapshot-installed'],
  }),
  scenario({
    name: 'inspected-replicas',
    summary:
      'Operators read the status of replicas, take backups and query barriers, while the members and the leader change.',
    nodes: 5,
    clients: 4,
    durationMs: 5_000,
    process: withOddClients(
      { founders: 3, ...snapshotsInChunks },
      { options: { memberHosts: currentHosts } },
    ),
    workload: withAddresses(
      memberChanges(
        { founders: 3, voters: [2, 4], everyMs: [500, 2_000] },
        inTurn(
          drawnRequests('closed', 100, withBarrierQueries(anyBarrierRequest)),
          mix({ put: 1, get: 1, cas: 1, delete: 1 }, { thinkMs: [30, 100], transferEveryMs: [300, 1_500] }),
          drawnRequests('closed', 100, withBarrierQueries(anyBarrierRequest)),
        ),
      ),
    ),
    faults: [
      crashes({ everyMs: [1_000, 3_000], downMs: [100, 1_000], leader: 0.5 }),
      partitions({ everyMs: [1_500, 4_000], lastMs: [300, 1_000] }),
    ],
    properties: [...safety, ...memberProperties, ...barrierProperties, barrierQueriesExact, inspectionExact],
    coverageGoals: ['members-changed', 'barrier-tripped'],
  }),
  scenario({
    name: 'members-come-and-go',
    summary:
      'Hosts start and stop the members of their Raft groups while they run, and clients ask for groups that are not there.',
    nodes: 4,
    clients: 2,
    durationMs: 5_000,
    process: onChangingHosts({ count: 2, voters: 4 }, { founders: 3, snapshotEvery: [10, 40] }),
    workload: acrossGroups(
      inTurn(
        mix({ put: 3, get: 2 }, { thinkMs: [30, 1_500], transferEveryMs: [1_000, 4_000] }),
        drawnRequests('closed', 200, waiterBehindItself),
      ),
    ),
    faults: [
      crashes({ everyMs: [1_000, 3_000], downMs: [20, 500], power: 0.5 }),
      clientFaults({ everyMs: [500, 2_000], lastMs: [2_000, 4_000], waiterCrash: 1 }),
      duplicatingLinks({ everyMs: [500, 2_000] }),
    ],
    properties: [...safety, linearizable('lock'), ...lockProperties, hostedMembers, inspectionExact],
  }),
  scenario({
    name: 'older-replica',
    summary:
      'One server still runs an older release. Clients must take their newer queries to the others, while connections break.',
    nodes: 3,
    clients: 2,
    durationMs: 4_000,
    process: withOlderReplica(),
    workload: drawnRequests('closed', 200, withBarrierQueries(anyBarrierRequest)),
    faults: [resets({ everyMs: [1_000, 3_000] }), silentConnections({ everyMs: [1_000, 3_000] })],
    properties: [...raftSafety, ...barrierProperties, barrierQueriesExact],
  }),
  scenario({
    name: 'hasty-holder',
    summary:
      'A holder renews, re-enters and releases its lock without waiting for responses, while the clients that wait for the lock fall silent.',
    nodes: 3,
    clients: 3,
    durationMs: 9_000,
    // The holder's requests arrive in their order, and sooner than the first of them is committed.
    network: { delay: { minUs: 500, maxUs: 1_000, tailPpm: 0, tailMaxUs: 0 }, lossPpm: 0 },
    fsync: { minUs: 8_000, maxUs: 15_000, tailPpm: 0, tailMaxUs: 0 },
    process: replica(),
    workload: inTurn(
      drawnRequests('open', 300, hastyHolder),
      drawnRequests('closed', 300, patientWaiter),
      drawnRequests('closed', 300, patientWaiter),
    ),
    faults: [clientFaults({ everyMs: [500, 1_200], lastMs: [4_000, 8_000], waiterCrash: 1 })],
    // A new leader begins to count the silence of waiters anew.
    extraFaults: harmlessFaults,
    properties: [...raftSafety, ...lockProperties],
  }),
];
