/**
 * Short plans that repeat the last few faults before a moment of a long run of Raft, right after the first
 * election.
 *
 * Removing one fault after the other fails for a Raft: without it, another replica wins the next election,
 * and all later faults hit the wrong host. But most faults aim at a role, as in "cut off the leader of the
 * ninth election after 40 ms". Counted from the first election, they meet the same roles under any seed.
 */
import { pairs } from 'd3-array';
import type { Random } from '../../../core/ports.ts';
import type { Episode } from '../../../sim/plan.ts';
import { streamOf } from '../../../sim/random/random.ts';
import type { FaultModel } from '../author/fault-model.ts';
import { faultsOf, withWorld } from '../author/plan-parts.ts';
import type { ScenarioPlan } from '../author/scenario.ts';
import { withPhases } from '../replay/reduce.ts';
import { withHostsSwapped } from './busiest-server.ts';
import type { Course } from './course.ts';
import { endingAt } from './smaller-plans.ts';

/** The faults of a plan are drawn from the last ones, of which it leaves out at most so many. */
const LEFT_OUT_MAX = 4;
/** In lengths of an election: the time of a leader before a fault, and of the run after the moment. */
const LEADS = 2;
const SPARE = 3;
const ELECTION_US_MIN = 200_000;

/** A run up to a moment: its violation, or a message that broke a rule. */
export interface Way {
  readonly plan: ScenarioPlan;
  readonly course: Course;
  readonly untilUs: number;
  /**
   * The violation comes after the faults, as a lack of progress does. The moment is the end of the faults.
   */
  readonly needsHealing?: boolean;
}

type Strike = Episode & { readonly atUs: number };

/** The faults that struck up to the moment, the last one first. */
export function strikesOf({ plan, course, untilUs }: Way): readonly Strike[] {
  const faults = new Map(faultsOf(plan).map((fault) => [fault.id, fault]));
  return course.strikes
    .flatMap(({ episode, atUs }) => {
      const fault = faults.get(episode);
      return fault === undefined || atUs > untilUs ? [] : { ...fault, atUs };
    })
    .reverse();
}

/** @param round decides the faults and the seed. @param count of faults, at least 1 */
export function withLastFaults(way: Way, count: number, round: number, model: FaultModel): ScenarioPlan {
  const { plan, course, untilUs } = way;
  const random = streamOf(round, 'shrink/last-faults');
  const chosen = drawn(strikesOf(way).slice(0, count + random.below(LEFT_OUT_MAX + 1)), count, random);
  const [first] = course.elections;
  const firstUs = first?.atUs ?? course.servedUs;
  // A slow start would make the first election seem long.
  const gapsUs = pairs(course.elections, (earlier, later) => later.atUs - earlier.atUs);
  const electionUs = Math.max(ELECTION_US_MIN, Math.min(firstUs, ...gapsUs));
  const beginUs = Math.min(...chosen.map(({ atUs }) => atUs));
  const skipped = Math.max(
    0,
    course.elections.findLastIndex(({ atUs }) => atUs <= beginUs),
  );
  const leading = course.elections[skipped];
  const ledUs = chosen.some(followsElection)
    ? 0
    : beginUs - random.between(electionUs >>> 1, LEADS * electionUs);
  const kept = chosen.toReversed().map(({ atUs: _, ...fault }) => fault);
  const roomUs = model.roomUs(withWorld(plan, { episodes: kept }), 0);
  const soonerUs = Math.min(roomUs, Math.max(0, Math.max(leading?.atUs ?? 0, ledUs) - firstUs));
  const episodes = kept.map((fault) => sooner(fault, soonerUs, skipped));
  const moved = withWorld(plan, { episodes });
  const endUs = untilUs - soonerUs;
  const short =
    way.needsHealing === true
      ? withPhases(moved, { faultPhaseUs: endUs })
      : endingAt(moved, endUs + SPARE * electionUs);
  // The run's own seed elects the same first leader again, so faults that name a host can be aimed, too.
  const namesHosts = chosen.some(({ target }) => 'hosts' in target);
  const mayAim = first !== undefined && leading !== undefined && namesHosts && random.below(2) === 0;
  const aimed = mayAim ? withHostsSwapped(short, leading.leader, first.leader) : null;
  return aimed !== null && model.allows(short, aimed) ? aimed : withWorld(short, { seed: round });
}

/** A later fault is likelier to matter. The result keeps the order. */
function drawn(recent: readonly Strike[], count: number, random: Random): readonly Strike[] {
  const left = [...recent];
  const chosen = new Set<Strike | undefined>();
  while (chosen.size < count && left.length > 0)
    chosen.add(left.splice(random.below(1 + random.below(left.length)), 1)[0]);
  return recent.filter((one) => chosen.has(one));
}

function followsElection({ when }: Episode): boolean {
  return 'match' in when && when.match.kind === 'leaderElected' && when.afterUs === 0;
}

function sooner(fault: Episode, byUs: number, elections: number): Episode {
  const { when } = fault;
  if ('atUs' in when) return { ...fault, when: { atUs: Math.max(0, when.atUs - byUs) } };
  return followsElection(fault)
    ? { ...fault, when: { ...when, nth: Math.max(1, when.nth - elections) } }
    : { ...fault, when: { ...when, afterUs: Math.max(0, when.afterUs - byUs) } };
}
