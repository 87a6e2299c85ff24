/**
 * Writes a run with pauses as a plan without any. A pause lasts as long as the replicas need, so in a smaller
 * run it would hold back other faults and operations than in this one.
 */
import { withWorld } from '../../engine/author/plan-parts.ts';
import type { ScenarioPlan } from '../../engine/author/scenario.ts';
import { operationsOf, withOperations } from '../../engine/shrink/smaller-plans.ts';
import type { Shown } from '../../engine/shrink/try-run.ts';

/** The plan has the faults that struck, for as long as they lasted, and each operation at its real time. */
export function withoutPauses(shown: Shown): ScenarioPlan {
  const { plan } = shown.run;
  const { strikes, pauses } = shown.course;
  const episodes = plan.world.episodes.flatMap((episode) => {
    const strike = strikes.find((one) => one.episode === episode.id);
    if (strike === undefined) return [];
    const cutUs = pauses.find(({ atUs }) => atUs >= strike.atUs)?.atUs ?? Infinity;
    return { ...episode, durationUs: Math.max(1, Math.min(episode.durationUs, cutUs - strike.atUs)) };
  });
  const { phases } = plan.world;
  // A pause that never ended was the end of the faults and the load.
  const faultPhaseUs = pauses.find(({ hasEnded }) => !hasEnded)?.atUs ?? phases.faultPhaseUs;
  const plain = withWorld(plan, {
    episodes,
    phases: { ...phases, faultPhaseUs, pausesUs: [] },
  });
  return withOperations(plain, shown, operationsOf(shown));
}
