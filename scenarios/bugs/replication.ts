/** Mistakes in how entries reach the followers, and how they are committed. */
import type { ClientMessage } from '../../core/client-messages.ts';
import type { Ports, Process } from '../../core/ports.ts';
import type { Entry } from '../../core/raft/entry.ts';
import type { Append } from '../../core/raft/messages.ts';
import type { ReplicaOptions } from '../../core/replica/options.ts';
import { Replica } from '../../core/replica/replica.ts';
import { sendWhenTermDurable } from '../../core/raft/sending.ts';
import { heedMessage } from '../../core/raft/sleep.ts';
import type { RaftState, Role } from '../../core/raft/state.ts';
import { answerToAppend, hearLeader } from '../../core/raft/to-leader.ts';
import { raftRule, replace, tamperedRaft, type PlantedBug } from './bug.ts';

/**
 * Figure 8 of the paper: a leader that lacks an entry of an earlier term can still replace it, although a
 * majority holds it.
 */
export const commitPriorTermByCount: PlantedBug = {
  id: 'commit-prior-term-by-count',
  mistake:
    'A leader commits an entry of an earlier term as soon as a majority has it (figure 8 of the Raft paper).',
  source: 'paper figure 8, logcabin#44',
  breaks: ['leader-completeness', 'state-machine-safety'],
  scenarios: ['leader-isolated', 'leader-crash', 'flapping-links'],
  parts: raftRule({ mayCommit: (quorumIndex, commitIndex) => quorumIndex > commitIndex }),
};

/**
 * The follower may lack entries that the leader has committed, or hold others in their place. So it applies a
 * wrong entry, or runs past the end of its log.
 */
export const followerCommitUncapped: PlantedBug = {
  id: 'follower-commit-uncapped',
  mistake:
    "A follower adopts its leader's commit index without capping it at the last entry that is known to match.",
  source: 'copycat#265, scylla#9965',
  breaks: ['state-machine-safety', 'process-alive'],
  scenarios: ['leader-isolated', 'leader-crash'],
  parts: raftRule({
    followerCommitIndex: (leaderCommit) => leaderCommit,
    heartbeatCommitIndex: (leaderCommit) => leaderCommit,
  }),
};

/**
 * Entries behind those of the append may come from another leader, but the leader counts them. (In the cited
 * system this happened on heartbeats. Here heartbeats check no log, so it happens on probes.)
 */
export const matchFromOwnLastIndex: PlantedBug = {
  id: 'match-from-own-last-index',
  mistake:
    'A follower acknowledges its whole log, instead of only the entries up to the end of the AppendEntries.',
  source: 'ratis#1519',
  breaks: ['leader-completeness', 'state-machine-safety', 'committed-durable'],
  alsoOff: 'the hint in a refusal leads the leader to the entry where the logs differ (nextAfterRefusal)',
  scenarios: ['leader-isolated', 'crash-during-fsync'],
  parts: raftRule({
    acknowledgedIndex: (_lastNew, lastIndex) => lastIndex,
    nextAfterRefusal: (_agreed, matchIndex) => matchIndex + 1,
  }),
};

/** An older append that arrives late then removes acknowledged entries. */
export const truncateOnMatch: PlantedBug = {
  id: 'truncate-on-match',
  mistake: 'A follower removes all its entries after prevLogIndex, even if they match those of the leader.',
  source: 'openraft 9540c904',
  breaks: ['committed-durable'],
  alsoOff: 'the refusal to remove committed entries (mayTruncate)',
  scenarios: ['duplicated-and-reordered', 'lossy-and-slow'],
  parts: raftRule({ conflictsWith: () => true, mayTruncate: () => true }),
};

/**
 * A leader takes a refusal as news about what the follower holds, and forgets what the follower has
 * acknowledged. Only an old refusal can say less than was acknowledged, and refusalIsStale filters those out:
 * with that defence the mistake changes nothing.
 */
