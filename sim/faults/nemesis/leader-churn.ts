/**
 * Faults that follow the elections instead of the clock. Each election starts faults on the links of the new
 * leader, and the next election ends them. So the group is never stuck for long, and goes through one short
 * term after the other. Each term leaves entries and messages behind that only some replicas have seen, as in
 * figure 8 of the Raft paper.
 */
import type { Random } from '../../../core/ports.ts';
import { drawSpread, oneOf } from '../../random/distributions.ts';
import type { Draft, Nemesis } from '../faults.ts';
import { atElection, confined, hosts, matched } from '../targets.ts';
import { slowInbound } from './links.ts';
import { serversNamed, type Only } from './only.ts';
import { leaderLinkCut } from './partitions.ts';
import { checkElectionMs, withDefaults } from './storm.ts';
import { optional, withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

/**
 * The percentages of the terms of one seed. Each seed has much of some kinds and nothing of others, which
 * finds more than an even mix does (Groce and others, "Swarm testing", ISSTA 2012).
 */
interface Habits {
  /** A follower gets nothing from the new leader but its first message. */
  readonly cutAtOnce: number;
  /** The leader does not hear its followers either. */
  readonly deaf: number;
  /** The cuts outlast the next election, so that the old leader goes on serving its clients. */
  readonly outlasting: number;
  /** One replica hears the others so late that it gets their votes in its next campaign. */
  readonly lateVotes: number;
}

const leaderChurnOptions = {
  /** About one election timeout of the Raft (default 200). */
  electionMs: withDefault(200, checkElectionMs),
  /** The services or replicas that form the Raft (default: all servers). */
  only: optional<Only>(),
};

/** The options of `leaderChurn()`. */
export interface LeaderChurnOptions extends OptionsOf<typeof leaderChurnOptions> {}

/**
 * Cuts off each new leader from its followers, one link after the other, until the next leader is elected. It
 * needs the observation `leaderElected`, the note `raft.leads`, or messages of Raft that Stormglass can read.
 */
export function leaderChurn(options: LeaderChurnOptions = {}): Nemesis {
  const { electionMs, only } = withDefaults('leaderChurn()', options, leaderChurnOptions);
  const timeoutUs = Math.round(electionMs * 1_000);
  return {
    faults: [leaderLinkCut, slowInbound],
    drawEpisodes(context) {
      const { random } = context;
      const { faultPhaseUs } = context;
      const replicas = serversNamed(context, only);
      const habits = {
        cutAtOnce: oneOf([20, 40, 60], random),
        deaf: oneOf([0, 50, 100], random),
        outlasting: oneOf([0, 30, 100], random),
        lateVotes: oneOf([0, 30, 60], random),
      };
      // A term lasts for at least one election timeout.
      const terms = Math.ceil(faultPhaseUs / timeoutUs);
      const drafts = Array.from({ length: terms }, (_, i) =>
        drawTerm(i + 1, replicas, timeoutUs, habits, random),
      ).flat();
      return only === undefined
        ? drafts
        : drafts.map((draft) => ({ ...draft, target: confined(draft.target, replicas) }));
    },
  };
}

function drawTerm(
  nth: number,
  replicas: readonly number[],
  timeoutUs: number,
  habits: Habits,
  random: Random,
): readonly Draft[] {
  const chance = (percent: number): boolean => random.below(100) < percent;
  const spread = (least: number, most: number): number =>
    drawSpread(least * timeoutUs, most * timeoutUs, random);
  const after = (delayUs: number): Draft['when'] => ({ match: atElection.match, nth, afterUs: 0, delayUs });
  const outlasts = chance(habits.outlasting);
  const both = Number(outlasts || chance(habits.deaf));
  const end = outlasts ? { durationUs: spread(3, 6) } : { durationUs: 6 * timeoutUs, until: 'leaderElected' };
  // Such a leader first gets the time to commit something.
  const commonUs = outlasts ? spread(1 / 2, 3) : null;
  const delaysUs = replicas
    .slice(1)
    .map(() => commonUs ?? (chance(habits.cutAtOnce) ? 1 : spread(1 / 16, 2)));
  const cuts = delaysUs.map((delayUs, follower) => ({
    fault: leaderLinkCut.id,
    when: after(delayUs),
    ...end,
    target: matched,
    args: { replicas, follower, both },
  }));
  // If the cuts have caused no election, nothing would follow them.
  const again = cuts.map((cut) => ({
    ...cut,
    when: after(8 * timeoutUs),
    durationUs: 32 * timeoutUs,
    until: 'leaderElected',
  }));
  if (!chance(habits.lateVotes)) return [...cuts, ...again];
  const slowed = {
    fault: slowInbound.id,
    when: after(Math.max(1, ...delaysUs)),
    durationUs: spread(2, 4),
    target: hosts(oneOf(replicas, random)),
    args: { amount: spread(1, 2) },
  };
  return [...cuts, ...again, slowed];
}
