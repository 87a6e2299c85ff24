import { jumpingWallClocks } from '../../sim/faults/nemesis/clocks.ts';
import { clientFaults } from '../../sim/faults/nemesis/clients.ts';
import { crashes } from '../../sim/faults/nemesis/crashes.ts';
import { partitions } from '../../sim/faults/nemesis/partitions.ts';
import { smallLimits, withEdges } from '../replica/edge-requests.ts';
import { conflicts } from '../replica/sibling-workload.ts';
import { siblingSafety, replicated } from './standards.ts';

/**
 * Clocks of writes must order the causal pairs and no others, and no acknowledged write may lose to an
 * earlier one.
 */
export default replicated({
  name: 'conflicting-writes',
  summary:
    'Clients write the same keys concurrently under each conflict strategy, such as last writer wins. Meanwhile the network splits, servers restart and wall clocks jump.',
  clients: [2, 6],
  durationMs: 20_000,
  workload: withEdges(conflicts(), smallLimits({ keys: [1, 10] })),
  faults: [
    partitions({ everyMs: [1_500, 5_000], lastMs: [300, 2_500] }),
    crashes({ everyMs: [2_000, 6_000], downMs: [100, 1_500], leader: 0.6, power: 0.3 }),
    clientFaults({ everyMs: [2_000, 8_000], lastMs: [200, 2_000], crash: 2, pause: 1 }),
    jumpingWallClocks(),
  ],
  properties: siblingSafety,
  coverageGoals: [
    're-elected',
    'siblings-kept',
    'values-merged',
    'write-rejected',
    'key-deleted',
    'snapshot-installed',
  ],
});