export const nackLowersMatch: PlantedBug = {
  id: 'nack-lowers-match',
  mistake: 'A rejected AppendEntries lowers the leader’s matchIndex for that follower.',
  source: 'CCF#5326',
  breaks: ['monotonic'],
  alsoOff:
    'a refusal is ignored if it belongs to an earlier attempt, or if the follower has acknowledged that entry since (refusalIsStale)',
  scenarios: ['duplicated-and-reordered', 'lossy-and-slow'],
  parts: raftRule({
    refusalIsStale: () => false,
    matchAfterRefusal: (matchIndex, agreedIndex) => Math.min(matchIndex, agreedIndex),
  }),
};

/**
 * A late or repeated refusal moves nextIndex back, although the follower has acknowledged more since. The
 * leader then sends entries that the follower has, learns nothing new from the answer, and sends them again.
 * The follower gets nothing else until the term ends. With the mistake alone, the next acknowledgement
 * repairs nextIndex. With only the defence off, nothing moves nextIndex back that far.
 */
export const staleNackRewinds: PlantedBug = {
  id: 'stale-nack-rewinds',
  mistake:
    'An outdated rejection of an AppendEntries moves nextIndex back, so the leader resends the same entries again and again.',
  source: 'CCF#3723, etcd#1366',
  breaks: ['progress'],
  alsoOff:
    'an acknowledgement moves nextIndex behind the match even if it says nothing new (acknowledgementCounts)',
  scenarios: ['duplicated-and-reordered', 'lossy-and-slow'],
  parts: raftRule({
    refusalIsStale: () => false,
    nextAfterRefusal: (agreedIndex) => agreedIndex + 1,
    acknowledgementCounts: (acknowledged, matchIndex) => acknowledged > matchIndex,
  }),
};

/**
 * The append carries no entry, is acknowledged, and is sent again with the next heartbeat. If
 * acknowledgements that say nothing new counted too, each copy that the network makes would start another
 * round, and the run would never end.
 */
export const oversizeEntrySendsEmpty: PlantedBug = {
  id: 'oversize-entry-sends-empty',
  mistake:
    'If an entry exceeds the size limit of a batch, the leader sends empty AppendEntries for ever instead of that entry.',
  source: 'copycat#181',
  breaks: ['progress'],
  alsoOff: 'an acknowledgement counts even if it says nothing new (acknowledgementCounts)',
  scenarios: ['slow-follower', 'steady-state'],
  parts: raftRule({
    fitsBatch: (_count, bytes, bytesMax) => bytes <= bytesMax,
    acknowledgementCounts: (acknowledged, matchIndex) => acknowledged > matchIndex,
  }),
};

/**
 * Bytes that were on their way when the leader started again with a follower count for ever. They fill the
 * window, so that at most one append at a time is sent.
 */
export const inflightBytesLeak: PlantedBug = {
  id: 'inflight-bytes-leak',
  mistake:
    'A leader does not reset its count of unacknowledged bytes when it restarts the replication to a follower.',
  source: 'etcd-io/raft e419ba5',
  breaks: ['progress', 'replication-advances', 'keeps-moving'],
  alsoOff: 'one append may always be sent (mayPipeline)',
  scenarios: ['slow-follower', 'lossy-and-slow'],
  parts: raftRule({
    bytesInFlightAfterRestart: (bytes) => bytes,
    mayPipeline: (appends, appendsMax, bytes, bytesMax) => appends < appendsMax && bytes < bytesMax,
  }),
};

/** Every command counts as uncommitted until the leader changes. In the end the leader accepts none. */
export const uncommittedSizeLeak: PlantedBug = {
  id: 'uncommitted-size-leak',
  mistake:
    'A leader’s count of uncommitted bytes is not reduced when entries commit, so in the end it refuses every proposal.',
  source: 'etcd-io/raft a370b6f',
  breaks: ['progress'],
  scenarios: ['slow-follower', 'steady-state'],
  parts: raftRule({ uncommittedAfterCommit: (uncommitted) => uncommitted }),
};

/** Replicas do not use this timer. */
const senderTimer = 40;
/** The delay of the send queue. */
const lagUs = 5_000;

interface Waiting {
  readonly to: number;
  readonly append: Append;
  /** The replica's term when it made the append. */
  readonly term: number;
}

