/** The faults for a Raft that nobody has tuned them for. All times are multiples of its election timeout. */
import { oneOf } from '../../random/distributions.ts';
import type { FaultConditions, Nemesis } from '../faults.ts';
import { atVote } from '../targets.ts';
import { aimedKind, crashes, majorityRestarts, powerCutInVote } from './crashes.ts';
import { fsyncStalls } from './disks.ts';
import { FewKinds } from './few-kinds.ts';
import { leaderChurn } from './leader-churn.ts';
import { slowLinks } from './links.ts';
import { milliseconds } from './number-rules.ts';
import { partitions } from './partitions.ts';
import { pauses } from './pauses.ts';
import { checkElectionMs, storm, withDefaults } from './storm.ts';
import { withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

const raftFaultsOptions = {
  /** About one election timeout of the Raft, in milliseconds. Default: 200. */
  electionMs: withDefault(200, checkElectionMs),
  /** The time that a replica needs to start, if it is many election timeouts. Default: 0. */
  startMs: withDefault(0, milliseconds),
  /** Whether replicas crash and lose their power. A Raft needs a disk to survive that. Default: true. */
  crashes: withDefault(true),
};

/** The options of `raftFaults()`. */
export interface RaftFaultsOptions extends OptionsOf<typeof raftFaultsOptions> {}

/** A nemesis that chooses among its classes. Coverage does not require each of them to have an effect. */
export interface ChoosingNemesis extends Nemesis {
  readonly choosesFaults: true;
}

/**
 * Frequent faults find most bugs of a Raft that recovers quickly, but they starve a slow one. So a seed draws
 * for each kind of fault by which of these factors it is rarer.
 */
const RARITIES = [1, 1, 1, 3];

/** A range of so many election timeouts, in milliseconds. */
type Timeouts = (from: number, to: number, plusMs?: number) => [number, number];

/**
 * Crashes, power cuts, pauses, partitions, slow disks and late messages, at the pace of a Raft's elections.
 * Some seeds cut off each new leader, as `leaderChurn()` does. Others have only one or two kinds of fault. In
 * programs, those make one goroutine, one connection or one operation on a file late.
 * @throws BadFaultError for an unknown or invalid option
 */
export function raftFaults(options: RaftFaultsOptions = {}): readonly Nemesis[] {
  return aimedRaftFaults(options, 'links');
}

/**
 * What faults can aim at: the links of each new leader; only the leader, because its messages pass through a
 * broker; or nothing, because nobody knows who leads.
 */
export type Aim = 'links' | 'leader' | 'nothing';

/** @throws BadFaultError for an unknown or invalid option */
export function aimedRaftFaults(options: RaftFaultsOptions, aim: Aim): readonly Nemesis[] {
  const { electionMs, startMs, crashes: mayCrash } = withDefaults('raftFaults()', options, raftFaultsOptions);
  const span: Timeouts = (from, to, plusMs = 0) => [
    Math.ceil(from * electionMs + plusMs),
    Math.ceil(to * electionMs + plusMs),
  ];
  const ofDisks = mayCrash ? diskFaults(span, startMs, aim) : [];
  const cuts = cutsAndPauses(span, aim);
  const byElections = [
    ...(aim === 'links' ? [leaderChurn({ electionMs })] : cuts),
    ...lateMessages(span),
    ...ofDisks,
  ];
  const byClock = [...cuts, ...ofDisks];
  const few = new FewKinds({
    timeoutUs: Math.round(electionMs * 1_000),
    hasDisks: mayCrash,
    deposing: deposingFaults(span, mayCrash ? startMs : null, aim),
    overtaking: overtakingMessages(span),
  });
  const all: ChoosingNemesis = {
    choosesFaults: true,
    faults: [...new Set([...byElections, ...byClock, ...few.all].flatMap(({ faults }) => faults))],
    conditions: (seed) => (styleOf(seed) === 'by-clock' ? slowConditions(electionMs) : {}),
    drawEpisodes(context) {
      const { seed = 1 + context.random.below(SEEDS_IN_TURN) } = context;
      const style = styleOf(seed);
      const chosen =
        style === 'few-kinds'
          ? few.choose(context, seed / 3 - 1)
          : [...(style === 'by-clock' ? byClock : byElections), ...few.besideAll(context)];
      return chosen.flatMap((one) => one.drawEpisodes(context));
    },
  };
  return [all];
}

/** After so many seeds, each style has had each of its turns. */
const SEEDS_IN_TURN = 18;

/** Short terms find most bugs soonest. In more seeds, they would delay the bugs that need long terms. */
export function styleOf(seed: number): 'by-elections' | 'by-clock' | 'few-kinds' {
  if (seed % 3 === 0) return 'few-kinds';
  return seed % 2 === 1 ? 'by-elections' : 'by-clock';
}

/** @param startMs null if the replicas must not crash */
function deposingFaults(span: Timeouts, startMs: number | null, aim: Aim): readonly Nemesis[] {
  const leader = aim === 'nothing' ? 0 : 1;
  const times = { everyMs: span(4, 8), lastMs: span(1, 3) };
  const cuts = partitions({ ...times, kinds: leader === 1 ? { isolatedLeader: 1 } : { isolated: 1 } });
  const restarts =
    startMs === null ? cuts : crashes({ everyMs: span(4, 8, startMs), downMs: span(0, 3), leader });
  return [cuts, cuts, pauses({ ...times, leader }), restarts];
}

function diskFaults(span: Timeouts, startMs: number, aim: Aim): readonly Nemesis[] {
  const isAimed = aim !== 'nothing';
  const aims = { power: 0.8, leader: isAimed ? 0.1 : 0, aimedAtFsync: 0.4 };
  const atVotes = [aimedKind(powerCutInVote, 1, [atVote])];
  return [
    varying((n) => crashes({ everyMs: span(3 * n, 9 * n, startMs), downMs: [1, 30], ...aims })),
    ...(isAimed
      ? [varying((n) => storm({ everyMs: span(3 * n, 9 * n, startMs), lastMs: [1, 30], kinds: atVotes }))]
      : []),
    varying((n) => majorityRestarts({ everyMs: span(5 * n, 15 * n, startMs), downMs: [10, 100] })),
    varying((n) =>
      fsyncStalls({
        everyMs: span(2 * n, 6 * n),
        lastMs: span(0.25, 3),
        leader: isAimed ? 0.5 : 0,
        inVote: 0,
      }),
    ),
  ];
}

function cutsAndPauses(span: Timeouts, aim: Aim): readonly Nemesis[] {
  const isAimed = aim !== 'nothing';
  const kinds = isAimed
    ? { split: 1, isolated: 1, isolatedLeader: 2, isolatedAtElection: 4, bridge: 1 }
    : { split: 2, isolated: 6, bridge: 1 };
  return [
    varying((n) => pauses({ everyMs: span(5 * n, 20 * n), lastMs: span(1, 4), leader: isAimed ? 0.5 : 0 })),
    varying((n) => partitions({ everyMs: span(1.5 * n, 5 * n), lastMs: span(1, 5), kinds })),
  ];
}

/** When a short delay ends, newer messages overtake those that it has held. */
function overtakingMessages(span: Timeouts): Nemesis {
  return varying((n) =>
    slowLinks({ everyMs: span(n / 2, 3 * n), lastMs: span(0.05, 0.5), delayUs: span(100, 2_000) }),
  );
}

function lateMessages(span: Timeouts): readonly Nemesis[] {
  return [
    overtakingMessages(span),
    // While a round trip takes longer than the timeout, several replicas campaign in one term.
    varying((n) =>
      slowLinks({ everyMs: span(6 * n, 18 * n), lastMs: span(1.5, 4), delayUs: span(500, 1_500) }),
    ),
  ];
}

/** Slow messages and disks make rare moments longer, so that faults which follow the clock hit them. */
function slowConditions(electionMs: number): FaultConditions {
  const us = (timeouts: number): number => Math.max(1_000, Math.round(timeouts * electionMs * 1_000));
  return {
    network: { delay: { minUs: 500, maxUs: us(1 / 14), tailPpm: 80_000, tailMaxUs: us(2) }, lossPpm: 10_000 },
    fsync: { minUs: 1_000, maxUs: us(1 / 20), tailPpm: 50_000, tailMaxUs: us(1 / 2) },
  };
}

function varying(make: (rarity: number) => Nemesis): Nemesis {
  const all = RARITIES.map(make);
  return {
    faults: all.flatMap(({ faults }) => faults),
    drawEpisodes: (context) => oneOf(all, context.random).drawEpisodes(context),
  };
}
