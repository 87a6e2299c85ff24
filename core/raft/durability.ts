/**
 * Writes to disk. One write is in flight at a time. It carries term, vote, a truncation and entries; messages
 * that depend on it are sent when it is durable. If the log was replaced meanwhile, the completion confirms
 * nothing, and the next write covers the new log.
 */
import { brokenInvariant } from '../assert.ts';
import type { WriteBatch } from '../wal/contract.ts';
import { leaderCommit } from './commit.ts';
import { countOwnVote } from './election.ts';
import { send, sendVote } from './sending.ts';
import type { HeldMessage, IssuedWrite, RaftState } from './state.ts';

/**
 * Everything that must still go to the disk, as one write; `null` for nothing, or if a write is in flight.
 */
export function takeWrite(s: RaftState): WriteBatch | null {
  if (s.inFlight !== null || s.installing !== null || !s.writePending) return null;
  const { log } = s;
  const { lastIndex } = log;
  if (s.issuedIndex > lastIndex) throw brokenInvariant(`issued entry ${s.issuedIndex} is not in the log`);
  s.issuedSeq += 1;
  const votedFor = s.rules.voteWrittenWithTerm(s.votedFor, s.term > s.writtenTerm);
  s.writtenTerm = s.term;
  const batch: WriteBatch = {
    term: s.term,
    votedFor,
    truncateFrom: s.truncatePending,
    entries: lastIndex > s.issuedIndex ? log.slice(s.issuedIndex, lastIndex) : [],
  };
  if (s.hardPending) s.hardSeq = s.issuedSeq;
  s.hardPending = votedFor !== s.votedFor;
  s.truncatePending = 0;
  s.issuedIndex = lastIndex;
  const { truncateFrom } = batch;
  s.inFlight = { seq: s.issuedSeq, term: s.term, lastIndex, lastTerm: log.lastTerm, truncateFrom };
  return batch;
}

/** The write in flight is durable. */
export function onPersisted(s: RaftState, now: number, write: IssuedWrite): void {
  if (write.seq > s.issuedSeq) throw brokenInvariant(`write ${write.seq} ended before it was issued`);
  if (s.inFlight !== null && s.inFlight.seq === write.seq) s.inFlight = null;
  if (write.seq > s.persistedSeq) s.persistedSeq = write.seq;
  if (
    write.lastIndex > s.durableIndex &&
    s.rules.completionConfirms(write.term, s.term, write.lastTerm, s.log.termAt(write.lastIndex))
  ) {
    s.durableIndex = write.lastIndex;
  }
  releaseHeld(s);
  if (s.termDurable) countOwnVote(s, now);
  leaderCommit(s);
}

function release(s: RaftState, { to, message }: HeldMessage): void {
  if (message.type === 'voteReply') sendVote(s, to, message);
  else send(s, to, message);
}

/** Sends the messages whose write is durable. Those of an earlier term are dropped. */
function releaseHeld(s: RaftState): void {
  const { held } = s;
  let kept = 0;
  for (const one of held) {
    if (one.seq > s.persistedSeq) {
      held[kept] = one;
      kept += 1;
    } else if (one.term === s.term) release(s, one);
  }
  while (held.length > kept) held.pop();
}
