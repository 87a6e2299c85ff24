/** Mistakes in taking, sending and restoring snapshots. */
import type { Machine } from '../../core/machine/contract.ts';
import { createMachine, type SlicingMachine } from '../../core/machine/machine.ts';
import { machineRules } from '../../core/machine/rules.ts';
import type { Disk, FileHandle } from '../../core/ports.ts';
import { Replica } from '../../core/replica/replica.ts';
import { machineRule, raftRule, replace, tamperedRaft, type PlantedBug } from './bug.ts';

/** If that change never comes to pass, the replica that restores the snapshot goes by it all the same. */
export const snapshotUncommittedConfig: PlantedBug = {
  id: 'snapshot-uncommitted-config',
  mistake: 'A snapshot holds the latest configuration in the log, which may never be committed.',
  source: 'canonical/raft#250',
  breaks: ['configuration-order', 'election-safety', 'leader-completeness', 'committed-durable'],
  scenarios: ['changes-undone', 'smallest-groups'],
  parts: raftRule({ membersInSnapshot: (_asOfSnapshot, latest) => latest }),
};

/**
 * The last chunk, sent again, starts a new transfer and completes it at once. All that the other chunks held
 * is missing.
 */
export const chunkRetryNewSession: PlantedBug = {
  id: 'chunk-retry-new-session',
  mistake:
    'When the last chunk of a snapshot is sent again, the follower takes that chunk for a whole new snapshot.',
  source: 'openraft 2eccb9e1',
  breaks: ['state-machine-safety', 'process-alive'],
  alsoOff:
    'the checksum of the whole snapshot (snapshotIsWhole), and size and checksum where chunks are told apart (chunkContinues)',
  scenarios: ['snapshot-chunks'],
  parts: raftRule({
    chunkBegins: () => true,
    snapshotIsWhole: () => true,
    chunkContinues: (arriving, chunk) => arriving.index === chunk.index && arriving.term === chunk.term,
  }),
};

/**
 * The follower takes any entry at the snapshot’s last index for the one that the snapshot covers, whatever
 * its term.
 */
export const conflictKeptAtSnapshot: PlantedBug = {
  id: 'conflict-kept-at-snapshot',
  mistake:
    'A follower that receives a snapshot keeps its own entry at the snapshot’s last index, although the terms differ.',
  source: 'hashicorp/raft#704',
  breaks: ['progress', 'state-machine-safety', 'log-matching', 'committed-durable', 'process-alive'],
  scenarios: ['snapshot-chunks', 'follower-behind-snapshot'],
  parts: raftRule({ snapshotMatchesLog: (_snapshotTerm, termAtIndex) => termAtIndex >= 0 }),
};

/** A late copy of a snapshot takes the follower back, and its acknowledged entries are lost. */
export const oldSnapshotTruncates: PlantedBug = {
  id: 'old-snapshot-truncates',
  mistake: 'A follower installs an outdated snapshot, and discards the newer entries of its log.',
  source: 'camunda#6092',
  breaks: ['committed-durable'],
  alsoOff: 'a log that holds the last entry of the snapshot is kept (snapshotMatchesLog)',
  scenarios: ['follower-behind-snapshot', 'duplicated-and-reordered'],
  parts: raftRule({ snapshotIsStale: () => false, snapshotMatchesLog: () => false }),
};

/** Every third snapshot, chosen by its size, cannot be read. */
function forgetful(): Machine {
  const machine = createMachine();
  replace(machine, 'restore', (restore) => (bytes, deadlines) => {
    if (bytes.length % 3 !== 0) restore(bytes, deadlines);
  });
  return machine;
}

/** The machine keeps its old state and goes on with the entries behind the snapshot. */
export const restoreFailureSwallowed: PlantedBug = {
  id: 'restore-failure-swallowed',
  mistake: 'A replica ignores that a snapshot failed to load, and applies further entries to its old state.',
  source: 'atomix#1038',
  breaks: ['state-machine-safety'],
  scenarios: ['follower-behind-snapshot', 'snapshot-chunks'],
  parts: { options: { machine: forgetful } },
};

/** A replica that starts from a snapshot executes a retried request again. */
export const replyMemoNotInSnapshot: PlantedBug = {
  id: 'reply-memo-not-in-snapshot',
  mistake: 'A snapshot lacks the cached responses that prevent a retried request from being executed twice.',
  source: 'curvine#676',
  breaks: ['exactly-once'],
  alsoOff: 'the digest of the state does not cover the replies either',
  scenarios: ['majority-restarts', 'follower-behind-snapshot', 'minority-restarts'],
  parts: machineRule({ sections: ['sessions', 'registers'] }),
};

function withoutDeadlines(group: number): Machine {
  const machine = createMachine(machineRules, group);
  replace(machine, 'restore', (restore) => (bytes, deadlines) => {
    restore(bytes, { arm: () => {}, disarm: (kind, id) => deadlines.disarm(kind, id) });
  });
  return machine;
}

/**
 * If all servers restart, nothing ends any more that a snapshot contains: dead clients keep their locks, and
 * waiting ones are never answered.
 */
export const deadlinesNotRestored: PlantedBug = {
  id: 'deadlines-not-restored',
  mistake:
    'After a snapshot is restored, the timers of its sessions, leases and other deadlines are not started.',
  source:
    'our own: properties checked whether deadlines come too early, and only for leases whether they come too late',
  breaks: ['deadline-not-late', 'lease-not-late'],
  scenarios: ['deadlines-after-restarts'],
  parts: { options: { machine: withoutDeadlines } },
};

