/** The faults for a Raft that nobody has tuned them for. All times are multiples of its election timeout. */
import { oneOf } from '../distributions.ts';
import type { Nemesis } from '../faults.ts';
import { atVote } from '../targets.ts';
import { aimedKind, crashes, majorityRestarts, powerCutInVote } from './crashes.ts';
import { fsyncStalls } from './disks.ts';
import { leaderChurn } from './leader-churn.ts';
import { lossyLinks, slowLinks } from './links.ts';
import { partitions } from './partitions.ts';
import { pauses } from './pauses.ts';
import { checkElectionMs, storm, withDefaults } from './storm.ts';

/** The options of `raftFaults()`. */
export interface RaftFaultsOptions {
  /** About one election timeout of the Raft, in milliseconds. Default: 200. */
  readonly electionMs?: number;
  /** The time that a replica needs to start, if it is many election timeouts. Default: 0. */
  readonly startMs?: number;
  /** Whether replicas crash and lose their power. A Raft needs a disk to survive that. Default: true. */
  readonly crashes?: boolean;
}

/** A nemesis that chooses among its classes. Coverage does not require each of them to have an effect. */
export interface ChoosingNemesis extends Nemesis {
  readonly choosesFaults: true;
}

/**
 * Frequent faults find most bugs of a Raft that recovers quickly, but they starve a slow one. So a seed draws
 * for each kind of fault by which of these factors it is rarer.
 */
const RARITIES = [1, 1, 2, 5];

/**
 * Crashes, power cuts, pauses, partitions, slow disks and late messages, at the pace of a Raft's elections.
 * Every second seed has `leaderChurn()` in place of the faults that follow the clock and need a long term.
 * @throws BadFaultError for an unknown or invalid option
 */
export function raftFaults(options: RaftFaultsOptions = {}): readonly Nemesis[] {
  const defaults = { electionMs: 200, startMs: 0, crashes: true };
  const { electionMs, startMs, crashes: mayCrash } = withDefaults('raftFaults()', options, defaults);
  checkElectionMs(electionMs);
  const span = (from: number, to: number, plusMs = 0): [number, number] => [
    Math.ceil(from * electionMs + plusMs),
    Math.ceil(to * electionMs + plusMs),
  ];
  const spanUs = (from: number, to: number): [number, number] => span(from * 1_000, to * 1_000);
  const kinds = { split: 1, isolated: 1, isolatedLeader: 2, isolatedAtElection: 4, bridge: 1 };
  const aims = { power: 0.8, leader: 0.1, aimedAtFsync: 0.3 };
  const atVotes = [aimedKind(powerCutInVote, 1, [atVote])];

  const churn = leaderChurn({ electionMs });
  const insteadOfChurn = [
    varying((n) =>
      slowLinks({ everyMs: span(4 * n, 12 * n), lastMs: span(4, 12), delayUs: spanUs(0.02, 0.2) }),
    ),
    varying((n) =>
      lossyLinks({ everyMs: span(6 * n, 18 * n), lastMs: span(1, 6), lossPpm: [20_000, 300_000] }),
    ),
    varying((n) => pauses({ everyMs: span(6 * n, 24 * n), lastMs: span(1, 5), leader: 0.5 })),
    varying((n) => partitions({ everyMs: span(2 * n, 6 * n), lastMs: span(1.5, 6), kinds })),
  ];
  // When a short delay ends, newer messages overtake those that it has held.
  const lateMessages = varying((n) =>
    slowLinks({ everyMs: span(n / 2, 3 * n), lastMs: span(0.05, 0.5), delayUs: spanUs(0.1, 2) }),
  );
  // While a round trip takes longer than the timeout, several replicas campaign in one term.
  const slowElections = varying((n) =>
    slowLinks({ everyMs: span(4 * n, 16 * n), lastMs: span(1.5, 4), delayUs: spanUs(0.5, 1.5) }),
  );
  const ofDisks = [
    varying((n) => crashes({ everyMs: span(4 * n, 12 * n, startMs), downMs: [1, 30], ...aims })),
    varying((n) => storm({ everyMs: span(2 * n, 6 * n, startMs), lastMs: [1, 30], kinds: atVotes })),
    varying((n) => majorityRestarts({ everyMs: span(7 * n, 20 * n, startMs), downMs: [10, 100] })),
    varying((n) =>
      fsyncStalls({ everyMs: span(2 * n, 8 * n), lastMs: span(0.25, 3), leader: 0.5, inVote: 0 }),
    ),
  ];
  const always = [lateMessages, slowElections, ...(mayCrash ? ofDisks : [])];
  const all: ChoosingNemesis = {
    choosesFaults: true,
    faults: [...new Set([churn, ...insteadOfChurn, ...always].flatMap(({ faults }) => faults))],
    drawEpisodes(context) {
      // Short terms find some bugs much sooner. In more of the seeds, they would delay those of long terms.
      const { seed = context.random.below(2) } = context;
      const chosen = seed % 2 === 0 ? [churn] : insteadOfChurn;
      return [...chosen, ...always].flatMap((nemesis) => nemesis.drawEpisodes(context));
    },
  };
  return [all];
}

function varying(make: (rarity: number) => Nemesis): Nemesis {
  const all = RARITIES.map(make);
  return {
    faults: all.flatMap(({ faults }) => faults),
    drawEpisodes: (context) => oneOf(all, context.random).drawEpisodes(context),
  };
}
