/**
 * Extreme options make a correct group slow, so `progress` cannot hold it to a bound. But even a slow group
 * never stands still while it has work to do. Here the members have the same deadlines as in `progress`, and
 * their clock starts again with each step. The next write would hide a standstill, so some seeds have rests
 * (scenarios/engine/author/rests.ts).
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { checkedCount } from '../checked-count.ts';
import { inOrder } from '../in-order.ts';
import type { Property, ReplicaTimings } from '../property.ts';
import { heldBack } from '../raft/reported-at-end.ts';
import { onSlowClocks, timingsOf } from '../raft/timings.ts';
import { Health } from './health.ts';
import { watchMembers } from './members.ts';

/** How long a correct member may do nothing: some of its longest timeouts, or many lost heartbeats. */
export function standstillMaxUs(timings: ReplicaTimings, servers: number): number {
  const { heartbeatUs, electionMaxUs, preVoteUs, snapshotRetryUs } = timings;
  const timeoutUs = Math.max(electionMaxUs + preVoteUs, snapshotRetryUs);
  return Math.max(3 * timeoutUs, 40 * heartbeatUs, 2_000_000) + servers * heartbeatUs;
}

/** Checks that a group without faults takes some step for as long as it has work to do. */
export const keepsMoving: Property = {
  id: 'keeps-moving',
  sentence:
    'While no fault hits a server, the group does not stand still as long as it lacks a leader, or a member has an entry to apply, a log to repair or a request to answer.',
  family: 'run',
  assumes: ['damage<=f'],
  needs: 'virtual-time',
  hearsProtocol: true,
  watch(context) {
    const checked = checkedCount(context, 'long periods without faults');
    const health = new Health(context);
    const boundUs = onSlowClocks(standstillMaxUs(timingsOf(context), context.servers.length), context);
    /** By server. A campaign is a step of all, as long as nobody leads. */
    const movedAt: number[] = [];
    let campaignedAt = 0;
    const calmSince = (node: number): number =>
      health.servers.some(({ runsSince, memberSince }) => memberSince < Infinity && runsSince === Infinity)
        ? Infinity
        : health.calmSince(node);
    const ableSince = (node: number): number => Math.max(calmSince(node), campaignedAt, movedAt[node] ?? 0);
    const moved = (_o: unknown, { node, at }: Envelope): void => {
      movedAt[node] = at;
    };
    const sent = ({ follower }: ObservationOf<'appendSent' | 'chunkSent'>, { node, at }: Envelope): void => {
      movedAt[node] = at;
      movedAt[follower] = at;
    };
    const hasLeader = (): boolean => health.servers.some(({ leads }) => leads > 0);
    const campaigned = (_o: unknown, { at }: Envelope): void => {
      if (!hasLeader()) campaignedAt = at;
    };
    const held = heldBack(context);
    const members = watchMembers({ context, health, checked, ableSince, boundUs }, boundUs, (violation) =>
      held.fail({ ...violation, message: `The group stood still without any fault: ${violation.message}` }),
    );
    return {
      on: inOrder([
        members.on,
        health.on,
        {
          entryAppended: moved,
          applied: moved,
          fsynced: moved,
          snapshotRestored: moved,
          leaderElected: moved,
        },
        { appendSent: sent, chunkSent: sent, campaigned },
      ]),
      end(e) {
        members.end?.(e);
        // Elections that go on may be slow, or endless. The run does not show which.
        if (e.at - calmSince(0) > boundUs && hasLeader()) checked.count += 1;
        held.end();
      },
    };
  },
};
