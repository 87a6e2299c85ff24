/**
 * A crash often does its harm only between two events, which are microseconds apart. In a smaller run they
 * have other times, so the crash is tried after each event of its host.
 */
import type { Kill } from '../../../reports/timeline/step.ts';
import type { Episode } from '../../../sim/plan.ts';
import type { Scenario, ScenarioPlan } from '../../engine/author/scenario.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { withFaults } from '../../engine/shrink/smaller-plans.ts';

/** The most instants that are tried. */
const instantsMax = 12;

/**
 * Plans with this fault alone, the most likely one first. Making them takes one run.
 * @param fromUs when the call begins that the fault must hit
 */
export function aimedKills(
  scenario: Scenario,
  plan: ScenarioPlan,
  fault: Episode,
  { host, atUs: wasUs }: Kill,
  fromUs: number,
): readonly ScenarioPlan[] {
  const instants = new Set<number>();
  runSeed(scenario, plan.world.seed, {
    plan: withFaults(plan, []),
    withTimeline: false,
    untilUs: wasUs + (wasUs - fromUs) + 100_000,
    onEntering: (seq, atUs, node) =>
      void (seq > 0 && node === host && atUs > fromUs && instants.add(atUs + 1)),
  });
  const { world } = withFaults(plan, []);
  return [...instants]
    .sort((a, b) => Math.abs(a - wasUs) - Math.abs(b - wasUs))
    .slice(0, instantsMax)
    .map((atUs) => ({
      ...plan,
      world: {
        ...world,
        episodes: [...world.episodes, { ...fault, when: { atUs }, target: { hosts: [host] } }],
      },
    }));
}
