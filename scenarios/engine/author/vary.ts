/**
 * Varies a scenario by its seed (`vary: true`), so that it also tries what its author did not think of. The
 * scenario keeps its own load and faults, because a deep bug needs just that combination. Each seed adds a
 * different subset of the rest, as in swarm testing (Groce et al., ISSTA 2012): more faults, the worst clocks
 * and disks that are allowed, unusual options of the system, and long outages.
 */
import { oneOf } from '../../../sim/random/distributions.ts';
import { isolated } from '../../../sim/faults/nemesis/partitions.ts';
import type { ClockPlan } from '../../../sim/plan.ts';
import { inUtc } from '../../../sim/platform/utc.ts';
import { streamOf } from '../../../sim/random/random.ts';
import { driftBound, driftStaysWithin } from './conditions.ts';
import { drawPlan, type PlanSource } from './draw-plan.ts';
import { flattenFaults } from './faults.ts';
import { withLongOutage } from './long-outages.ts';
import { withWorld } from './plan-parts.ts';
import { withRests } from './rests.ts';
import type { ExtraFault, Scenario, ScenarioPlan } from './scenario.ts';
import { settlingPlan } from './settle-plan.ts';

/** This seed runs the scenario as it is written, which gives its author a run to compare the others with. */
const PLAIN_SEED = 1;

/** Shares of the seeds, in percent. */
const percentWith = { extremeOptions: 25, worstClocks: 30, worstDisk: 50, lightLoadAfterFaults: 75 };

/**
 * Each seed multiplies the chances of the extra faults by one of these. Without any, a scenario best reaches
 * the state that it aims at.
 */
const faultFactors = [0, 1, 2];

/** The healing is up to half of a run, and a few operations a second show whether the system recovers. */
const LIGHT_LOAD_WAIT_US = 200_000;

/** What the author of a scenario has left to the variation. */
interface Freedom {
  readonly extraFaults: readonly ExtraFault[];
  /** False if a property can check nothing without the healing, as `atEnd()`. */
  readonly maySkipHealing: boolean;
  readonly isBuiltIn: boolean;
}

function drawVariedPlan(source: PlanSource, seed: number, freedom: Freedom): ScenarioPlan {
  // With the same streams, all scenarios would draw the same size, load and options for a seed.
  const streams = `plan/${source.name}`;
  const random = streamOf(seed, `${streams}/vary`);
  const has = (percent: number): boolean => random.below(100) < percent;
  const { knobs } = source.system;

  // Extreme options may make a correct system too slow for its load. So such a run promises no speed, and
  // has no healing.
  const isExtreme = has(percentWith.extremeOptions) && knobs !== undefined && freedom.maySkipHealing;
  const factor = oneOf(faultFactors, random);
  const added = freedom.extraFaults
    .filter(({ percent }) => has(factor * percent))
    .map(({ nemesis }) => nemesis);
  const nemeses = [...source.nemeses, ...added];
  const drawn = drawPlan({ ...source, nemeses, ...(isExtreme && { quorumUs: 0, allUs: 0 }) }, seed, streams);

  const { clocks, disk, episodes } = drawn.world;
  const boundPpm = driftBound(source.rhoPpm, source.rhoPpm, episodes);
  const atBound = (clock: ClockPlan): ClockPlan => ({
    ...clock,
    driftPpm: has(50) ? boundPpm : 0 - boundPpm,
  });
  const plan = withWorld(drawn, {
    ...(has(percentWith.worstClocks) && { clocks: clocks.map(atBound) }),
    ...(has(percentWith.worstDisk) &&
      source.disk === undefined && { disk: { ...disk, reordersNames: true } }),
  });
  if (knobs === undefined) return plan;
  const facts = { isExtreme, driftsWithin: (ppm: number) => driftStaysWithin(plan.world, ppm) };
  const randomOfSizes = streamOf(seed, `${streams}/sizes`);
  const configuration = knobs.turn(plan.configuration, random, {
    ...facts,
    randomOfSizes,
    mayShrinkLimits: freedom.isBuiltIn,
  });
  if (!has(percentWith.lightLoadAfterFaults) || !freedom.maySkipHealing) return { ...plan, configuration };
  const slowsDown = { fromUs: source.faultPhaseUs, waitUs: LIGHT_LOAD_WAIT_US };
  return { ...plan, configuration, clients: plan.clients.map((client) => ({ ...client, slowsDown })) };
}

/** Whether a property asks for speed, which a run with extreme options does not promise. */
export function asksForSpeed(property: string): boolean {
  return property === 'progress' || property === 'clients-succeed';
}

/** For the function `plan` of a varied scenario, the one without variation. Copies of a scenario share it. */
export const plainPlans = new WeakMap<Scenario['plan'], Scenario['plan']>();

/** @throws ScenarioError if a fault class of the scenario has the id of an extra one */
export function withVariation(
  plain: Scenario,
  source: PlanSource,
  extraFaults: readonly ExtraFault[],
): Scenario {
  const { name, properties, faults, progressBoundUs } = plain;
  const heals = source.quorumUs + source.allUs > 0;
  // A property without a family is the user's own, and may expect a healed system at the end of the run.
  const maySkipHealing =
    source.atEnd.length === 0 &&
    properties.every(({ settleMs, family }) => settleMs === undefined && (!heals || family !== undefined));
  const all = flattenFaults(name, [...source.nemeses, ...extraFaults.map(({ nemesis }) => nemesis)], false);
  // Only the scenarios of the catalogue name their extra faults.
  const isBuiltIn = plain.spec?.extraFaults !== undefined;
  const mayIsolate = extraFaults.some(({ nemesis }) => nemesis.faults.includes(isolated));
  const plan = (seed: number): ScenarioPlan => {
    if (seed === PLAIN_SEED) return plain.plan(seed);
    const drawn = inUtc(() => drawVariedPlan(source, seed, { extraFaults, maySkipHealing, isBuiltIn }));
    // Only the timeouts of the built-in replica are known.
    const timings = source.system.timings?.(drawn.configuration);
    const { quorumUs, allUs } = drawn.world.phases;
    if (timings === undefined || !maySkipHealing) return settlingPlan(drawn, properties);
    if (quorumUs + allUs === 0)
      return isBuiltIn ? withRests(drawn, timings, streamOf(seed, `plan/${name}/rests`), !heals) : drawn;
    const random = streamOf(seed, `plan/${name}/outage`);
    return withLongOutage(drawn, { timings, progressBoundUs, mayIsolate }, random);
  };
  plainPlans.set(plan, plain.plan);
  return { ...plain, plan, extraFaults: all.filter((fault) => !faults.includes(fault)) };
}

/** The same scenario, with no seed varied. */
export function asWritten(scenario: Scenario): Scenario {
  const plan = plainPlans.get(scenario.plan);
  if (plan === undefined || scenario.spec === undefined) return scenario;
  return { ...scenario, plan, spec: { ...scenario.spec, vary: false } };
}
