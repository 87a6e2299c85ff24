/**
 * The steps that try new, short runs. Removing one thing after the other fails where timeouts are random, as
 * in elections: one operation less gives another leader, and a later fault then hits the wrong host. But a
 * short run is cheap, so it can be tried with many seeds.
 */
import { faultsOf, startOf, withWorld } from '../../author/plan-parts.ts';
import type { ScenarioPlan } from '../../author/scenario.ts';
import { withPhases } from '../../replay/reduce.ts';
import { withHostsSwapped } from '../busiest-server.ts';
import { checksLast, violationUs } from '../cut.ts';
import { excerptsOf, withoutRetries } from '../excerpts.ts';
import { strikesOf, withLastFaults, type Way } from '../last-faults.ts';
import { runSize } from '../run-size.ts';
import type { Search } from '../search.ts';
import { endingAt, withFaults } from '../smaller-plans.ts';
import type { Step } from '../step.ts';
import { isShown, type Passed, type Shown } from '../try-run.ts';
import { breachOf, detailOf } from '../../../../properties/finding.ts';

/** A beginning is at least this long, because a system needs time to start. */
const SHORTEST_US = 800_000;
/** It is not worth a run unless it is shorter than this share of the best run. */
const LONGEST_SHARE = 0.7;

/** The scenario allows the beginning of each of its plans, and some other seed has the bug much sooner. */
export const beginningsOfOtherSeeds: Step = {
  name: 'the beginnings of other seeds',
  weight: 3,
  propose(search) {
    const { best, plan, original, options, turn } = search;
    const longestUs = LONGEST_SHARE * (violationUs(best) ?? plan.world.phases.faultPhaseUs);
    const lengths = 1 + Math.floor(Math.log2(longestUs / SHORTEST_US));
    if (lengths < 1 || original.run.plan.stages !== undefined) return;
    // Each length is tried half as often as the next shorter one, so all get the same work.
    const doublings = Math.log2((turn.number + 1) & -(turn.number + 1)) % lengths;
    const failing = turn.number % 4 === 3 ? options.otherSeeds?.[turn.number >>> 2] : undefined;
    const lengthUs = failing === undefined ? SHORTEST_US * 2 ** doublings : Math.floor(longestUs);
    const [seed, other] = otherPlanOf(search, failing ?? 1 + SEEDS_PER_TURN * turn.number);
    if (other === null) return;
    const run = { plan: beginningOf(other, lengthUs, search), decisions: [], resolutions: [] };
    const tried = search.run(run, true);
    // A violation long after the beginning is no short run, however few faults it has.
    if (tried !== null && isShown(tried) && tried.finding.at <= original.finding.at)
      search.takeIfSmaller(tried, seed);
  },
};

/** So many seeds are looked at for a plan that fits. */
const SEEDS_PER_TURN = 8;

/** The first ordinary plan from this seed on that has no more servers than the original. */
function otherPlanOf({ scenario, original }: Search, first: number): readonly [number, ScenarioPlan | null] {
  const { world, seeks } = original.run.plan;
  for (let seed = first; seed < first + SEEDS_PER_TURN; seed += 1) {
    const plan = scenario.plan(seed);
    const isOrdinary = plan.trials === undefined && plan.stages === undefined;
    if (isOrdinary && plan.world.servers <= world.servers)
      return [seed, { ...plan, ...(seeks && { seeks }) }];
  }
  return [first, null];
}

/** A violation that comes after the faults needs the healed phases, too. */
function beginningOf(plan: ScenarioPlan, lengthUs: number, { best, model }: Search): ScenarioPlan {
  const untilUs = Math.min(lengthUs, plan.world.phases.faultPhaseUs);
  if (violationUs(best) !== null && !checksLast(plan)) return endingAt(plan, untilUs);
  const early = withFaults(
    plan,
    faultsOf(plan).filter((fault) => startOf(fault) < untilUs),
  );
  return withPhases(early, { faultPhaseUs: Math.max(untilUs, model.leastFaultPhaseUs(early)) });
}

