/** The faults and the network of `raftScenario()`. All times are multiples of the election timeout. */
import type { Nemesis } from '../../../sim/faults.ts';
import { crashes, majorityRestarts } from '../../../sim/nemesis/crashes.ts';
import { partitions } from '../../../sim/nemesis/partitions.ts';
import { pauses } from '../../../sim/nemesis/pauses.ts';
import type { ScenarioSpec } from '../../engine/author/scenario.ts';
import type { RaftOptions } from './options.ts';

/**
 * Frequent faults find most bugs of a Raft that recovers quickly, but they starve a slow one. So a seed draws
 * for each kind of fault by which of these factors it is rarer.
 */
const rarities = [1, 1, 2, 5];

export function faultsFor({ electionMs, startMs = 0, crashes: mayCrash }: RaftOptions): readonly Nemesis[] {
  const span = (from: number, to: number, plusMs = 0): [number, number] => [
    Math.ceil(from * electionMs + plusMs),
    Math.ceil(to * electionMs + plusMs),
  ];
  const kinds = { split: 1, isolated: 1, isolatedLeader: 2, isolatedAtElection: 4, bridge: 1 };
  const aims = { power: 0.8, leader: 0.1, aimedAtVote: 0.3 };
  return [
    varying((rarity) => pauses({ everyMs: span(6 * rarity, 24 * rarity), lastMs: span(1, 5), leader: 0.5 })),
    varying((rarity) => partitions({ everyMs: span(2 * rarity, 6 * rarity), lastMs: span(1.5, 6), kinds })),
    ...(mayCrash
      ? [
          varying((rarity) =>
            crashes({ everyMs: span(3 * rarity, 10 * rarity, startMs), downMs: [1, 30], ...aims }),
          ),
          varying((rarity) =>
            majorityRestarts({ everyMs: span(7 * rarity, 20 * rarity, startMs), downMs: [10, 100] }),
          ),
        ]
      : []),
  ];
}

function varying(make: (rarity: number) => Nemesis): Nemesis {
  const all = rarities.map(make);
  return {
    faults: all[0]!.faults,
    drawEpisodes: (context) => all[context.random.below(all.length)]!.drawEpisodes(context),
  };
}

/**
 * Slow messages make rare moments longer, so that faults hit them. Nothing is duplicated, because a client's
 * request over UDP would then be applied twice, which Raft alone does not prevent.
 */
export function networkFor({ electionMs }: RaftOptions): NonNullable<ScenarioSpec['network']> {
  const us = (timeouts: number): number => Math.max(500, Math.round(timeouts * electionMs * 1_000));
  return {
    delay: { minUs: 500, maxUs: us(1 / 15), tailPpm: 40_000, tailMaxUs: us(2) },
    lossPpm: 5_000,
    duplicationPpm: 0,
  };
}
