/** Mistakes with registers that keep concurrent values. */
import type { VersionClock } from '../../core/machine/siblings/dotted-clock.ts';
import { builtInMerges, defaultConflicts } from '../../core/machine/siblings/strategies.ts';
import { siblingRule, type PlantedBug } from './bug.ts';

function prunedToTwo(clock: VersionClock, actor: string): VersionClock {
  const other = clock.findLast(([name]) => name !== actor);
  return clock.filter((entry) => entry[0] === actor || entry === other);
}

/** The clock then orders writes that were concurrent, or fails to order writes that were not. */
export const clockPruned: PlantedBug = {
  id: 'clock-pruned',
  mistake: "A key's version vector keeps only two writers: the latest one and one other.",
  source: 'riak_core#613',
  breaks: ['causality'],
  scenarios: ['conflicting-writes'],
  parts: siblingRule({ kept: prunedToTwo }),
};

/**
 * A new write gets the dot of an old one. Replicas and clients that know the old write ignore the new one.
 */
export const dotReused: PlantedBug = {
  id: 'dot-reused',
  mistake:
    "A writer's counter in a version vector restarts after a delete, so a new write gets the id of an old one.",
  source: 'riak_kv#679',
  breaks: ['causality'],
  scenarios: ['conflicting-writes'],
  parts: siblingRule({ tombstone: () => [] }),
};

/** The client whose clock is ahead wins, as long as it is ahead. */
export const lwwByWallClock: PlantedBug = {
  id: 'lww-by-wall-clock',
  mistake: "Last writer wins is decided by the writers' wall clocks instead of the order of the log.",
  source: 'Jepsen, Cassandra 2013',
  breaks: ['linearizable-register'],
  scenarios: ['conflicting-writes'],
  parts: siblingRule({ wins: (incoming, standing) => incoming.wallUs > standing.wallUs }),
};

/**
 * The result then depends on which of two writes came first. A single log hides that; the next store will
 * not.
 */
export const mergeNotCommutative: PlantedBug = {
  id: 'merge-not-commutative',
  mistake: 'A function that merges concurrent values is accepted although its result depends on their order.',
  source: 'Shapiro and others 2011: what converges is a join of a semilattice',
  breaks: ['merge-laws'],
  alsoOff: 'the test of merge functions before the start',
  scenarios: ['conflicting-writes'],
  parts: {
    options: {
      conflicts: {
        ...defaultConflicts,
        merges: { ...builtInMerges, union: (a, b) => `${a} ${b}`.slice(0, 200) },
      },
    },
  },
};
