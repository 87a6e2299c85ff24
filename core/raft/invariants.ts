/** What holds of Raft's state between two inputs of a replica (see ../invariants.ts). */
import { broken } from '../invariants.ts';
import { isKnown, membersOfEntry } from './members.ts';
import type { Members } from './members.ts';
import { isVoter, quorumIndexOf, voteResult } from './quorum.ts';
import type { RaftState, Role } from './state.ts';

/** Remembers the state at the last check, for the invariants about change. */
export class RaftInvariants {
  readonly #s: RaftState;
  #term: number;
  #votedFor: number;
  #commitIndex: number;
  #role: Role = 'follower';
  #members: Members;
  /** The members in force when the last campaign began. */
  #electorate: Members;

  constructor(s: RaftState) {
    this.#s = s;
    this.#term = s.term;
    this.#votedFor = s.votedFor;
    this.#commitIndex = s.commitIndex;
    this.#members = s.members;
    this.#electorate = s.members;
  }

  check(): void {
    const s = this.#s;
    this.#checkChange(s);
    checkIndexes(s);
    checkDurability(s);
    if (s.role === 'leader') checkLeader(s);
    else checkOtherRole(s, this.#electorate);
  }

  #checkChange(s: RaftState): void {
    const { term, votedFor, commitIndex, role } = s;
    if (term < this.#term) throw broken('the term never falls', { term, before: this.#term });
    if (term === this.#term && this.#votedFor >= 0 && votedFor !== this.#votedFor)
      throw broken('a vote lasts for its term', { term, votedFor, before: this.#votedFor });
    if (commitIndex < this.#commitIndex)
      throw broken('the commit index never falls', { commitIndex, before: this.#commitIndex });
    if (role === 'leader' && this.#role !== 'leader' && this.#role !== 'candidate')
      throw broken('only a candidate becomes leader', { before: this.#role });
    if (role !== 'follower' && this.#role === 'follower') {
      // The input that began the campaign may also have finished an install, which brought other members.
      if (s.members === this.#members) checkMayCampaign(s);
      this.#electorate = this.#members;
    }
    this.#members = s.members;
    this.#term = term;
    this.#votedFor = votedFor;
    this.#commitIndex = commitIndex;
    this.#role = role;
  }
}

function checkMayCampaign({ id, role, members, isNeeded, removedBy, repair }: RaftState): void {
  if (!isKnown(members) || !(isVoter(members, id) || isNeeded))
    throw broken('only a voter campaigns, or a server that has refused a candidate with an older log', {
      role,
      id,
      voters: members.incoming,
      outgoing: members.outgoing,
    });
  if (removedBy !== null)
    throw broken('a removed server does not campaign', { role, since: removedBy.since });
  if (repair !== null) throw broken('a server that repairs its log does not campaign', { role });
}

function checkIndexes({
  log,
  snapshot,
  commitIndex,
  acceptedIndex,
  issuedIndex,
  durableIndex,
}: RaftState): void {
  const { base, lastIndex } = log;
  const snapshotIndex = snapshot === null ? 0 : snapshot.index;
  if (base > snapshotIndex || snapshotIndex > commitIndex)
    throw broken('the snapshot covers what has left the log, and only what is committed', {
      base,
      snapshotIndex,
      commitIndex,
    });
  if (commitIndex > lastIndex || acceptedIndex > lastIndex)
    throw broken('what is accepted or committed is in the log', { commitIndex, acceptedIndex, lastIndex });
  if (durableIndex > issuedIndex || issuedIndex > lastIndex || issuedIndex < base)
    throw broken('what is durable was written, and what was written is in the log', {
      base,
      durableIndex,
      issuedIndex,
      lastIndex,
    });
}

function checkDurability(s: RaftState): void {
  const { issuedSeq, persistedSeq, term, writtenTerm, durableIndex, held } = s;
  if (issuedSeq - persistedSeq !== (s.inFlight === null ? 0 : 1))
    throw broken('only the write in flight is not durable', {
      issuedSeq,
      persistedSeq,
      inFlight: s.inFlight,
    });
  if (term !== writtenTerm && !s.hardPending) throw broken('a new term is written', { term, writtenTerm });
  if (s.inFlight !== null || s.writePending) return;
  if (durableIndex < s.log.lastIndex || held.length > 0)
    throw broken('without a write to wait for, the log is durable and no message is held back', {
      durableIndex,
      lastIndex: s.log.lastIndex,
      held: held.map(({ message }) => message.type),
    });
}

function checkLeader(s: RaftState): void {
  const { id, leader, votedFor, term, log } = s;
  if (leader !== id || votedFor !== id)
    throw broken('a leader has voted for itself, and follows nobody', { id, leader, votedFor });
  for (const peer of s.peers) {
    const { mode, match, next, inFlight, bytesInFlight, sending } = s.progressOf(peer);
    if (match >= next || next > log.lastIndex + 1)
      throw broken('the next entry for a follower is after those that it has, and leaves no gap', {
        term,
        peer,
        match,
        next,
        lastIndex: log.lastIndex,
      });
    if ((mode === 'snapshot') !== (sending !== null))
      throw broken('a snapshot is on its way to just those followers that wait for one', { peer, mode });
    if (inFlight.length > 0) continue;
    if (bytesInFlight !== 0)
      throw broken('without an append, no bytes are in flight', { peer, bytesInFlight });
    if (mode !== 'snapshot' && match < log.lastIndex)
      throw broken('something is on its way to a follower that lacks entries', {
        peer,
        mode,
        match,
        lastIndex: log.lastIndex,
      });
  }
}

function checkOtherRole(s: RaftState, electorate: Members): void {
  const { id, role, leader, votes, reads } = s;
  const leaderReads = reads.own.length + reads.questions.length + reads.confirming.length;
  const work = s.progress.length + s.pendingProposals.length + leaderReads;
  if (leader === id || work > 0 || s.transfer !== null || s.change !== null)
    throw broken("only a leader has a leader's work", {
      role,
      leader,
      followers: s.progress.length,
      proposals: s.pendingProposals.length,
      reads: leaderReads,
      transfer: s.transfer,
      change: s.change,
    });
  if (role === 'follower') return;
  if (leader >= 0 || reads.asked.length + reads.next.length > 0)
    throw broken('a server that campaigns waits for no leader', { role, leader, reads: reads.asked });
  // A snapshot that is installed meanwhile may bring other members.
  const result = s.members === electorate ? voteResult(electorate, votes) : 'pending';
  if (result !== 'pending')
    throw broken('a campaign ends as soon as it is won or lost', {
      role,
      result,
      votes,
      voters: electorate.incoming,
      outgoing: electorate.outgoing,
    });
}

/** The invariants whose check goes through the entries that are not committed, or through the followers. */
export function checkWholeRaft(s: RaftState): void {
  const { log, commitIndex, term, members, assembly, persistedSeq, coveringSeq } = s;
  let uncommittedBytes = 0;
  let { since } = s.memberLog.at(commitIndex);
  for (let index = commitIndex + 1; index <= log.lastIndex; index += 1) {
    const entry = log.at(index);
    if (entry.term < log.termAt(index - 1) || entry.term > term)
      throw broken('the terms in the log rise, up to the current one', { index, of: entry.term, term });
    uncommittedBytes += entry.body.length;
    since = membersOfEntry(entry)?.since ?? since;
  }
  if (members.since !== since)
    throw broken('the latest members in the log are in force', { inForce: members.since, latest: since });
  for (const { seq } of s.held) {
    if (seq <= persistedSeq || seq > coveringSeq)
      throw broken('a message is held back only for a write that will end', {
        seq,
        persistedSeq,
        coveringSeq,
      });
  }
  if (assembly !== null && assembly.index <= commitIndex)
    throw broken('a snapshot that arrives is ahead of the log', { index: assembly.index, commitIndex });
  if (s.role === 'leader') checkWholeLeader(s, uncommittedBytes);
}

function checkWholeLeader(s: RaftState, uncommittedBytes: number): void {
  const { log, commitIndex, term, members, pendingProposals } = s;
  if (log.lastTerm !== term) throw broken('a leader has an entry of its term', { term, last: log.lastTerm });
  if (s.uncommittedBytes !== uncommittedBytes)
    throw broken('a leader counts the bytes that are not committed', {
      counted: s.uncommittedBytes,
      uncommittedBytes,
    });
  if (pendingProposals.some((index) => index <= commitIndex || index > log.lastIndex))
    throw broken('a pending proposal is in the log, and not committed', { pendingProposals, commitIndex });
  // Under new members, the next acknowledgement starts the count.
  const held = members.since <= commitIndex ? quorumIndexOf(members, s.matchIndex, commitIndex) : 0;
  if (held > commitIndex && log.termAt(held) === term)
    throw broken('a leader commits what a quorum holds of its term', { held, commitIndex });
  const { own, questions, confirming } = s.reads;
  if (own.length + questions.length > 0 && confirming.length === 0 && log.termAt(commitIndex) === term)
    throw broken('a round of heartbeats is on its way for the reads that wait', { own, questions });
  for (const peer of s.peers) {
    const { inFlight, match } = s.progressOf(peer);
    if (inFlight.length > s.limits.windowAppends)
      throw broken('the appends in flight fit the window', { peer, inFlight, match });
  }
}

/**
 * What a replica recovers after a power cut, compared with its state at the moment of the cut.
 * @param recovered the state of a replica that has just started on what the cut has left
 */
export function checkRecovered(s: RaftState, recovered: RaftState): void {
  const { term, votedFor, durableIndex, log } = s;
  const found = recovered.log;
  if (s.termDurable && (recovered.term !== term || recovered.votedFor !== votedFor))
    throw broken('recovery finds the term and the vote', {
      term,
      votedFor,
      recoveredTerm: recovered.term,
      recoveredVote: recovered.votedFor,
    });
  // The mark leaves the disk a moment before the replica hears of it.
  if (s.repair !== null && recovered.repair === null && s.repair.index === 0)
    throw broken('recovery goes on with a repair', { durableIndex });
  if (s.repair === null && recovered.repair !== null)
    throw broken('recovery takes no whole log for a damaged one', { durableIndex });
  // A snapshot from the leader replaces the log, on disk before it does in memory.
  if (found.base === s.installing?.index && found.length === 0) return;
  if (found.lastIndex < durableIndex)
    throw broken('recovery finds all that was acknowledged', { durableIndex, recovered: found.lastIndex });
  // Until a truncation is durable, the disk may have the entries from before it.
  const cuts = [s.truncatePending, s.inFlight?.truncateFrom ?? 0].filter((from) => from > 0);
  const last = Math.min(found.lastIndex, Math.min(...cuts) - 1);
  for (let index = Math.max(found.base, log.base); index <= last; index += 1) {
    if (found.termAt(index) !== log.termAt(index))
      throw broken('recovery finds nothing that was removed', {
        index,
        recoveredTerm: found.termAt(index),
        termInLog: index > log.lastIndex ? null : log.termAt(index),
        lastIndex: log.lastIndex,
      });
  }
}