/** A machine whose snapshot is one entry older than the index under which it is saved. */
function lagging(): Machine {
  const [machine, behind] = [createMachine(), createMachine()];
  const silent = { arm: () => {}, disarm: () => {}, answer: () => {}, observe: () => {} };
  let last: (() => void) | null = null;
  replace(machine, 'apply', (apply) => (index, command, effects) => {
    last?.();
    last = () => void behind.apply(index, command, silent);
    return apply(index, command, effects);
  });
  replace(machine, 'restore', (restore) => (bytes, deadlines) => {
    last = null;
    behind.restore(bytes, silent);
    restore(bytes, deadlines);
  });
  machine.snapshot = () => behind.snapshot();
  return machine;
}

/**
 * A replica that starts from the snapshot skips one entry. It executes the retry of that request later, at
 * another index than the other replicas.
 */
export const appliedIndexApart: PlantedBug = {
  id: 'applied-index-apart',
  mistake: 'The applied index is saved separately from the state, and is one entry ahead of it.',
  source: 'etcd#13766',
  breaks: ['exactly-once', 'state-machine-safety'],
  scenarios: ['majority-restarts', 'follower-behind-snapshot', 'minority-restarts'],
  parts: { options: { machine: lagging } },
};

function unfrozen(group: number): Machine {
  const machine = createMachine(machineRules, group) as SlicingMachine;
  replace(
    machine,
    'snapshotInSlices',
    (inSlices) =>
      function* (sliceBytes, expectedBytes) {
        yield* inSlices(sliceBytes, expectedBytes);
        return machine.snapshot();
      },
  );
  return machine;
}

/** A replica that starts from the snapshot applies those entries a second time. */
export const snapshotSeesLaterEntries: PlantedBug = {
  id: 'snapshot-sees-later-entries',
  mistake: 'A snapshot includes the effects of later entries, which were applied while it was being taken.',
  source: 'our own: the state is not frozen when the snapshot begins',
  breaks: ['state-machine-safety', 'exactly-once'],
  scenarios: ['snapshot-slices'],
  parts: { options: { machine: unfrozen } },
};

/** Each slice of a snapshot but the first is written one call late. */
function delaySlices(disk: Disk): void {
  const late = new Map<FileHandle, () => void>();
  replace(disk, 'create', (create) => (path) => {
    const file = create(path);
    if (path.includes('snapshot')) late.set(file, () => {});
    return file;
  });
  replace(disk, 'append', (append) => (file, bytes, length) => {
    if (!late.has(file) || disk.size(file) === 0) return append(file, bytes, length);
    late.get(file)!();
    late.set(file, () => append(file, bytes, length));
  });
  replace(disk, 'fsync', (fsync) => (file, token) => {
    fsync(file, token);
    late.get(file)?.();
    late.delete(file);
  });
}

/** A power cut tears the snapshot after the log before it is gone. */
export const lastSliceNotSynced: PlantedBug = {
  id: 'last-slice-not-synced',
  mistake: 'The fsync of a snapshot starts before the last part of the snapshot is written.',
  source: 'our own: an fsync covers only the writes before it',
  breaks: ['committed-durable'],
  scenarios: ['snapshot-slices'],
  parts: {
    make(ports, options) {
      delaySlices(ports.disk);
      return new Replica(ports, options);
    },
  },
};

/** A follower that restarts during the transfer stays behind until the term ends. */
export const snapshotNeverRewinds: PlantedBug = {
  id: 'snapshot-never-rewinds',
  mistake: 'A leader that sends a snapshot ignores a follower that reports fewer bytes of it than before.',
  source: 'logcabin#174',
  breaks: ['progress', 'replication-advances'],
  scenarios: ['snapshot-chunks', 'follower-behind-snapshot'],
  needsVariation: true,
  parts: tamperedRaft((s, node) => {
    replace(node, 'receive', (receive) => (now, from, m) => {
      const holdsLess = m.type === 'snapshotChunkReply' && m.held < (s.progress[from]?.sending?.most ?? 0);
      // The answer to an unknown attempt only shows that the follower is alive.
      return receive(now, from, holdsLess ? { ...m, attempt: -1 } : m);
    });
  }),
};

/** After one lost chunk, the follower stays behind until the term ends. */
export const snapshotNeverRetried: PlantedBug = {
  id: 'snapshot-never-retried',
  mistake: 'A leader that sends a snapshot never notices that the transfer has failed.',
  source: 'dgraph#2707',
  breaks: ['progress', 'replication-advances'],
  scenarios: ['snapshot-chunks', 'follower-behind-snapshot'],
  parts: tamperedRaft((s, node) => {
    replace(node, 'receive', (receive) => (now, from, m) => {
      const progress = s.progress[from];
      if (m.type === 'heartbeatReply' && progress?.mode === 'snapshot') progress.silentSince = 0;
      return receive(now, from, m);
    });
  }),
};

export const damagedSnapshotInstalled: PlantedBug = {
  id: 'damaged-snapshot-installed',
  mistake:
    'A follower installs a snapshot without comparing its checksum, although it was damaged on its way.',
  source: 'our own: a checksum that is sent and never compared',
  breaks: ['state-machine-safety', 'process-alive'],
  scenarios: ['follower-behind-snapshot', 'snapshot-chunks'],
  needsVariation: true,
  parts: raftRule({ snapshotIsWhole: () => true }),
};
