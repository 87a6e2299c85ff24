/**
 * The sizes and limits that no option of a replica or a client sets. A simulated run is too short to fill a
 * page of half a million characters, so seeds shrink these (scenarios/replica/size-knobs.ts). Real hosts
 * always have the usual ones. Add a new size here, and not as a constant beside its code.
 */
import { limits } from './errors.ts';

/** These decide the answers of the machine, so all replicas of a group must have the same. */
const ofAnswers = {
  keyBytes: limits.keyBytes,
  /** The most that `setLimits` allows for a value. It must fit into an entry. */
  valueBytesMax: 512 * 1_024,
  sessions: limits.sessions,
  sessionWindow: limits.sessionWindow,
  sessionWaits: limits.sessionWaits,
  keys: limits.keys,
  locksHeld: limits.locksHeld,
  lockQueue: limits.lockQueue,
  lockReentries: limits.lockReentries,
  barriers: limits.barriers,
  barrierParticipants: limits.barrierParticipants,
  barrierOutcomes: limits.barrierOutcomes,
  siblings: limits.siblings,
  keyActors: limits.keyActors,
  /** UTF-16 units in the JSON that a function of a user's machine returns. It must fit into a message. */
  resultUnits: 1_024 * 1_024,
  /** What one such command may write. The quota relies on an entry storing no more than `entryBytes`. */
  commandWriteBytes: limits.entryBytes,
  /** All that it has read, written, deleted and answered, as JSON. It must fit `limits.peerMessageBytes`. */
  outcomeBytes: 14 * 1_024 * 1_024,
};

const others = {
  /** UTF-16 units in a page of a listing or of changes. A message has 4 MiB, and a unit at most 3 bytes. */
  unitsPerAnswer: 512 * 1_024,
  /** Keys in a page of a sorted map. */
  pageKeys: 256,
  /** Longer values are not packed, so that a page of a map is packed in less than a slice. */
  smallUnitsMax: 2_048,
  /** Longer texts leave V8's heap. Shorter ones stay, because a buffer takes some hundred bytes there. */
  inHeapUnitsMax: 1_024,

  entryBytes: limits.entryBytes,
  /** The entry of a user's command names its reads in so many bytes. With more, it depends on all keys. */
  commandReadBytes: 1_024 * 1_024,
  /** Expired deadlines in one entry. So many fit, whatever their names. Others wait a heartbeat. */
  expiriesPerEntry: 4_096,
  /** Waits of silent clients that one entry ends. So many fit beside all that has expired. */
  waitsPerEntry: 16_384,
  watches: limits.watches,
  /** In the history of changes, a long value takes one more place for each run of so many UTF-16 units. */
  unitsPerPlace: 4_096,
  /** Attempts of a client that a replica remembers below the highest: more than a client has in flight. */
  rememberedAttempts: 128,
  /** One boot of a replica serves no more clients than it remembers, because it could serve them twice. */
  rememberedClients: 4_096,

  /** Longer bodies of entries are not packed, so packing a block copies at most one slice. */
  packedBodyMax: 1_024,
  /** The newest entries are still sent, written and applied, so this many blocks of them are not packed. */
  unpackedBlocks: 6,
  /** A backlog of more entries comes from the long log of a large state, so its entries are packed. */
  longBacklogEntries: limits.uncompactedEntries,
  /** When so many appends or chunks have overtaken one, it counts as lost (as in TCP, RFC 5681). */
  overtakesBeforeLoss: 3,
  /**
   * A candidate with more voters asks again those that have not answered. If 2 % of the messages are lost,
   * only one election in eight gets all the answers of a bare majority of 51 servers.
   */
  votersAskedOnce: 9,
  /** With so many segments, recovery writes the whole log into one, or each restart would add another. */
  segmentsMax: 8,

  /** The interval between snapshots, and the limit of the log, before they grow with the state. */
  leastSnapshotEntries: limits.snapshotEveryEntries,
  leastLogEntries: limits.uncompactedEntries,
  /** An entry counts as its command and this many bytes, because the log keeps it in memory as objects. */
  entryOverheadBytes: 1_024,
  /** The log waits for a follower through this many large snapshots. That bounds its bytes. */
  heldBackMax: 2,

  /** Short messages of groups that share one message. So many of 100 bytes fit into `limits.messageBytes`. */
  mostTogether: 10_000,
  /** Bytes in the journal of a host between two checkpoints. */
  journalBytes: 4 * 1_024 * 1_024,
  /** Renewals of a new lock that may be late in a row. With the second one, the adaptive lease has grown. */
  confirmationsMax: 3,
};

export type Sizes = { readonly [Name in keyof typeof ofAnswers | keyof typeof others]: number };

export const usualSizes: Sizes = { ...ofAnswers, ...others };

export function decidesAnswers(name: string): boolean {
  return name in ofAnswers;
}
