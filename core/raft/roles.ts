/** Changes of term and role that do not need the rest of the protocol. */
import type { Progress } from './progress.ts';
import type { RaftState } from './state.ts';

/** Sets a random election timeout from now. */
export function rearmElection(s: RaftState, now: number): void {
  s.electionDeadline = now + s.random.between(s.timings.electionMinUs, s.timings.electionMaxUs - 1);
}

/** Drops the appends that arrived too early: the leader or the log changed. */
export function forgetEarly(s: RaftState): void {
  s.acceptedEpoch = 0;
  while (s.early.length > 0) s.early.pop();
}

/** Takes over a higher term, without a vote in it. */
export function adoptTerm(s: RaftState, term: number): void {
  s.votedFor = s.rules.voteAfterStepDown(term, s.term, s.votedFor);
  s.term = term;
  s.acceptedIndex = 0;
  forgetEarly(s);
  s.hardPending = true;
  s.observe?.({ kind: 'termChanged', term });
}

/**
 * Becomes a follower in a higher term, or in the same one: a leader without a quorum, a candidate that hears
 * the leader.
 */
export function becomeFollower(
  s: RaftState,
  now: number,
  term: number,
  leader: number,
  reason: 'higher-term' | 'check-quorum' | 'append-of-leader' | 'removed',
): void {
  if (s.role === 'leader') {
    s.observe?.({ kind: 'steppedDown', term: s.term, reason, uncommitted: s.log.lastIndex - s.commitIndex });
    while (s.pendingProposals.length > 0) s.pendingProposals.pop();
    s.progress = [];
    s.transfer = null;
    s.change = null;
    s.reads.dropLeaders();
    s.lease?.end();
  }
  if (term > s.term) adoptTerm(s, term);
  else s.votedFor = s.rules.voteAfterStepDown(term, s.term, s.votedFor);
  const wasFollower = s.role === 'follower';
  s.role = 'follower';
  s.leader = leader;
  if (!wasFollower) rearmElection(s, now);
}

/**
 * The sender of a reply as its leader sees it; `undefined` if this replica does not lead in the reply's term.
 * A higher term deposes the leader.
 */
export function repliedTo(s: RaftState, now: number, from: number, term: number): Progress | undefined {
  if (term > s.term) becomeFollower(s, now, term, -1, 'higher-term');
  return s.role === 'leader' && term === s.term ? s.progress[from] : undefined;
}
