/**
 * Gives a plan rests: again and again, the clients begin nothing, and the faults stay as they are. A busy
 * group hides a step that it has forgotten, because the next write or election makes up for it. In a rest,
 * nothing does, so `replication-advances` sees it. The plan ends with a long rest without faults, in which
 * `keeps-moving` checks that the group does not stand still before it has recovered.
 */
import type { Random } from '../../../core/ports.ts';
import { standstillMaxUs } from '../../../properties/liveness/keeps-moving.ts';
import type { ReplicaTimings } from '../../../properties/property.ts';
import type { Episode } from '../../../sim/plan.ts';
import { oneOf } from '../../../sim/random/distributions.ts';
import { startOf, withWorld } from './plan-parts.ts';
import type { Rest, ScenarioPlan } from './scenario.ts';

/** A follower that is sent nothing shows that only after some rounds of heartbeats. */
const HEARTBEATS = [8, 14] as const;
/** The number of rests before the last one. Each seed draws one of these. */
const COUNTS = [2, 8, 20];

/**
 * @param plan has no healing
 * @param isOnlyAtEnd the faults and the load stay as they were drawn
 */
export function withRests(
  plan: ScenarioPlan,
  timings: ReplicaTimings,
  random: Random,
  isOnlyAtEnd = false,
): ScenarioPlan {
  const { phases, episodes, servers } = plan.world;
  const busyUs = phases.faultPhaseUs;
  const count = isOnlyAtEnd ? 0 : oneOf(COUNTS, random);
  const drawn = Array.from({ length: count }, () => ({
    atUs: random.between(1, busyUs),
    forUs: random.between(...HEARTBEATS) * timings.heartbeatUs,
  })).sort((a, b) => a.atUs - b.atUs);
  /** A time of the plan without rests, in the plan with them. */
  const later = (us: number): number => drawn.reduce((sum, one) => sum + (one.atUs < us ? one.forUs : 0), us);

  const stretched = (episode: Episode): Episode => {
    const { when, durationUs } = episode;
    const startUs = startOf(episode);
    const fromUs = later(startUs);
    return {
      ...episode,
      when: 'atUs' in when ? { atUs: fromUs } : { ...when, afterUs: fromUs },
      durationUs: Math.max(1, later(Math.min(startUs + durationUs, busyUs)) - fromUs),
    };
  };
  const lastUs = later(busyUs + 1);
  const faultPhaseUs = lastUs + Math.ceil(1.5 * standstillMaxUs(timings, servers));
  const rests: Rest[] = [
    ...drawn.map(({ atUs, forUs }) => ({ fromUs: later(atUs), untilUs: later(atUs) + forUs })),
    { fromUs: lastUs, untilUs: faultPhaseUs },
  ];
  return {
    ...withWorld(plan, { phases: { ...phases, faultPhaseUs }, episodes: episodes.map(stretched) }),
    // The load would slow down for a healing, which this plan does not have.
    clients: plan.clients.map(({ slowsDown: _, ...client }) => ({ ...client, rests })),
  };
}
