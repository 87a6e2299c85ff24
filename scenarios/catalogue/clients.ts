/** The client as users get it: with connections that break, and with many things to do at once. */
import { clientsSucceed } from '../../properties/liveness/clients-succeed.ts';
import { progress } from '../../properties/liveness/progress.ts';
import { deadlineNotLate } from '../../properties/sessions/deadline-not-late.ts';
import { limitsExact } from '../../properties/limits/limits-exact.ts';
import { agentProperties, barrierProperties, lockProperties, raftSafety } from '../../properties/built-in.ts';
import type { Nemesis } from '../../sim/faults/faults.ts';
import { clientFaults } from '../../sim/faults/nemesis/clients.ts';
import { connectionsCut, resets, silentConnections } from '../../sim/faults/nemesis/connections.ts';
import { crashes } from '../../sim/faults/nemesis/crashes.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import { selected } from '../../sim/faults/targets.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { busy } from '../replica/connected/busy-workload.ts';
import { connected } from '../replica/connected/connected-system.ts';
import { extraFaults } from './extra-faults.ts';
import { replicated } from './standards.ts';

const properties = [
  ...raftSafety,
  ...lockProperties,
  ...agentProperties,
  limitsExact,
  deadlineNotLate,
  progress,
  clientsSucceed,
];

/** The leader goes on leading, so its clients must come back to it. One cut precedes all other faults. */
const cutsAtLeader: Nemesis = {
  faults: [connectionsCut],
  drawEpisodes: (context) => {
    const { random } = context;
    const { faultPhaseUs } = context;
    return [random.between(700_000, 1_500_000), random.between(8_000_000, 16_000_000)]
      .filter((atUs) => atUs < faultPhaseUs)
      .map((atUs) => ({
        fault: connectionsCut.id,
        when: { atUs },
        durationUs: random.between(100_000, 1_500_000),
        target: selected('leader'),
        args: {},
      }));
  },
};

const rareExtraFaults = extraFaults.map((one) => ({ ...one, percent: Math.ceil(one.percent / 12) }));

/** Faults come seldom, because `clients-succeed` needs long periods without any. */
export const clients: readonly Scenario[] = [
  replicated({
    name: 'busy-clients',
    summary:
      'Clients watch, wait, renew and write at the same time, and at times make more calls at once than a session has room for.',
    nodes: 3,
    clients: 2,
    durationMs: 10_000,
    healMs: { quorum: 0, all: 6_000 },
    process: connected({ sessionTtlMs: 10_000 }),
    workload: busy({ thinkMs: [150, 300], burstChance: 2 }),
    extraFaults: rareExtraFaults,
    faults: [
      crashes({ everyMs: [6_000, 16_000], downMs: [100, 1_500], leader: 0.7 }),
      resets({ everyMs: [6_000, 16_000] }),
    ],
    properties: [...properties, ...barrierProperties],
  }),
  replicated({
    name: 'connections-break',
    summary:
      'The connections of clients with a busy watch are reset, go silent, or are cut off, and come back.',
    nodes: 3,
    clients: [4, 6],
    durationMs: 16_000,
    // A lost segment holds up a watch for 200 ms, and then it is not busy.
    network: { lossPpm: 500 },
    healMs: { quorum: 0, all: 6_000 },
    process: connected({ sessionTtlMs: 10_000, readsAt: 'leader' }),
    workload: busy({ thinkMs: [80, 150], burstChance: 0 }),
    extraFaults: rareExtraFaults,
    faults: [
      cutsAtLeader,
      resets({ everyMs: [8_000, 20_000] }),
      silentConnections({ everyMs: [8_000, 20_000] }),
      crashes({ everyMs: [8_000, 20_000], downMs: [100, 1_500], leader: 0.7, power: 0.3 }),
      partitions({ everyMs: [8_000, 20_000], lastMs: [500, 3_000] }),
      clientFaults({ everyMs: [8_000, 20_000], lastMs: [500, 3_000], crash: 1, pause: 1 }),
    ],
    properties,
  }),
];
