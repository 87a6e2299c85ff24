/**
 * The messages of other people's Rafts, as they are read in the simulated network. Null means that a message
 * does not have the field. Indexes are those of the program, so its first entry may be 0 or 1.
 */
import type { EntryFacts, RaftNote } from './observe-notes.ts';

export type RaftMessage = { term: number; group: string | null } & (
  | { type: 'RequestVote'; isPreVote: boolean; lastIndex: number | null; lastTerm: number | null }
  /** `term` is that of its request, if that is known. */
  | { type: 'VoteReply'; isPreVote: boolean; isGranted: boolean }
  | {
      type: 'AppendEntries';
      prevIndex: number | null;
      prevTerm: number | null;
      entries: readonly EntryFacts[];
      commit: number | null;
    }
  /** `upTo` is the last index of the request that it answers. */
  | { type: 'AppendReply'; isSuccess: boolean; upTo: number | null }
  /** `part` is a digest of its content, which tells the chunks of one snapshot apart. */
  | { type: 'InstallSnapshot'; lastIndex: number; part?: number }
);

export type MessageOf<T extends RaftMessage['type']> = Extract<RaftMessage, { type: T }>;

/** A reason why a message may not mean what it seems to. */
export type MessageDoubt = 'pre-vote' | 'groups' | 'indexes' | 'commands';

/** A message breaks a rule of the paper. That is no violation yet, but it often explains a later one. */
export type Breach = {
  rule:
    | 'second-vote'
    | 'older-log'
    | 'lost-entries'
    | 'no-majority'
    | 'early-commit'
    | 'old-term-commit'
    | 'no-check';
  /** A sentence about the sender, without its full stop. */
  words: string;
  /** The first and the last index that it puts at risk. Null: it concerns an election. */
  entries: readonly [number, number] | null;
  /** The numbers of the earlier messages that show it. */
  because: readonly number[];
  /**
   * For a vote for an older log: the vote would be right if the voter had lost the end of its log, and
   * something has happened that can cause such a loss. @internal
   */
  suggestsLoss?: boolean;
};

/** A reply shows that the term of its sender has fallen. */
export type FallenTerm = {
  from: number;
  to: number;
  /** The numbers of earlier messages: first the one with the higher term, and last the request. */
  because: readonly number[];
};

/** What a message means among those of its own address alone, such as the path of its WebSocket. */
export type ReadingApart = {
  /** Its group is named after the address. */
  message: RaftMessage;
  shows: readonly RaftNote[];
  doubt: MessageDoubt | null;
  /** Whether each replica has so far asked each peer at one address only, as it would in a single group. */
  mayNamePeers: boolean;
};

/** All bytes that a host has written to its disk so far, and up to which of them an fsync has completed. */
export type DiskWrites = { readonly writtenBytes: number; readonly syncedBytes: number };

/** Counts of the run so far, at the moment when a replica reads a message. */
export type TrafficSoFar = {
  /** The messages to this replica that Stormglass could not read. */
  readonly unreadable: number;
  /** The messages of any kind from this replica to the sender. */
  readonly replies: number;
};

/** `number` counts the messages of the run. */
export type MessageObservation =
  | {
      kind: 'raftSent';
      number: number;
      /** If this is the sender itself, several replicas share its host, and the message shows nothing. */
      to: number;
      message: RaftMessage;
      /** `HTTP`, `WebSocket`, `TCP`, `UDP` or `gRPC`. */
      transport: string;
      /** The end of its connection that listens, or the receiver of its datagram. */
      server: { host: number; port: number };
      /** The notes that a replica in this state would have made. */
      shows: readonly RaftNote[];
      doubt: MessageDoubt | null;
      breach: Breach | null;
      /** @internal */
      fall?: FallenTerm;
      /**
       * Present while the addresses of the run may stand for several groups. `shows` then holds only if a
       * later message comes without this field.
       */
      apart?: ReadingApart;
      /** The program's lines that sent it, the innermost first. Only recorded runs have them. */
      lines: readonly string[];
      disk?: DiskWrites;
    }
  | {
      kind: 'raftGot';
      number: number;
      from: number;
      message: RaftMessage;
      disk?: DiskWrites;
      traffic?: TrafficSoFar;
    };
