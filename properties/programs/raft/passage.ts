/** One message of a user's Raft on its way from one member to another. */
import type { MessageOf, RaftMessage } from '../../../core/observe-messages.ts';

export interface Passage<M extends RaftMessage = RaftMessage> {
  readonly number: number;
  readonly from: number;
  readonly to: number;
  readonly message: M;
  readonly sentUs: number;
  /** Infinity until its receiver reads it. */
  readUs: number;
  /** Whether its receiver has also got a message that Stormglass cannot read, since the one before it. */
  followsUnreadable: boolean;
}

/** The messages that only a leader sends. */
export type OfLeader = MessageOf<'AppendEntries' | 'InstallSnapshot'>;

export function isOfLeader(message: RaftMessage): message is OfLeader {
  return message.type === 'AppendEntries' || message.type === 'InstallSnapshot';
}

/** The last index that a request covers. -Infinity: it names none, as the heartbeats of etcd. */
export function endOf(request: OfLeader): number {
  if (request.type === 'InstallSnapshot') return request.lastIndex;
  return request.entries.at(-1)?.index ?? request.prevIndex ?? -Infinity;
}
