/** Mistakes with disks: what is not durable yet, and what has rotted. */
import { Replica } from '../../core/replica/replica.ts';
import { raftRule, replace, tamperedRaft, type PlantedBug } from './bug.ts';
import { goodPart, logOnDisk, misreadSegments, reviveTruncatedTail } from './misread-log.ts';

/** The acknowledgement counts towards a majority, although a power cut can still lose the entry. */
export const followerAcksBeforeFsync: PlantedBug = {
  id: 'follower-acks-before-fsync',
  mistake: 'A follower acknowledges entries before its fsync has finished.',
  source: 'yugabyte#32875',
  breaks: ['committed-durable'],
  scenarios: ['crash-during-fsync', 'torn-tail', 'steady-state'],
  parts: raftRule({ acknowledgementMayLeave: () => true }),
};

/** The leader and a minority count as a majority, but a power cut of the leader loses its entry. */
export const leaderAcksBeforeFsync: PlantedBug = {
  id: 'leader-acks-before-fsync',
  mistake: 'The leader counts its own copy of an entry towards the majority before its fsync has finished.',
  source: 'etcd#14370',
  breaks: ['committed-durable'],
  scenarios: ['crash-during-fsync', 'torn-tail'],
  parts: raftRule({ leaderMatchIndex: (_durable, lastIndex) => lastIndex }),
};

/**
 * Entries were replaced while they were being written. The completion of that write confirms the new entries,
 * which are not on disk yet.
 */
export const storageAckAba: PlantedBug = {
  id: 'storage-ack-aba',
  mistake:
    'When a disk write completes, its entries count as durable even if they were replaced by others in the meantime.',
  source: 'etcd-io/raft rawnode.go',
  breaks: ['committed-durable'],
  scenarios: ['crash-during-fsync'],
  parts: raftRule({ completionConfirms: () => true }),
};

/**
 * After a failed fsync the operating system takes the pages for clean, although they were never written. A
 * second fsync therefore succeeds, and changes nothing: acknowledged entries are lost with the next power
 * cut.
 */
export const fsyncErrorIgnored: PlantedBug = {
  id: 'fsync-error-ignored',
  mistake: 'A replica goes on after a failed fsync as if it had succeeded.',
  // eslint-disable-next-line stormglass/server-names -- a citation
  source: 'PostgreSQL, "fsyncgate" 2018; Rebello and others, ATC 2020',
  breaks: ['committed-durable', 'vote-once', 'election-safety', 'monotonic'],
  scenarios: ['fsync-errors'],
  parts: {
    make(ports, options) {
      const replica = new Replica(ports, options);
      replace(replica, 'synced', (synced) => (token) => synced(token, null));
      return replica;
    },
  },
};

/**
 * The replica loses entries that it had acknowledged, and its term and vote with them. It goes on as a
 * follower that is merely behind.
 */
export const corruptCutAsTorn: PlantedBug = {
  id: 'corrupt-cut-as-torn',
  mistake:
    'Recovery truncates the log at its first bad record as if a crash had torn it, even if that record was acknowledged and corrupted later.',
  source:
    'Alagappan and others, Protocol-Aware Recovery, FAST 2018, section 2.3: ZooKeeper, LogCabin and etcd among others',
  breaks: ['committed-durable', 'vote-once', 'monotonic', 'leader-completeness', 'election-safety'],
  scenarios: ['corrupt-minority'],
  parts: {
    make(ports, options) {
      misreadSegments(ports, goodPart);
      return new Replica(ports, options);
    },
  },
};

/** A candidate that lacks committed entries gets its majority from a replica that has lost them too. */
export const repairingVotes: PlantedBug = {
  id: 'repairing-votes',
  mistake: 'A replica that has lost log entries to corruption votes before its log is repaired.',
  source: 'Alagappan and others, Protocol-Aware Recovery, FAST 2018, table 1 (truncation)',
  breaks: [
    'leader-completeness',
    'state-machine-safety',
    'committed-durable',
    'linearizable-register',
    'exactly-once',
    'repair-abstains',
  ],
  scenarios: ['copies-on-bad-disks', 'corrupt-minority'],
  parts: raftRule({ mayVoteInRepair: () => true }),
};

