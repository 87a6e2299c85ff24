/**
 * Hits a server just after a step of its protocol. Each kind of step has the same chance, so a rare one, such
 * as installing a snapshot, is hit far more often than by faults at random times.
 */
import type { MachineObservation, ReplicaObservation } from '../../core/observe.ts';
import type { RaftMessage } from '../../core/raft/messages.ts';
import { oneOf } from '../../sim/random/distributions.ts';
import type { DrawContext, EpisodeDraft, Nemesis } from '../../sim/faults/faults.ts';
import { crash, powerCut } from '../../sim/faults/nemesis/crashes.ts';
import { isolated } from '../../sim/faults/nemesis/partitions.ts';
import { pause } from '../../sim/faults/nemesis/pauses.ts';
import type { Pattern } from '../../sim/plan.ts';
import { matched } from '../../sim/faults/targets.ts';

/** All that a replica can report. The type makes sure that no kind is missing. */
const reports = Object.keys({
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
} satisfies Record<
  Exclude<
    (ReplicaObservation | MachineObservation)['kind'],
    'waitStranded' | 'commandRan' | 'commandStale' | 'attemptQueued'
  >,
  true
>);

/** Some steps show only in the message that they send, such as receiving one chunk of a snapshot. */
const messages = Object.keys({
  preVote: true,
  preVoteReply: true,
  vote: true,
  voteReply: true,
  removed: true,
  append: true,
  appendReply: true,
  heartbeat: true,
  heartbeatReply: true,
  sleep: true,
  timeoutNow: true,
  readIndex: true,
  readIndexReply: true,
  snapshotChunk: true,
  snapshotChunkReply: true,
  repair: true,
  repaired: true,
} satisfies Record<RaftMessage['type'], true>);

const steps: readonly Pattern[] = [
  ...reports.map((kind): Pattern => ({ on: 'observation', kind })),
  ...messages.map((type): Pattern => ({ on: 'send', type })),
];

const blows = [crash, powerCut, powerCut, pause, isolated];

function blowAt(
  match: Pattern,
  nth: number,
  context: DrawContext,
): EpisodeDraft & { readonly fault: string } {
  const { random } = context;
  const { faultPhaseUs } = context;
  return {
    fault: oneOf(blows, random).id,
    when: {
      match,
      nth,
      // A rare step may never come again, so half of the triggers wait from near the start.
      afterUs: random.between(0, Math.floor(faultPhaseUs / oneOf([1, 4], random))),
      delayUs: random.below(oneOf([1, 1_000, 10_000, 100_000], random)),
    },
    durationUs: random.between(1_000, oneOf([20_000, 100_000, 1_000_000], random)),
    target: matched,
    args: {},
  };
}

/** A seed hits many kinds of step once, or a few kinds again and again. */
export const faultsAtSteps: Nemesis = {
  faults: blows,
  drawEpisodes(context) {
    const { random } = context;
    const { oneIn, times } = oneOf(
      [
        { oneIn: 2, times: 1 },
        { oneIn: 6, times: 6 },
      ],
      random,
    );
    return steps
      .filter(() => random.below(oneIn) === 0)
      .flatMap((step) => Array.from({ length: times }, (_, i) => blowAt(step, i + 1, context)));
  },
};
