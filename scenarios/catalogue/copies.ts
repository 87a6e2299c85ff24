/** Faults of the network and of disks together. */
import { caughtUpFirst } from '../../properties/raft/members/caught-up-first.ts';
import { repairAbstains } from '../../properties/raft/repair-abstains.ts';
import { crashes } from '../../sim/faults/nemesis/crashes.ts';
import { damage } from '../../sim/faults/nemesis/disk-trouble.ts';
import { fsyncStalls } from '../../sim/faults/nemesis/disks.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import { mix } from '../engine/author/workload.ts';
import { replica } from '../replica/replica-system.ts';
import { replicated, safetyAndProgress } from './standards.ts';

/**
 * The first copy of a message often starts a write. The second one then meets a replica whose write is not
 * durable yet, or that has since finished a repair, installed a snapshot or handed over its leadership.
 */
export default replicated({
  name: 'copies-on-bad-disks',
  summary:
    'Messages arrive twice, while disks are slow and corrupt data, and servers lose power during votes.',
  clients: 3,
  durationMs: 12_000,
  process: replica({ snapshotEvery: [10, 60], keptBehind: [0, 10] }),
  // Each copy of a request takes an entry. An open loop would ask for more than these disks can write.
  workload: mix(
    { put: 5, get: 4, cas: 1 },
    { thinkMs: [50, 300], mode: 'closed', transferEveryMs: [500, 2_000] },
  ),
  network: { duplicationPpm: 1_000_000, reorderPpm: 100_000, reorderMaxUs: 1_000_000 },
  fsync: { minUs: 2_000, maxUs: 20_000, tailPpm: 50_000, tailMaxUs: 60_000 },
  faults: [
    crashes({ everyMs: [300, 1_200], downMs: [20, 300], power: 0.7, aimedAtFsync: 0.2, aimedAtVote: 0.6 }),
    fsyncStalls({ everyMs: [1_500, 4_000], lastMs: [200, 1_000] }),
    damage({ everyMs: [1_500, 4_000], downMs: [5, 200] }),
    partitions({ everyMs: [1_500, 4_000], lastMs: [200, 900], kinds: { isolatedLeader: 1 } }),
  ],
  properties: [...safetyAndProgress, repairAbstains, caughtUpFirst],
  coverageGoals: ['crashed-in-fsync', 'repaired', 'snapshot-installed', 're-elected'],
});
