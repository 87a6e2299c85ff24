/**
 * The faults that some seeds add to every scenario of the catalogue. The core must be safe under all of them,
 * and they end with the healing. So locks also meet stalled disks, and changes of members meet frozen leaders.
 */
import type { MachineObservation, ReplicaObservation } from '../../../core/observe.ts';
import { oneOf } from '../../../sim/distributions.ts';
import type { Nemesis } from '../../../sim/faults.ts';
import { crash, majorityRestarts, powerCut } from '../../../sim/nemesis/crashes.ts';
import { fsyncErrors } from '../../../sim/nemesis/disk-trouble.ts';
import { fsyncStalls } from '../../../sim/nemesis/disks.ts';
import { lossyLinks, slowLinks } from '../../../sim/nemesis/links.ts';
import { isolated, partitions } from '../../../sim/nemesis/partitions.ts';
import { pause, pauses } from '../../../sim/nemesis/pauses.ts';
import { matched } from '../../../sim/targets.ts';
import type { ExtraFault } from '../../engine/author/scenario.ts';
import { harmlessFaults } from '../../engine/author/vary.ts';
import { crashesAtRenames } from './crashes-at-renames.ts';

/** All that a replica can report. The type makes sure that no kind is missing. */
const steps = Object.keys({
  recovered: true,
  damageFound: true,
  rejoined: true,
  snapshotBegun: true,
  snapshotRewritten: true,
  campaigned: true,
  termChanged: true,
  voted: true,
  leaderElected: true,
  appendRefused: true,
  steppedDown: true,
  readServed: true,
  transferStarted: true,
  transferGivenUp: true,
  entryAppended: true,
  logTruncated: true,
  committed: true,
  applied: true,
  snapshotTaken: true,
  snapshotRestored: true,
  snapshotAttempt: true,
  snapshotSuperseded: true,
  recordsWritten: true,
  journaled: true,
  journalReplayed: true,
  journalFailed: true,
  stopped: true,
  membersChanged: true,
  removed: true,
  refused: true,
  sessionOpened: true,
  sessionRefused: true,
  sessionRenewed: true,
  sessionEnded: true,
  keyChanged: true,
  lockQueued: true,
  lockGranted: true,
  lockReentered: true,
  lockRenewed: true,
  lockFreed: true,
  lockWaitEnded: true,
  answeredLate: true,
  fenceChecked: true,
  barrierCreated: true,
  barrierDestroyed: true,
  barrierJoined: true,
  barrierLeft: true,
  barrierArrived: true,
  barrierTripped: true,
  barrierBroken: true,
  barrierMoved: true,
  barrierAnswered: true,
  siblingsWritten: true,
  limitsSet: true,
} satisfies Record<(ReplicaObservation | MachineObservation)['kind'], true>);

const blows = [crash, powerCut, powerCut, pause, isolated];

/**
 * Hits a server just after a step of its protocol. Each kind of step has the same chance, so a rare one, such
 * as installing a snapshot, is hit far more often than by faults at random times.
 */
const faultsAtSteps: Nemesis = {
  faults: blows,
  drawEpisodes: ({ random, weatherUs }) =>
    steps
      .filter(() => random.below(3) === 0)
      .map((kind) => ({
        fault: oneOf(blows, random).id,
        when: {
          match: { on: 'observation', kind },
          nth: 1,
          afterUs: random.between(0, Math.floor(weatherUs * 0.8)),
          delayUs: random.below(oneOf([1, 1_000, 20_000], random)),
        },
        durationUs: random.between(1_000, oneOf([50_000, 1_000_000], random)),
        target: matched,
        args: {},
      })),
};

/** Rarer than a scenario's own faults, which leaves the group time to get into the state that it aims at. */
const everyMs = [1_500, 6_000] as const;

export const extraFaults: readonly ExtraFault[] = [
  ...harmlessFaults,
  { nemesis: faultsAtSteps, percent: 30 },
  ...[
    partitions({ everyMs }),
    pauses({ everyMs, leader: 0.6 }),
    majorityRestarts({ everyMs }),
    fsyncStalls({ everyMs }),
    fsyncErrors({ everyMs }),
    crashesAtRenames,
    lossyLinks({ everyMs }),
    slowLinks({ everyMs }),
  ].map((nemesis) => ({ nemesis, percent: 12 })),
];
