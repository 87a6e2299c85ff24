/** Coverage goals about reads that a leader answers from its lease. */
import { coverageGoal, seen, type CoverageGoal } from '../engine/author/coverage-goal.ts';

export const leaderLeaseGoals: readonly CoverageGoal[] = [
  seen(
    'read-by-lease',
    'A leader served a read under its leader lease, without contacting its followers.',
    'readServed',
    {
      byLease: true,
    },
  ),
  coverageGoal(
    'lease-outlived',
    'A leader served a read under its leader lease, although a newer leader had committed further entries.',
    (hit) => {
      let committed = 0;
      return {
        committed({ index, leading }) {
          if (leading && index > committed) committed = index;
        },
        readServed({ index, byLease }) {
          if (byLease === true && index < committed) hit();
        },
      };
    },
  ),
];
