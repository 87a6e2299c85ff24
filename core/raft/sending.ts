/** Sends messages, each as soon as what it says is durable. */
import type { RaftMessage, VoteReply } from './messages.ts';
import type { RaftState } from './state.ts';

export function send(s: RaftState, to: number, message: RaftMessage): void {
  s.outbox.add(to, message);
}

/** Sends the answer to a candidate. A vote counts as given when it is sent. */
export function sendVote(s: RaftState, to: number, reply: VoteReply): void {
  if (reply.granted) s.observe?.({ kind: 'voted', term: reply.term, candidate: to });
  send(s, to, reply);
}

/** Sends a message that names the current term once that term is durable; usually it already is. */
export function sendWhenTermDurable(s: RaftState, to: number, message: RaftMessage): void {
  if (s.termDurable) return send(s, to, message);
  // During a long fsync every heartbeat and pre-vote adds an answer. Only the last one to each replica
  // matters.
  if (message.type === 'heartbeatReply' || message.type === 'preVoteReply') {
    const { type } = message;
    s.held = s.held.filter((held) => held.to !== to || held.message.type !== type);
  }
  hold(s, to, message, s.hardPending ? s.issuedSeq + 1 : s.hardSeq);
}

/** Keeps a message until write `seq` is durable. */
export function hold(s: RaftState, to: number, message: RaftMessage, seq: number): void {
  // V8 does not inline `push` here (see RaftLog.append).
  s.held[s.held.length] = { seq, term: s.term, to, message };
}
