/**
 * Reaches about the two leases of the scenario growing-latency: one of fixed length, one that adapts to round
 * trips.
 */
import { reach, seen, type Reach } from '../../engine/author/reach.ts';

const longUs = 10_000_000;

/** Follows the adaptive lease. Its first version lasts 10 s, because no round trip has been measured yet. */
function adaptive(
  name: string,
  sentence: string,
  test: (nowUs: number, longestUs: number) => boolean,
): Reach {
  return reach(name, sentence, (hit) => {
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

export const leaseReaches: readonly Reach[] = [
  seen(
    'fixed-lease-lost',
    'A lease of fixed length was lost although its client renewed it.',
    'lockFreed',
    (o) => o.lock === 'fixed' && o.reason !== 'released',
  ),
  seen(
    'adaptive-lease-lost',
    'An adaptive lease was lost although its client renewed it.',
    'lockFreed',
    (o) => o.lock === 'adaptive' && o.reason !== 'released',
  ),
  adaptive('adaptive-lease-grew', 'An adaptive lease became longer than 10 s.', (nowUs) => nowUs > longUs),
  adaptive(
    'adaptive-lease-shrank',
    'An adaptive lease shrank to less than half of its longest length.',
    (nowUs, longestUs) => longestUs > longUs && nowUs < longestUs / 2,
  ),
];
