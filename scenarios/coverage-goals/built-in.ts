/**
 * Coverage goals: what a campaign must have seen for its verdict to mean anything. A coverage goal is an
 * observation, or a short pattern of observations. It does not check right or wrong.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { limits } from '../../core/errors.ts';
import { LogOrder } from '../../properties/run/log-order.ts';
import { Leaders } from '../../properties/run/leaders.ts';
import type { WorldStats } from '../../sim/world-spec.ts';
import { registerGoals } from '../engine/author/goal-named.ts';
import { barrierGoals } from './barriers.ts';
import { cancelGoals } from './cancels.ts';
import { watchGoals } from './watches.ts';
import { leaderLeaseGoals } from './leader-leases.ts';
import { leaseGoals } from './leases.ts';
import { limitGoals } from './limits.ts';
import { holderGoals } from './lock-holders.ts';
import { memberGoals } from './members.ts';
import { follow, coverageGoal, seen, type On, type CoverageGoal } from '../engine/author/coverage-goal.ts';

/** A coverage goal that watches all groups of a run together. */
function goalAcross(
  name: string,
  sentence: string,
  watch: (hit: () => void, stats: () => WorldStats) => On,
): CoverageGoal {
  return { ...coverageGoal(name, sentence, watch), acrossGroups: true };
}

function duringSnapshot(name: string, sentence: string, kind: 'applied' | 'crashed'): CoverageGoal {
  return coverageGoal(name, sentence, (hit) => {
    const taking = new Set<number>();
    return {
      snapshotBegun: (_, e) => void taking.add(e.node),
      snapshotTaken: (_, e) => void taking.delete(e.node),
      recovered: (_, e) => void taking.delete(e.node),
      [kind](_: unknown, e: Envelope) {
        if (taking.has(e.node)) hit();
      },
    };
  });
}

class LeadersOfGroups {
  readonly #groups = new Map<number, Leaders>();
  readonly on = follow(this, Leaders.kinds);

