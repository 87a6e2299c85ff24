/**
 * The faults that some seeds add to every scenario of the catalogue. The core must be safe under all of them,
 * and they end with the healing. So locks also meet stalled disks, and changes of members meet frozen
 * leaders.
 */
import type { Nemesis } from '../../sim/faults/faults.ts';
import { clientFaults } from '../../sim/faults/nemesis/clients.ts';
import { crash, crashKind, majorityRestarts, powerCut } from '../../sim/faults/nemesis/crashes.ts';
import { fsyncErrors } from '../../sim/faults/nemesis/disk-trouble.ts';
import { fsyncStalls } from '../../sim/faults/nemesis/disks.ts';
import { leaderChurn } from '../../sim/faults/nemesis/leader-churn.ts';
import { lossyLinks, slowLinks } from '../../sim/faults/nemesis/links.ts';
import { partitionOneWay, partitions } from '../../sim/faults/nemesis/partitions.ts';
import { pauses } from '../../sim/faults/nemesis/pauses.ts';
import { startsAt, storm } from '../../sim/faults/nemesis/storm.ts';
import { selected } from '../../sim/faults/targets.ts';
import type { ExtraFault } from '../engine/author/scenario.ts';
import { harmlessFaults } from '../engine/author/harmless-faults.ts';
import { crashesAtRenames } from './crashes-at-renames.ts';
import { faultsAtSteps } from './faults-at-steps.ts';

const follower = selected('follower');

/** An election resets all that a leader believes about its followers. These faults cause none. */
const restlessFollowers: readonly Nemesis[] = [
  storm({
    everyMs: [50, 600],
    lastMs: [1, 30],
    kinds: [crashKind(crash, 1, follower), crashKind(powerCut, 1, follower)],
  }),
  storm({
    everyMs: [100, 800],
    lastMs: [30, 500],
    atOnceMax: 1,
    kinds: [
      startsAt(partitionOneWay, 1, ({ random }) => ({
        target: follower,
        args: { outward: random.below(2) },
      })),
    ],
  }),
];

/** Rarer than a scenario's own faults, which leaves the group time to get into the state that it aims at. */
const everyMs = [1_500, 6_000] as const;

export const extraFaults: readonly ExtraFault[] = [
  ...harmlessFaults,
  { nemesis: faultsAtSteps, percent: 30 },
  { nemesis: leaderChurn(), percent: 16 },
  ...[
    partitions({ everyMs }),
    pauses({ everyMs, leader: 0.6 }),
    majorityRestarts({ everyMs }),
    fsyncStalls({ everyMs }),
    fsyncErrors({ everyMs }),
    crashesAtRenames,
    ...restlessFollowers,
    clientFaults({ everyMs, lastMs: [10, 2_000], crash: 1, pause: 1 }),
    lossyLinks({ everyMs }),
    slowLinks({ everyMs }),
  ].map((nemesis) => ({ nemesis, percent: 12 })),
];
