/** The commit index: the leader counts durable logs and tells the followers (paper 5.3, 5.4.2). */
import { brokenInvariant } from '../assert.ts';
import { countUpTo, dropFirst } from './progress.ts';
import { startRound } from './reads.ts';
import type { RaftState } from './state.ts';

/** Commits what a quorum holds durably, if its last entry is from this term (paper 5.4.2). */
export function leaderCommit(s: RaftState): void {
  if (s.role !== 'leader') return;
  s.matchIndex[s.id] = s.rules.leaderMatchIndex(s.durableIndex, s.log.lastIndex);
  const index = s.rules.quorumIndex(s.members, s.matchIndex, s.commitIndex);
  if (!s.rules.mayCommit(index, s.commitIndex, s.log.termAt(index), s.term)) return;
  advanceCommit(s, index);
  // Reads may have waited for the first commit of this term.
  startRound(s);
}

/** Raises the commit index; it never goes back. */
export function advanceCommit(s: RaftState, index: number): void {
  if (index <= s.commitIndex) return;
  if (!(index <= s.log.lastIndex))
    throw brokenInvariant(`commit of ${index} past the log's end ${s.log.lastIndex}`);
  if (s.role === 'leader') {
    for (let i = s.commitIndex + 1; i <= index; i += 1) {
      s.uncommittedBytes = s.rules.uncommittedAfterCommit(s.uncommittedBytes, s.log.bodyBytesAt(i));
    }
    dropFirst(s.pendingProposals, countUpTo(s.pendingProposals, index));
  }
  const membersWereCommitted = s.latestMembersSince <= s.commitIndex;
  s.commitIndex = index;
  if (!membersWereCommitted) s.adoptMembers();
  // An arriving snapshot up to here is useless now, and its leader may be gone.
  if (s.assembly !== null && s.assembly.index <= index) s.assembly = null;
  s.observe?.({ kind: 'committed', index, term: s.term, leading: s.role === 'leader' });
}
