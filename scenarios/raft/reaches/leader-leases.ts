/** Reaches about reads that a leader answers from its lease. */
import { reach, seen, type Reach } from '../../engine/author/reach.ts';

export const leaderLeaseReaches: readonly Reach[] = [
  seen('read-by-lease', 'A leader answered a read from its lease, without a message.', 'readServed', {
    byLease: true,
  }),
  reach('lease-outlived', 'A leader answered from its lease after another one had committed more.', (hit) => {
    let committed = 0;
    return {
      committed({ index, leading }) {
        if (leading && index > committed) committed = index;
      },
      readServed({ index, byLease }) {
        if (byLease === true && index < committed) hit();
      },
    };
  }),
];
