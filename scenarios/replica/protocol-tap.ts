/** Tells the checkers what the messages of replicas show of replication, votes, reads and sessions. */
import type { ClientMessage } from '../../core/client-messages.ts';
import type { GroupMessage } from '../../core/groups/host.ts';
import type { GroupsMessage } from '../../core/groups/post.ts';
import type { ProtocolObservation } from '../../core/observe-traffic.ts';
import type { Envelope } from '../../core/observe.ts';
import type {
  Append,
  AppendReply,
  Heartbeat,
  HeartbeatReply,
  RaftMessage,
  Sleep,
} from '../../core/raft/messages.ts';
import type { ReplicaOptions } from '../../core/replica/options.ts';
import type { MessageTap } from '../../sim/message-tap.ts';

type Message = ClientMessage | RaftMessage | GroupMessage | GroupsMessage;
type Show = (observation: ProtocolObservation, envelope: Envelope) => void;

/** One host's part in one group. */
interface Member {
  /** A round goes to all followers as one object. */
  sentRound: Heartbeat | Sleep | null;
  /** The latest heartbeat or append that arrived, and the event in which it did. */
  heard: Heartbeat | Append | null;
  heardSeq: number;
  /** Where the shortest append of that event ends. A host with several groups gets several at once. */
  leastEnd: number;
  /** The latest read of each client or follower. */
  readonly reads: ({ readonly boot: number; readonly id: number } | undefined)[];
}

export class ProtocolTap implements MessageTap {
  readonly #show: Show;
  readonly #mayUseLease: boolean;
  /** By group and host. */
  readonly #members: Member[][] = [];

  constructor(show: Show, { leaseReads = false }: ReplicaOptions) {
    this.#show = show;
    this.#mayUseLease = leaseReads;
  }

  sent(to: number, message: unknown, e: Envelope): void {
    const m = message as Message;
    switch (m.type) {
      case 'append':
        return this.#show(
          { kind: 'appendSent', follower: to, term: m.term, prev: m.prevIndex, epoch: m.epoch },
          e,
        );
      case 'heartbeat':
      case 'sleep':
        return this.#roundSent(m, e);
      case 'heartbeatReply':
        return this.#heartbeatAnswered(to, m, e);
      case 'appendReply':
        return m.success ? this.#appendAccepted(to, m, e) : this.#appendRejected(to, m, e);
      case 'reply':
        return this.#answered(to, m.boot, m.attempt, e);
      case 'readIndexReply':
        return this.#answered(to, m.boot, m.id, e);
      case 'snapshotChunk': {
        const { term, index, attempt, offset, size } = m;
        return this.#show({ kind: 'chunkSent', follower: to, term, index, attempt, offset, size }, e);
      }
      case 'preVoteReply':
        if (m.granted) this.#show({ kind: 'preVoteGranted', candidate: to, term: m.term }, e);
        return;
      case 'groups':
        for (const one of m.messages) this.sent(to, one, e);
        return;
      case 'group':
        e.group = m.group;
        return this.sent(to, m.message, e);
      default:
    }
  }

  delivered(from: number, message: unknown, e: Envelope): void {
    const m = message as Message;
    switch (m.type) {
      case 'appendReply': {
        const { term, success, index, epoch, boot, repairing } = m;
        return this.#show(
          { kind: 'appendAnswered', follower: from, term, success, index, epoch, boot, repairing },
          e,
        );
      }
      case 'append':
      case 'heartbeat': {
        const member = this.#member(e);
        if (member.heardSeq !== e.seq) member.leastEnd = Infinity;
        if (m.type === 'append') member.leastEnd = Math.min(member.leastEnd, m.prevIndex + m.entries.length);
        member.heard = m;
        member.heardSeq = e.seq;
        return;
      }
      case 'heartbeatReply':
        return this.#show({ kind: 'roundAnswered', follower: from, term: m.term, round: m.round }, e);
      case 'request': {
        const heard = sessionHeardIn(m);
        if (heard !== null) this.#show(heard, e);
        return;
      }
      case 'read':
        return this.#readArrived(from, m.boot, m.attempt, e);
      case 'readIndex':
        return this.#readArrived(from, m.boot, m.id, e);
      case 'snapshotChunkReply': {
        const { term, attempt, held } = m;
        return this.#show({ kind: 'chunkAnswered', follower: from, term, attempt, held }, e);
      }
      case 'groups':
        for (const one of m.messages) this.delivered(from, one, e);
        return;
      case 'group':
        e.group = m.group;
        return this.delivered(from, m.message, e);
      default:
    }
  }

  #roundSent(m: Heartbeat | Sleep, e: Envelope): void {
    const member = this.#member(e);
    if (member.sentRound === m) return;
    member.sentRound = m;
    this.#show({ kind: 'roundSent', term: m.term, round: m.round, asksForSleep: m.type === 'sleep' }, e);
  }

  /** A response that has waited for the disk does not show when the leader was heard. */
  #heartbeatAnswered(leader: number, { term, round }: HeartbeatReply, e: Envelope): void {
    const { heard, heardSeq } = this.#member(e);
    if (heardSeq === e.seq && heard?.type === 'heartbeat' && heard.term === term && heard.round === round)
      this.#show({ kind: 'leaderConfirmed', leader, term }, e);
  }

  #appendAccepted(leader: number, { term, index }: AppendReply, e: Envelope): void {
    const { heard, heardSeq, leastEnd: last } = this.#member(e);
    if (heardSeq === e.seq && heard?.type === 'append' && heard.term === term && index < last)
      this.#show({ kind: 'appendUnderstated', leader, term, last, index }, e);
  }

  #appendRejected(leader: number, { term, index }: AppendReply, e: Envelope): void {
    const { heard, heardSeq } = this.#member(e);
    if (heardSeq === e.seq && heard?.type === 'append' && heard.term === term && heard.prevIndex === index)
      this.#show({ kind: 'appendRejected', leader, term, prev: index }, e);
  }

  #readArrived(reader: number, boot: number, id: number, e: Envelope): void {
    const { reads } = this.#member(e);
    const latest = reads[reader];
    if (latest !== undefined && (boot === latest.boot ? id <= latest.id : boot < latest.boot)) return;
    reads[reader] = { boot, id };
    this.#show({ kind: 'readArrived', reader, mayUseLease: this.#mayUseLease }, e);
  }

  #answered(reader: number, boot: number, id: number, e: Envelope): void {
    const latest = this.#member(e).reads[reader];
    if (latest?.id === id && latest.boot === boot) this.#show({ kind: 'readAnswered', reader }, e);
  }

  #member({ group, node }: Envelope): Member {
    this.#members[group] ??= [];
    const members = this.#members[group];
    members[node] ??= { sentRound: null, heard: null, heardSeq: -1, leastEnd: Infinity, reads: [] };
    return members[node];
  }
}

export function sessionHeardIn(m: ClientMessage): ProtocolObservation | null {
  const { session } = (m.type === 'request' ? (m.command ?? {}) : {}) as { readonly session?: unknown };
  return typeof session === 'number' ? { kind: 'sessionHeard', session } : null;
}
