/** Decides what a follower lacks of all that its leader has. In doubt, it takes the follower to have more. */
import type { Group } from './group.ts';
import type { Leadership } from './leadership.ts';

export type Lack =
  /** `has` is -Infinity if it has accepted nothing from this leader. */
  | { readonly kind: 'entries'; readonly has: number; readonly needs: number }
  /** Its leader goes on sending it a snapshot. */
  | { readonly kind: 'snapshot'; readonly needs: number }
  /** The leader tells others a higher commit index, or has not committed an entry that all have. */
  | { readonly kind: 'commit' | 'leader-commit'; readonly has: number; readonly needs: number };

/** Where the follower must be. */
export interface Goal {
  readonly lastIndex: number;
  /** A snapshot or a refusal since then shows that it is still behind. */
  readonly recentUs: number;
  /** Whether new entries keep coming, so that the commit index of a follower is never the latest. */
  readonly isStreaming: boolean;
}

/**
 * Null: it has caught up. `unknown`: the messages do not show whether it has. `unapplied`: the messages show
 * no lack, but it has applied less than its leader. Raft does not say how soon a follower must apply an
 * entry.
 */
export function lackOf(
  group: Group,
  leadership: Leadership,
  host: number,
  goal: Goal,
): Lack | 'unknown' | 'unapplied' | null {
  const { log } = leadership.follower(host);
  const { snapshotUs, refusedUs, mayHaveMore } = log;
  const has = log.endOfLog(goal.recentUs);
  if (goal.lastIndex === -Infinity) return 'unknown';
  if (has < goal.lastIndex) {
    // Entries of earlier terms need not be sent again to a member that has got them from another leader.
    const hasRefused = refusedUs > -Infinity;
    const isProved = hasRefused || has < leadership.ownEntry || group.member(host).mayHold < goal.lastIndex;
    return isProved && !mayHaveMore ? { kind: 'entries', has, needs: goal.lastIndex } : 'unknown';
  }
  if (snapshotUs >= goal.recentUs) return { kind: 'snapshot', needs: group.member(host).snapshotEnd };
  if (goal.isStreaming) return null;
  return (
    lackOfCommit(group, leadership, host) ?? (hasAppliedLess(group, leadership, host) ? 'unapplied' : null)
  );
}

function lackOfCommit(group: Group, leadership: Leadership, host: number): Lack | null {
  const { commit: has } = leadership.follower(host).log;
  const { leader, commit, ownEntry } = leadership;
  if (has === null) return null;
  if (has < commit) return { kind: 'commit', has, needs: commit };
  // Messages do not say who votes, so only all members together are certain to be a majority.
  const isEverywhere = [...group.members.keys()].every(
    (one) => one === leader || leadership.follower(one).log.acknowledged >= ownEntry,
  );
  const needs = group.hasCommitAtEnd ? ownEntry : ownEntry - 1;
  return isEverywhere && has < needs ? { kind: 'leader-commit', has, needs } : null;
}

/** According to the notes of both. */
function hasAppliedLess(group: Group, leadership: Leadership, host: number): boolean {
  const { applied: has, appended, snapshotEnd } = group.member(host);
  // A leader that has restarted knows no commit index until it commits an entry of its own.
  const { appliedSinceStart: needs } = group.member(leadership.leader);
  // A member without such notes may be a witness, and a snapshot is restored without them.
  return has > -Infinity && has < needs && appended >= needs && snapshotEnd + 1 < needs;
}