/** Keeps only the likeliest faults and the operations around them (`excerpts.ts`), with new seeds. */
export const excerpts: Step = {
  name: 'excerpts of the run',
  weight: 2,
  propose(search) {
    const { best, model, turn } = search;
    if (runSize(best).faults === 0 || violationUs(best) === null) return;
    const seed = turn.effort === 0 ? best.run.plan.world.seed : turn.number;
    const run = (plan: ScenarioPlan): Shown | Passed | null =>
      search.run({ ...best.run, plan, resolutions: [] }, true);
    let busiest: number | undefined;
    for (const excerpt of excerptsOf(best, model).filter(({ every }) => (turn.effort + 1) % every === 0)) {
      const plan = withWorld(excerpt.plan, { seed });
      if (!search.isNew({ ...best.run, plan })) continue;
      const [first] = faultsOf(plan).toSorted((a, b) => startOf(a) - startOf(b));
      const was = best.busiest?.get(first?.id ?? -1);
      if (first !== undefined && was !== undefined)
        busiest ??= run(endingAt(plan, startOf(first) + 1))?.busiest?.get(first.id);
      const aimed = was === undefined ? plan : withHostsSwapped(plan, was, busiest ?? was);
      const tried = run(model.allows(plan, aimed) ? aimed : plan);
      if (tried !== null && isShown(tried) && search.takeIfSmaller(run(withoutRetries(tried)))) return;
    }
  },
};

/** The numbers of faults that the turns try. Some mistakes need a long chain. */
const COUNTS = [2, 3, 4, 1, 4, 6, 8];

/** The shortest way to a message that breaks the same rule as in the best run. It may lead no further. */
const shortestBreaches = new WeakMap<Search, Way>();

/**
 * Repeats the last few faults right after the first election (`last-faults.ts`).
 *
 * If a message has broken a rule of Raft, the way to that message is shortened first, because many more runs
 * break the rule than reach the violation. A second run, or luck, must then lead on to the violation.
 */
export const lastFaults: Step = {
  name: 'the last faults right after the start',
  weight: 3,
  propose(search) {
    const { best, model } = search;
    const round = search.turn.number + 1;
    const count = Math.min(COUNTS[round % COUNTS.length] ?? 1, runSize(best).faults - 1);
    if (count < 1 || best.run.plan.stages !== undefined) return;
    const plan = withLastFaults(wayOf(search, round), count, round, model);
    const run = { plan, decisions: [], resolutions: [] };
    // Second runs cost several times as much as the first, and can only finish a run that broke the rule.
    const hasBreach = breachOf(best.finding) !== undefined;
    const first = search.run(run, !hasBreach);
    const breachUs = hasBreach && first !== null && !isShown(first) ? breachIn(first, best) : undefined;
    if (search.takeIfSmaller(breachUs === undefined ? first : search.run(run, true))) return;
    if (first?.course === undefined || breachUs === undefined) return;
    const way = { plan, course: first.course, untilUs: breachUs };
    const shortest = shortestBreaches.get(search) ?? way;
    if (strikesOf(way).length <= strikesOf(shortest).length) shortestBreaches.set(search, way);
  },
};

function wayOf(search: Search, round: number): Way {
  const { best, plan } = search;
  const atUs = violationUs(best);
  const untilUs = atUs ?? plan.world.phases.faultPhaseUs;
  const toViolation = { plan, course: best.course, untilUs, needsHealing: atUs === null };
  const toBreach = { ...toViolation, untilUs: breachOf(best.finding)?.at ?? untilUs };
  const way = [shortestBreaches.get(search) ?? toBreach, toBreach, toViolation][round % 3];
  return way !== undefined && strikesOf(way).length > 0 ? way : toViolation;
}

/** When a run broke the same rule as the best one. A replica that has lost entries shows it in its votes. */
function breachIn({ course }: Passed, { finding }: Shown): number | undefined {
  const raftRule = detailOf(finding, 'raft')?.raftRule;
  return course?.breaches.find(
    ({ rule }) => rule === raftRule || (rule === 'older-log' && raftRule === 'lost-entries'),
  )?.atUs;
}