/** Appends wait in a send queue, and are stamped with the term of the moment at which they leave it. */
function sendingLate(ports: Ports, options: ReplicaOptions): Process {
  const waiting: Waiting[] = [];
  let term = 0;
  let sendAll = (): void => {};
  replace(ports.transport, 'send', (send) => {
    sendAll = () => {
      for (const { to, append, term: made } of waiting.splice(0)) {
        const entries = append.entries.map((entry) => (entry.term === made ? { ...entry, term } : entry));
        send(to, { ...append, term, entries });
      }
    };
    return (to, message) => {
      const append = message as Append;
      if (append.type !== 'append') {
        send(to, message);
        return;
      }
      waiting.push({ to, append, term });
      if (waiting.length === 1) ports.timers.set(senderTimer, ports.clock.monotonicUs() + lagUs);
    };
  });
  replace(ports, 'emit', (emit) => (observation, group) => {
    if (observation.kind === 'termChanged' || observation.kind === 'recovered')
      term = (observation as { readonly term: number }).term;
    emit(observation, group);
  });
  const replica = new Replica(ports, options);
  replace(replica, 'wake', (wake) => (key) => (key === senderTimer ? sendAll() : wake(key)));
  return replica;
}

/**
 * A leader that is deposed with appends in its send queue sends them in the new term, which has another
 * leader.
 */
export const oldLeaderStampsNewTerm: PlantedBug = {
  id: 'old-leader-stamps-new-term',
  mistake:
    'A deposed leader sends its queued AppendEntries with the new term instead of the term in which it led.',
  source: 'camunda#5360',
  breaks: ['log-matching', 'committed-durable'],
  scenarios: ['long-pause', 'leader-isolated'],
  parts: { make: sendingLate },
};

/** A leader that accepts appends while it leads removes entries from its own log. */
export const leaderObeysRival: PlantedBug = {
  id: 'leader-obeys-rival',
  mistake: 'A leader accepts AppendEntries from another leader of the same term, and does not step down.',
  source: 'paper 5.2, figure 3',
  breaks: ['leader-append-only', 'committed-durable', 'log-matching'],
  alsoOff:
    'no term has two leaders: a deposed leader stamps its appends with the new term (old-leader-stamps-new-term)',
  scenarios: ['long-pause'],
  parts: {
    ...raftRule({ returnsToFollower: (leaderTerm, currentTerm) => leaderTerm > currentTerm }),
    make: sendingLate,
  },
};

/** As soon as this replica stops leading, it refuses the requests that are still in its log. */
function refusing(ports: Ports, options: ReplicaOptions): Process {
  /** Attempts that the replica accepted and has not answered, with their clients. */
  const unanswered = new Map<string, readonly [client: number, attempt: number]>();
  const { transport, boot } = ports;
  replace(transport, 'send', (send) => (to, message) => {
    const { type, attempt } = message as { readonly type?: string; readonly attempt?: number };
    if (type === 'reply' || type === 'refusal') unanswered.delete(`${to} ${attempt}`);
    send(to, message);
  });
  replace(ports, 'emit', (emit) => (observation, group) => {
    if (observation.kind === 'steppedDown') {
      for (const [client, attempt] of [...unanswered.values()])
        transport.send(client, { type: 'refusal', boot, attempt, code: 'NOT_LEADER', leader: -1 });
    }
    emit(observation, group);
  });
  const replica = new Replica(ports, options);
  replace(replica, 'receive', (receive) => (from, message) => {
    const m = message as ClientMessage;
    if (m.type === 'request' && m.boot === boot) unanswered.set(`${from} ${m.attempt}`, [from, m.attempt]);
    receive(from, message);
  });
  return replica;
}

/** The next leader may still commit what is in the log of a deposed one, so the outcome is not known yet. */
export const lostLeadershipIsFailure: PlantedBug = {
  id: 'lost-leadership-is-failure',
  mistake: 'A proposal whose leader was deposed is reported as failed, not as unknown.',
  source: 'hashicorp/raft#561',
  breaks: ['exactly-once', 'linearizable-register'],
  scenarios: ['leader-isolated', 'long-pause', 'flapping-links', 'lossy-and-slow'],
  parts: { make: refusing },
};

