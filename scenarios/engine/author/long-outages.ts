/**
 * Gives some seeds of a varied scenario an outage that outlasts every timeout of their plan. A usual healing
 * is hardly longer than the bound of `progress`, so whatever may wait for longer could hang in it unnoticed.
 * The outage follows the faults, which stay as they were drawn.
 */
import type { Random } from '../../../core/ports.ts';
import { GIVE_UP_US } from '../../../properties/raft/timings.ts';
import type { ReplicaTimings } from '../../../properties/property.ts';
import { oneOf } from '../../../sim/random/distributions.ts';
import { isolated, restCutOff } from '../../../sim/faults/nemesis/partitions.ts';
import type { Episode, WorldPlan } from '../../../sim/plan.ts';
import { faultsOf } from './plan-parts.ts';
import type { ScenarioPlan } from './scenario.ts';

/** Shares of the seeds, in percent. */
const percentWith = { longHealing: 10, totalOutage: 4 };

/** A long phase needs few operations. */
const LIGHT_LOAD_WAIT_US = 500_000;

export interface OutageFacts {
  readonly timings: ReplicaTimings;
  readonly progressBoundUs: number;
  /** Whether the scenario allows that servers are cut off. */
  readonly mayIsolate: boolean;
}

/** @param plan has a healing */
export function withLongOutage(plan: ScenarioPlan, facts: OutageFacts, random: Random): ScenarioPlan {
  const chance = random.below(100);
  if (chance >= percentWith.longHealing + percentWith.totalOutage) return plan;
  const boundUs = Math.max(facts.progressBoundUs, GIVE_UP_US);
  // The longest bound is that of a turn under a lock or an arrival, which have two bounds besides their wait.
  const checkedUs = Math.ceil(1.1 * longestWaitUs(plan)) + 3 * boundUs;
  const outageUs = Math.max(checkedUs, (facts.timings.sessionTtlUs ?? 0) + boundUs);
  if (chance >= percentWith.longHealing)
    return facts.mayIsolate ? withTotalOutage(plan, outageUs, random) : plan;
  // New writes hide a replica that catches up only when something is written, so some clients fall silent.
  const waitUs = oneOf([LIGHT_LOAD_WAIT_US, 2 * boundUs + 1_000_000], random);
  const { phases } = plan.world;
  const quorumUs = phases.quorumUs === 0 ? 0 : Math.max(phases.quorumUs, outageUs);
  const allUs = phases.allUs === 0 ? 0 : Math.max(phases.allUs, checkedUs);
  return withPhases(plan, { ...phases, quorumUs, allUs }, [], waitUs);
}

/** The longest time that a planned operation names. Turns under a lock also work for some time. */
function longestWaitUs({ clients }: ScenarioPlan): number {
  let longestUs = 0;
  for (const { op } of clients.flatMap(({ operations }) => operations)) {
    const fields = (op ?? {}) as { readonly [name: string]: unknown };
    const workUs = Number(fields['steps'] ?? 0) * Number(fields['stepUs'] ?? 0);
    for (const name in fields) {
      const us = fields[name];
      if (typeof us === 'number' && name.endsWith('Us') && us + workUs > longestUs) longestUs = us + workUs;
    }
  }
  return longestUs;
}

/** No majority is left, so nothing can be committed. In half of the seeds, a minority stays connected. */
function withTotalOutage(plan: ScenarioPlan, durationUs: number, random: Random): ScenarioPlan {
  const { servers, episodes, phases } = plan.world;
  const spared = random.below(2) === 0 ? 0 : (servers - 1) >>> 1;
  const first = random.below(servers);
  const outage = Array.from({ length: servers - spared }, (_, i) => ({
    id: episodes.length + 1 + i,
    fault: isolated.id,
    when: { atUs: phases.faultPhaseUs },
    durationUs,
    target: { hosts: [(first + i) % servers] },
    args: {},
  }));
  return withPhases(
    plan,
    { ...phases, faultPhaseUs: phases.faultPhaseUs + durationUs },
    outage,
    LIGHT_LOAD_WAIT_US,
  );
}

/** @param waitUs from the former end of the faults on, clients wait at least so long before an operation */
function withPhases(
  plan: ScenarioPlan,
  phases: WorldPlan['phases'],
  added: readonly Episode[],
  waitUs: number,
): ScenarioPlan {
  const { world } = plan;
  const before = world.phases;
  const cutOff = world.episodes
    .filter(({ fault }) => fault === restCutOff.id)
    .map((one) => ({ ...one, when: { atUs: phases.faultPhaseUs - 1 }, durationUs: phases.quorumUs + 1 }));
  // The operations that were drawn for the usual healing must last through the long one.
  const restUs = phases.faultPhaseUs + phases.quorumUs + phases.allUs - before.faultPhaseUs;
  const factor = Math.ceil(restUs / (before.quorumUs + before.allUs));
  const slowsDown = { fromUs: before.faultPhaseUs, waitUs, factor };
  return {
    ...plan,
    world: { ...world, phases, episodes: [...faultsOf(plan), ...cutOff, ...added] },
    clients: plan.clients.map((client) => ({ ...client, slowsDown })),
  };
}