/**
 * The leader takes the missing entries for acknowledged and the follower’s refusals for old ones, so the
 * follower never catches up.
 */
export const repairMatchKept: PlantedBug = {
  id: 'repair-match-kept',
  mistake: 'The leader keeps the old matchIndex of a follower that has lost entries of its log.',
  source: 'our own: matchIndex as a follower had it before it was repaired',
  breaks: ['progress'],
  scenarios: ['corrupt-minority'],
  parts: raftRule({ matchAfterRepair: (match) => match }),
};

/** The replica votes again with a log that lacks what it had acknowledged. */
export const rejoinsAtOnce: PlantedBug = {
  id: 'rejoins-at-once',
  mistake: 'A replica with a damaged log ends its repair before it has received the lost entries again.',
  source: 'a mechanical mutant of Stormglass',
  breaks: ['repair-abstains'],
  scenarios: ['copies-on-bad-disks'],
  parts: raftRule({ mayRejoin: () => true }),
};

/** The log's next segment rests on the snapshot, and may survive a power cut without it. */
export const snapshotFolderNotSynced: PlantedBug = {
  id: 'snapshot-folder-not-synced',
  mistake: 'A snapshot counts as durable after its rename, without an fsync of its folder.',
  source: 'ClickHouse#111339',
  breaks: ['committed-durable', 'process-alive'],
  scenarios: ['one-node', 'disk-full'],
  needsVariation: true,
  parts: {
    make(ports, options) {
      const { disk } = ports;
      let isSnapshot = false;
      replace(disk, 'rename', (rename) => (from, to) => {
        rename(from, to);
        isSnapshot = to.includes('snapshot-');
      });
      // An fsync of the parent takes as long, and does not cover the name.
      replace(disk, 'fsyncFolder', (sync) => (folder, token) => sync(isSnapshot ? '' : folder, token));
      return new Replica(ports, options);
    },
  },
};

/** The log then ends in an old term, so the replica votes for a candidate that lacks committed entries. */
export const replayRevivesTruncatedTail: PlantedBug = {
  id: 'replay-revives-truncated-tail',
  mistake:
    'Recovery skips a truncation of the log that starts within the snapshot, so removed entries after the snapshot come back.',
  source: 'etcd#22442',
  breaks: ['recovery-rehearsed', 'log-matching', 'leader-completeness', 'committed-durable'],
  scenarios: ['changes-undone', 'leader-churn'],
  needsVariation: true,
  parts: {
    make(ports, options) {
      reviveTruncatedTail(ports);
      return new Replica(ports, options);
    },
  },
};

/** A replica that restarts before its next write can vote again in the same term. */
export const newSegmentLacksVote: PlantedBug = {
  id: 'new-segment-lacks-vote',
  mistake: 'The file that replaces the log at a compaction has the term, but not the vote.',
  source: 'etcd#1826',
  breaks: ['vote-once'],
  scenarios: ['leader-crash', 'follower-behind-snapshot'],
  // Raft hands each batch its vote. The replica asks for it only when it replaces the log.
  parts: tamperedRaft((_s, node) => Object.defineProperty(node, 'votedFor', { value: -1 })),
};

/** A replica that crashed while it installed a snapshot believes in commits beyond the end of its log. */
export const logBehindSnapshotKept: PlantedBug = {
  id: 'log-behind-snapshot-kept',
  mistake: 'Recovery keeps a log that ends before the newest snapshot.',
  source: 'canonical/raft#199, ClickHouse#31150',
  breaks: ['process-alive', 'committed-durable'],
  scenarios: ['torn-tail'],
  needsVariation: true,
  parts: {
    make(ports, options) {
      const found = logOnDisk(ports);
      const keepsLog = tamperedRaft((s) => {
        const { base = Infinity, baseTerm = 0, entries = [] } = found() ?? {};
        const lastIndex = base + entries.length;
        if (lastIndex >= s.log.base) return;
        s.log.reset(lastIndex, entries.at(-1)?.term ?? baseTerm);
        s.issuedIndex = lastIndex;
        s.durableIndex = lastIndex;
      });
      return new Replica(ports, { ...options, ...keepsLog.options });
    },
  },
};