/** Removes the entries after `last`: in memory now, on disk with the next write. */
function rollBackTo(s: RaftState, last: number): void {
  const from = last + 1;
  s.observe?.({ kind: 'logTruncated', from, last: s.log.lastIndex });
  s.log.truncateFrom(from);
  if (s.memberLog.truncateFrom(from)) s.adoptMembers();
  if (from <= s.issuedIndex) s.truncatePending = from;
  s.issuedIndex = Math.min(s.issuedIndex, last);
  s.durableIndex = Math.min(s.durableIndex, last);
}

/** An earlier leader may have committed those entries with the help of this replica. */
export const stepDownDropsUncommittedTail: PlantedBug = {
  id: 'step-down-drops-uncommitted-tail',
  mistake: 'A leader that steps down removes the entries after its commit index from its log.',
  source: 'CCF#5674',
  breaks: ['committed-durable', 'leader-completeness'],
  scenarios: ['follower-behind-snapshot', 'leader-isolated'],
  needsVariation: true,
  parts: tamperedRaft((s) => {
    let { role } = s;
    Object.defineProperty(s, 'role', {
      get: () => role,
      set(next: Role) {
        const stepsDown = role === 'leader' && next === 'follower';
        role = next;
        if (stepsDown && s.log.lastIndex > s.commitIndex) rollBackTo(s, s.commitIndex);
      },
    });
  }),
};

/** A leader that has missed the acknowledgements repeats that append, and the follower stays behind. */
export const appendBelowSnapshotRefused: PlantedBug = {
  id: 'append-below-snapshot-refused',
  mistake: 'A follower rejects AppendEntries that start in the part of its log that it has compacted.',
  // eslint-disable-next-line stormglass/server-names -- a citation
  source: 'RedisLabs/raft#58',
  breaks: ['progress', 'replication-advances'],
  scenarios: ['follower-behind-snapshot', 'transfer-storm'],
  needsVariation: true,
  parts: tamperedRaft((s, node) => {
    replace(node, 'receive', (receive) => (now, from, m) => {
      const isBelow = m.type === 'append' && m.term >= s.term && m.prevIndex < s.log.base;
      if (!isBelow || s.installing !== null) return receive(now, from, m);
      if (s.sleeper !== null && heedMessage(s, s.sleeper, now, from, m)) return true;
      hearLeader(s, now, from, m.term);
      const hintIndex = Math.max(0, m.prevIndex - 1);
      sendWhenTermDurable(s, from, answerToAppend(s, false, m.epoch, m.prevIndex, hintIndex, 0));
      return true;
    });
  }),
};

/** A follower that had acknowledged entries which were later replaced counts for their replacements. */
export const matchSurvivesReelection: PlantedBug = {
  id: 'match-survives-reelection',
  mistake: 'A leader that is elected again keeps the matchIndex values of its earlier term.',
  source: 'copycat#29',
  breaks: ['commits-acknowledged', 'committed-durable'],
  scenarios: ['leader-churn', 'leader-isolated'],
  needsVariation: true,
  parts: tamperedRaft(({ matchIndex }) => replace(matchIndex, 'fill', () => () => matchIndex)),
};

/** A follower writes the removed entries to its disk in place of the new ones. */
export const entryCacheSurvivesTruncation: PlantedBug = {
  id: 'entry-cache-survives-truncation',
  mistake: 'The cache of the most recently used entries is not cleared when the log is truncated.',
  source: 'cockroach#36383',
  breaks: ['log-matching', 'committed-durable', 'state-machine-safety'],
  scenarios: ['leader-churn', 'crash-during-fsync'],
  parts: tamperedRaft(({ log }) => {
    let cached: readonly Entry[] = [];
    replace(log, 'endsWith', (endsWith) => (entries) => {
      cached = entries;
      endsWith(entries);
    });
    replace(log, 'slice', (slice) => (prevIndex, lastIndex) => {
      const isCached = cached[0]?.index === prevIndex + 1 && cached.length === lastIndex - prevIndex;
      if (!isCached) cached = slice(prevIndex, lastIndex);
      return cached;
    });
  }),
};
