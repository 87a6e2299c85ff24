/**
 * Coverage goals about the two leases of the scenario growing-latency: one of fixed length, one that adapts
 * to round trips.
 */
import { coverageGoal, seen, type CoverageGoal } from '../engine/author/coverage-goal.ts';

const longUs = 10_000_000;

/** Follows the adaptive lease. Its first version lasts 10 s, because no round trip has been measured yet. */
function adaptive(
  name: string,
  sentence: string,
  test: (nowUs: number, longestUs: number) => boolean,
): CoverageGoal {
  return coverageGoal(name, sentence, (hit) => {
    let longestUs = 0;
    return {
      lockRenewed({ lock, ttlUs }) {
        if (lock !== 'adaptive') return;
        longestUs = Math.max(longestUs, ttlUs);
        if (test(ttlUs, longestUs)) hit();
      },
    };
  });
}

export const leaseGoals: readonly CoverageGoal[] = [
  seen(
    'fixed-lease-lost',
    'A lease of fixed length was lost although its client renewed it.',
    'lockFreed',
    (o) => o.lock === 'fixed' && o.reason !== 'released',
  ),
  seen(
    'adaptive-lease-lost',
    'A lease whose length adapts to the round-trip time was lost although its client renewed it.',
    'lockFreed',
    (o) => o.lock === 'adaptive' && o.reason !== 'released',
  ),
  adaptive(
    'adaptive-lease-grew',
    'A lease whose length adapts to the round-trip time became longer than 10 s.',
    (nowUs) => nowUs > longUs,
  ),
  adaptive(
    'adaptive-lease-shrank',
    'A lease whose length adapts to the round-trip time shrank to less than half of its peak.',
    (nowUs, longestUs) => longestUs > longUs && nowUs < longestUs / 2,
  ),
];