  observe(observation: ObservationOf<(typeof Leaders.kinds)[number]>, e: Envelope): void {
    let ofGroup = this.#groups.get(e.group);
    if (ofGroup === undefined) this.#groups.set(e.group, (ofGroup = new Leaders()));
    // A crash of a host stops its replicas in all groups.
    if (observation.kind === 'crashed') for (const one of this.#groups.values()) one.observe(observation, e);
    else ofGroup.observe(observation, e);
  }

  /** The hosts that lead a group. */
  get hosts(): readonly number[] {
    return [...this.#groups.values()].map(({ current }) => current).filter((host) => host >= 0);
  }
}

/** Error codes of commands that exceed a limit. */
const limitCodes: ReadonlySet<string> = new Set([
  'LOG_FULL',
  'TOO_MANY_PROPOSALS',
  'UNCOMMITTED_FULL',
  'ENTRY_TOO_LARGE',
]);

/** The longest election timeout. A longer stall outlasts an election. */
const ELECTION_MAX_US = 300_000;

/** The built-in coverage goals, with the names that a scenario uses. */
export const builtInGoals: readonly CoverageGoal[] = [
  seen('leader-elected', 'A leader was elected.', 'leaderElected'),
  seen('damage-found', 'A server found corrupted data on its disk.', 'damageFound'),
  seen(
    'repaired',
    'A server that had lost acknowledged data finished its repair, and rejoined the cluster.',
    'rejoined',
  ),
  seen('snapshot-damaged', 'A server found a damaged snapshot.', 'damageFound', { code: 'SNAPSHOT_CORRUPT' }),
  seen(
    'snapshot-rewritten',
    'A running server found its snapshot damaged, and rewrote it.',
    'snapshotRewritten',
  ),
  coverageGoal(
    'crashed-in-repair',
    'A server went down while it repaired its log, and resumed the repair after its restart.',
    (hit) => {
      const repairing = new Set<number>();
      return {
        recovered(o, e) {
          if (o.repairing && repairing.has(e.node)) hit();
          if (o.repairing) repairing.add(e.node);
        },
        rejoined: (_o, e) => void repairing.delete(e.node),
      };
    },
  ),
  seen('disk-failed', 'A server stopped because its disk failed.', 'stopped', { code: 'DISK_FAILED' }),
  seen('disk-was-full', 'A disk refused an operation because it was full.', 'diskRefused', {
    code: 'ENOSPC',
  }),
  coverageGoal('re-elected', 'There was more than one successful leader election.', (hit) => {
    let any = false;
    return {
      leaderElected() {
        if (any) hit();
        any = true;
      },
    };
  }),
  seen(
    'leader-deposed-uncommitted',
    'A leader stepped down while it had uncommitted entries of its own.',
    'steppedDown',
    (o) => o.uncommitted > 0,
  ),
  seen(
    'stepped-down-without-quorum',
    'A leader stepped down because it no longer heard from a majority.',
    'steppedDown',
    {
      reason: 'check-quorum',
    },
  ),
  coverageGoal('two-leaders', 'Two servers acted as leader at the same time, in different terms.', (hit) => {
    const leaders = new Leaders();
    return {
      ...follow(leaders, Leaders.kinds),
      leaderElected(o, e) {
        if (leaders.any) hit();
        leaders.observe(o, e);
      },
    };
  }),
  coverageGoal('vote-split', 'Two servers were candidates in the same term.', (hit) => {
    let term = 0;
    let candidate = -1;
    return {
      campaigned(o, e) {
        if (o.pre) return;
        if (o.term === term && candidate !== e.node) hit();
        if (o.term >= term) {
          term = o.term;
          candidate = e.node;
        }
      },
    };
  }),
  seen(
    'read-at-leader',
    'A leader served a read after it had confirmed its leadership with a round of heartbeats.',
    'readServed',
    (o) => o.leading && o.byLease !== true,
  ),
  seen(
    'read-at-follower',
    'A follower served a read after it had asked the leader for its commit index (ReadIndex).',
    'readServed',
    (o) => !o.leading,
  ),
  coverageGoal('leadership-transferred', 'A leadership transfer succeeded.', (hit) => {
    const reported = new Map<number, number>();
    return {
      campaigned(o, e) {
        if (o.byTransfer) reported.set(e.node, o.term);
      },
      leaderElected(o, e) {
        if (reported.get(e.node) === o.term) hit();
      },
    };
  }),
  seen(
    'transfer-given-up',
    'A leadership transfer failed, and the old leader remained the leader.',
    'transferGivenUp',
  ),
  seen(
    'snapshot-resumed',
    'The transfer of a snapshot resumed where it had stopped.',
    'snapshotAttempt',
    (o) => o.offset > 0,
  ),
  seen(
    'snapshot-begun-anew',
    'The transfer of a snapshot restarted from the beginning, because the follower had none of it stored.',
    'snapshotAttempt',
    {
      offset: 0,
    },
  ),
  seen(
    'snapshot-superseded',
    'A newer snapshot replaced one that was still being received.',
    'snapshotSuperseded',
  ),
  seen('read-refused', 'A read was refused because a replica had too many pending reads.', 'refused', {
    code: 'TOO_MANY_READS',
  }),
  seen(
    'uncommitted-full',
    'A leader refused a command because its uncommitted entries had reached their size limit.',
    'refused',
    {
      code: 'UNCOMMITTED_FULL',
    },
  ),
  seen('log-truncated', 'Entries were removed from the end of a log.', 'logTruncated'),
  seen('snapshot-taken', 'A replica took a snapshot and compacted its log.', 'snapshotTaken'),
  duringSnapshot(
    'applied-during-snapshot',
    'A replica applied entries while it was in the middle of taking a snapshot.',
    'applied',
  ),
  duringSnapshot(
    'crashed-during-snapshot',
    'A server went down while it was in the middle of taking a snapshot.',
    'crashed',
  ),
  seen('snapshot-installed', "A leader's snapshot was installed on a follower.", 'snapshotRestored', {
    from: 'leader',
  }),
  seen('restarted-from-snapshot', 'A replica restarted from a snapshot on its disk.', 'snapshotRestored', {
    from: 'disk',
  }),
  goalAcross('crashed-in-fsync', 'A host went down with an fsync in flight.', (hit, stats) => {
    // The world already counts fsyncs in flight. Counting them here would mean to watch each one.
    let before = 0;
    return {
      crashed() {
        const { crashesInFsync } = stats();
        if (crashesInFsync > before) hit();
        before = crashesInFsync;
      },
    };
  }),
  coverageGoal(
    'torn-tail-cut',
    'After a power cut, recovery kept less of the log than had been written.',
    (hit) => {
      const written: number[] = [];
      const cut: boolean[] = [];
      return {
        recordsWritten(o, e) {
          written[e.node] = o.lastIndex;
        },
        logTruncated(o, e) {
          written[e.node] = Math.min(written[e.node] ?? 0, o.from - 1);
        },
        crashed(o, e) {
          cut[e.node] = o.power;
        },
        recovered(o, e) {
          const last = o.base + o.terms.length;
          if (cut[e.node] === true && last < (written[e.node] ?? 0)) hit();
          written[e.node] = last;
          cut[e.node] = false;
        },
      };
    },
  ),
  coverageGoal('fsync-outlasted-election', 'An fsync took longer than an election timeout.', (hit) => {
    const startedAt: number[] = [];
    return {
      fsyncStarted(_o, e) {
        startedAt[e.node] = e.at;
      },
      fsynced(_o, e) {
        if (e.at - (startedAt[e.node] ?? e.at) > ELECTION_MAX_US) hit();
      },
    };
  }),
  coverageGoal('leader-paused', 'The leader was paused, and resumed.', (hit) => {
    const leaders = new Leaders();
    return {
      ...follow(leaders, Leaders.kinds),
      paused(_o, e) {
        if (leaders.termOf(e.node) > 0) hit();
      },
    };
  }),
  ...memberGoals,
  seen(
    'reply-remembered',
    'A retried request got the cached response instead of being executed again.',
    'applied',
    (o) => o.repeated,
  ),
  seen(
    'proposal-refused',
    'A leader refused a command because of a limit, such as the number of pending proposals.',
    'refused',
    (o) => limitCodes.has(o.code),
  ),
  seen('redirected', 'A server refused a request because it was not the leader.', 'refused', {
    code: 'NOT_LEADER',
  }),
  seen(
    'operation-unknown',
    'A client gave up without knowing whether its operation had taken effect.',
    'completed',
    { outcome: 'info' },
  ),
  seen(
    'operation-failed',
    'A client gave up, and its operation had certainly not taken effect.',
    'completed',
    { outcome: 'fail' },
  ),
  seen('lock-granted', 'A lock was granted.', 'lockGranted'),
  seen('lock-queued', 'A request waited for a lock.', 'lockQueued'),
  seen(
    'granted-from-queue',
    'A lock was granted to a request that had waited.',
    'lockGranted',
    (o) => o.queuedAt > 0,
  ),
  seen('lock-reentered', 'A client acquired a lock that it already held.', 'lockReentered'),
  seen('lease-expired', 'The lease of a lock ran out.', 'lockFreed', { reason: 'expired' }),
  seen('lock-freed-with-session', 'A lock was freed because the session of its holder ended.', 'lockFreed', {
    reason: 'session-ended',
  }),
  seen('waiter-timed-out', 'A request timed out while it waited for a lock.', 'lockWaitEnded', {
    reason: 'timeout',
  }),
  ...cancelGoals,
  ...watchGoals,
  seen('waiter-died', 'The session of a client ended while the client waited for a lock.', 'lockWaitEnded', {
    reason: 'session-ended',
  }),
  seen(
    'stale-token-refused',
    'A write was refused because its fencing token was not that of the current lock holder.',
    'fenceChecked',
    { passed: false },
  ),
  ...holderGoals,
  ...leaseGoals,
  ...leaderLeaseGoals,
  ...barrierGoals,
  ...limitGoals,
  seen('session-expired', 'The session of a client expired.', 'sessionEnded', { reason: 'expired' }),
  seen(
    'session-lost-at-work',
    'A client lost its session while a request was under way.',
    'completed',
    (o) =>
      o.outcome === 'info' && (o.value as { readonly error?: unknown } | null)?.error === 'SESSION_NOT_OPEN',
  ),
  coverageGoal('sessions-full', 'The maximum number of client sessions was open.', (hit) => {
    const open = new Set<number>();
    const order = new LogOrder();
    return {
      sessionOpened(o, e) {
        if (!order.isFirst(o.index, e.seq)) return;
        open.add(o.session);
        if (open.size >= limits.sessions) hit();
      },
      sessionEnded(o, e) {
        if (order.isFirst(o.index, e.seq)) open.delete(o.session);
      },
    };
  }),
  seen('session-closed', 'A client closed its session.', 'sessionEnded', { reason: 'closed' }),
  goalAcross(
    'groups-led-apart',
    'Two Raft groups had their leaders on different hosts at the same time.',
    (hit) => {
      const leaders = new LeadersOfGroups();
      return {
        ...leaders.on,
        leaderElected(o, e) {
          leaders.observe(o, e);
          if (new Set(leaders.hosts).size > 1) hit();
        },
      };
    },
  ),
  goalAcross('crash-deposed-two', 'The crash of one host stopped the leaders of two Raft groups.', (hit) => {
    const leaders = new LeadersOfGroups();
    return {
      ...leaders.on,
      crashed(o, e) {
        if (leaders.hosts.filter((host) => host === e.node).length > 1) hit();
        leaders.observe(o, e);
      },
    };
  }),
  goalAcross('fsync-shared', 'One fsync covered the writes of several Raft groups.', (hit) => {
    let lastEvent = -1;
    return {
      journaled(_o, { seq }) {
        if (seq === lastEvent) hit();
        lastEvent = seq;
      },
    };
  }),
  goalAcross(
    'journal-restored',
    "A write that a Raft group's own file had lost was restored from the journal that all groups of the host share.",
    (hit) => ({
      journalReplayed({ restored }) {
        if (restored > 0) hit();
      },
    }),
  ),
  goalAcross('journal-damaged', 'A host found damage in the journal that its Raft groups share.', (hit) => ({
    journalReplayed({ damaged }) {
      if (damaged) hit();
    },
  })),
  goalAcross(
    'journal-failed',
    'A disk error hit the journal that the Raft groups of a host share.',
    (hit) => ({
      journalFailed: () => hit(),
    }),
  ),
  seen('siblings-kept', 'A key had several concurrent values.', 'siblingsWritten', (o) => o.kept.length > 1),
  seen('values-merged', 'Concurrent values were merged.', 'siblingsWritten', (o) => o.merged.length > 0),
  seen(
    'key-deleted',
    'A delete left a tombstone.',
    'siblingsWritten',
    (o) => o.operation === 'delete' && o.kept.length === 0,
  ),
  seen(
    'write-rejected',
    'A write was refused because of a concurrent write.',
    'completed',
    (o) => typeof o.value === 'object' && o.value !== null && 'rejected' in o.value,
  ),
  // A group's first command is stale, too, because the log must first name the machine.
  seen(
    'outcome-stale',
    'The leader had to run a command of a state machine again.',
    'commandStale',
    (o) => o.index > 20,
  ),
  seen('healed', 'The run reached the recovery that follows its fault phase.', 'healed'),
];

registerGoals(builtInGoals);
