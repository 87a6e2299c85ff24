/**
 * The exports of the main entry that a scenario of a protocol needs. A scenario in TypeScript that uses only
 * these does not have to load the rest, which is mostly for backends (`engine/project/main-entry.ts`).
 * This list only saves time: it is no public entry, and any other name loads the main entry.
 */
export { atEnd } from './engine/author/at-end.ts';
export { exactly } from './engine/author/exactly.ts';
export { protocol } from './engine/author/protocol.ts';
export { withConnections } from './engine/author/with-connections.ts';
export { mix } from './engine/author/workload.ts';
export { scenario } from './engine/author/define.ts';
export { clientFaults } from '../sim/faults/nemesis/clients.ts';
export { driftingClocks, jumpingWallClocks } from '../sim/faults/nemesis/clocks.ts';
export { crashes, majorityRestarts, minorityRestarts, outages } from '../sim/faults/nemesis/crashes.ts';
export { fsyncStalls } from '../sim/faults/nemesis/disks.ts';
export {
  duplicatingLinks,
  flappingLinks,
  lossyLinks,
  reorderingLinks,
  slowLinks,
} from '../sim/faults/nemesis/links.ts';
export { partitions } from '../sim/faults/nemesis/partitions.ts';
export { pauses } from '../sim/faults/nemesis/pauses.ts';
export { hosts, matched, selected } from '../sim/faults/targets.ts';
export { linearizable } from '../properties/history/linearizability/linearizable.ts';
export { progress } from '../properties/liveness/progress.ts';
export { property } from '../properties/fold.ts';
