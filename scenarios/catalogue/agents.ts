/** Watches, listings, ephemeral keys and elections among clients. */
import { deadlineNotLate } from '../../properties/sessions/deadline-not-late.ts';
import { limitsExact } from '../../properties/limits/limits-exact.ts';
import { agentProperties, lockProperties, raftSafety } from '../../properties/built-in.ts';
import type { Nemesis } from '../../sim/faults/faults.ts';
import { clientFaults } from '../../sim/faults/nemesis/clients.ts';
import { crashes, majorityRestarts } from '../../sim/faults/nemesis/crashes.ts';
import { lossyLinks } from '../../sim/faults/nemesis/links.ts';
import { isolated, partition, partitions } from '../../sim/faults/nemesis/partitions.ts';
import { startsAt, storm } from '../../sim/faults/nemesis/storm.ts';
import { hosts } from '../../sim/faults/targets.ts';
import type { Scenario, Workload } from '../engine/author/scenario.ts';
import { agents } from '../replica/agent-system.ts';
import { campaigns, lastingWaits, presence } from '../replica/agent-workloads.ts';
import { longestTexts, oldestWatches, smallLimits, withEdges } from '../replica/edge-requests.ts';
import { withQuietClients } from '../replica/session-workload.ts';
import { extraFaults } from './extra-faults.ts';
import { replicated } from './standards.ts';

/**
 * Progress of single operations is not checked: who ends a session does not learn how its other requests
 * ended. The properties of watches and observers check that these catch up after the healing.
 */
const properties = [...raftSafety, ...agentProperties, deadlineNotLate, limitsExact];

const edges = [smallLimits({ keys: [1, 10] }), oldestWatches, longestTexts];

const reads = [
  { f: 'get', key: 'a' },
  { f: 'list', prefix: 'a/' },
  { f: 'watch', subject: { prefix: 'a' }, waitUs: 1_000_000 },
];

const atTimesQuiet = (workload: Workload): Workload => withQuietClients(workload, [15_000, 30_000], reads);

/** Cuts each server off for about as long as a session lives. A restart would begin their times anew. */
const longOutage: Nemesis = {
  faults: [isolated],
  drawEpisodes(context) {
    const { servers, random } = context;
    const { faultPhaseUs } = context;
    const when = { atUs: random.between(0, Math.floor(faultPhaseUs / 2)) };
    const durationUs = random.between(9_000_000, 13_000_000);
    return Array.from({ length: servers }, (_, host) => ({
      fault: isolated.id,
      when,
      durationUs,
      target: { hosts: [host] },
      args: {},
    }));
  },
};

/** Cuts one client after another off from a healthy group, for longer than a call is tried. */
const clientOutages = storm({
  everyMs: [2_000, 5_000],
  lastMs: [5_500, 14_000],
  kinds: [
    startsAt(partition, 1, ({ servers, clients, random }) => ({
      target: hosts(servers + random.below(clients)),
    })),
  ],
});

const withLongOutages = [...extraFaults, { nemesis: longOutage, percent: 20 }];

export const agentScenarios: readonly Scenario[] = [
  replicated({
    name: 'watches-over-failovers',
    summary:
      'Clients watch and list ephemeral keys, which vanish with the session of their writer, while leaders and clients crash.',
    clients: [3, 5],
    durationMs: 25_000,
    process: agents({ sessionTtlMs: 10_000 }, 10_000),
    workload: atTimesQuiet(withEdges(presence([80, 400]), ...edges)),
    extraFaults: withLongOutages,
    faults: [
      crashes({ everyMs: [1_500, 5_000], downMs: [100, 1_500], leader: 0.7, power: 0.3 }),
      partitions({ everyMs: [3_000, 9_000], lastMs: [500, 3_000] }),
      lossyLinks({ everyMs: [3_000, 9_000], lastMs: [500, 2_500], lossPpm: [50_000, 300_000] }),
      clientFaults({ everyMs: [4_000, 12_000], lastMs: [500, 4_000], crash: 1, pause: 1 }),
    ],
    properties,
    coverageGoals: ['re-elected', 'watch-outlived-leader', 'session-closed', 'session-expired', 'keys-full'],
  }),
  /** A replica's history of changes begins at its snapshot, and holds few. */
  replicated({
    name: 'watches-fall-behind',
    summary:
      'Clients freeze while they watch keys. Meanwhile servers restart from snapshots, and so lose the changes that those clients have missed.',
    nodes: 3,
    clients: [3, 5],
    durationMs: 25_000,
    process: agents({ sessionTtlMs: 10_000, snapshotEvery: [5, 40], keptBehind: 0 }, 24),
    workload: atTimesQuiet(withEdges(presence([80, 300]), ...edges)),
    faults: [
      majorityRestarts({ everyMs: [4_000, 12_000], downMs: [50, 500] }),
      crashes({ everyMs: [2_000, 6_000], downMs: [500, 2_500], leader: 0.5 }),
      clientFaults({ everyMs: [2_000, 6_000], lastMs: [1_000, 12_000], pause: 1 }),
    ],
    properties,
    coverageGoals: ['restarted-from-snapshot', 'watch-fell-behind', 'watch-outlived-leader'],
  }),
  replicated({
    name: 'agents-elect',
    summary:
      'Clients elect a leader among themselves and observe who leads, during crashes, pauses and partitions.',
    clients: [3, 5],
    durationMs: 25_000,
    process: agents({ sessionTtlMs: 10_000 }, 40),
    workload: atTimesQuiet(campaigns([200, 800])),
    extraFaults: withLongOutages,
    faults: [
      crashes({ everyMs: [2_000, 6_000], downMs: [100, 1_500], leader: 0.7 }),
      partitions({ everyMs: [3_000, 9_000], lastMs: [500, 3_000] }),
      lossyLinks({ everyMs: [3_000, 9_000], lastMs: [500, 2_500], lossPpm: [50_000, 300_000] }),
      clientFaults({
        everyMs: [2_000, 6_000],
        lastMs: [500, 8_000],
        holderCrash: 1,
        holderPause: 1,
        pause: 1,
      }),
    ],
    properties: [...raftSafety, ...lockProperties, ...agentProperties, deadlineNotLate],
    coverageGoals: ['re-elected', 'granted-from-queue', 'lease-expired', 'watch-outlived-leader'],
  }),
  /** A wait that an outage has ended shows only if it is meant to last until after the healing. */
  replicated({
    name: 'waits-outlast-outages',
    summary:
      'Clients begin long watches, observations and campaigns before and during outages that outlast their calls and their sessions.',
    nodes: 3,
    clients: 4,
    durationMs: 20_000,
    healMs: { quorum: 0, all: 12_000 },
    process: agents({ sessionTtlMs: 10_000 }, 8),
    workload: lastingWaits([500, 1_500]),
    extraFaults: withLongOutages,
    faults: [clientOutages],
    properties: [...raftSafety, ...lockProperties, ...agentProperties, deadlineNotLate],
    coverageGoals: ['session-expired', 'watch-fell-behind'],
  }),
];
