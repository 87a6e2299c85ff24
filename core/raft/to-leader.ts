/** A follower's steps for every message of its leader, and its acknowledgements. */
import { brokenInvariant } from '../assert.ts';
import type { AppendReply } from './messages.ts';
import { becomeFollower, rearmElection } from './roles.ts';
import { hold, send } from './sending.ts';
import type { RaftState } from './state.ts';

/** A repair of this replica (repair.ts). */
export interface OwnRepair {
  /** The repair ends when the log is durable up to here; 0 until the leader has answered. */
  index: number;
  /** When the leader was asked last. */
  askedAt: number;
}

/** Accepts a message of this term's leader: no other candidate gets a vote for a while. */
export function hearLeader(s: RaftState, now: number, from: number, term: number): void {
  if (s.rules.returnsToFollower(term, s.term, s.role === 'follower'))
    becomeFollower(s, now, term, from, 'append-of-leader');
  s.leader = from;
  s.isNeeded = false;
  s.quietUntil = now + s.timings.electionMinUs;
  rearmElection(s, now);
  if (s.repair !== null) askForRepair(s, now, s.repair);
}

/** Asks the leader to confirm the repair, once per heartbeat interval until it answers. */
function askForRepair(s: RaftState, now: number, repair: OwnRepair): void {
  if (repair.index > 0 || s.leader < 0) return;
  if (repair.askedAt >= 0 && now - repair.askedAt < s.timings.heartbeatUs) return;
  repair.askedAt = now;
  send(s, s.leader, { type: 'repair', boot: s.boot });
}

export function answerToAppend(
  s: RaftState,
  success: boolean,
  epoch: number,
  index: number,
  hintIndex: number,
  hintTerm: number,
): AppendReply {
  const { term, boot } = s;
  const repairing = s.repair !== null;
  return { type: 'appendReply', term, success, epoch, index, hintIndex, hintTerm, boot, repairing };
}

/** Tells the leader that the logs agree up to `index`, once that is durable. */
export function acknowledge(s: RaftState, to: number, index: number): void {
  const reply = answerToAppend(s, true, 0, index, 0, 0);
  if (s.rules.acknowledgementMayLeave(index, s.durableIndex, s.termDurable)) send(s, to, reply);
  else {
    const seq = s.coveringSeq;
    if (seq <= s.persistedSeq)
      throw brokenInvariant(`entry ${index} is not durable, and no write will make it so`);
    holdAcknowledgement(s, to, reply, seq);
  }
}

/**
 * An acknowledgement covers all entries before it, so of those that wait for one write only the last is sent.
 */
function holdAcknowledgement(s: RaftState, to: number, reply: AppendReply, seq: number): void {
  const last = s.held.at(-1);
  if (last !== undefined && last.seq === seq && last.to === to && last.term === s.term) {
    const { message } = last;
    if (message.type === 'appendReply' && message.success && message.index <= reply.index) s.held.pop();
  }
  hold(s, to, reply, seq);
}
