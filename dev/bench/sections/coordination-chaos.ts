/**
 * The world of catalogue/coordination-chaos.ts, with the seeds and lengths of standard-chaos. The figures are
 * void if it did too little.
 */
import { coordinationChaosLasting } from '../../../scenarios/catalogue/coordination-chaos.ts';
import { perVirtualSecond, runSeeds, violationsOf } from '../pass.ts';
import { repeated, sized } from '../section.ts';
import type { Measured, Measuring } from '../section.ts';
import { chaosFigures, chaosMs, chaosSeeds } from './standard-chaos.ts';

export { nodeFlags } from './standard-chaos.ts';
export const name = 'coordination-chaos';
export const about =
  'Locks, barriers and concurrent values under faults on one core: seeds 1–8 of 300 virtual seconds. Set-up and all online checks are included.';

/** Least number in a virtual second, by reach. */
const least = {
  'lock-granted': 1,
  'lease-expired': 0.1,
  'barrier-tripped': 0.3,
  'barrier-timed-out': 0.05,
  'values-merged': 1,
} as const;
/** Each of them reports a transition, so a coverage goal is reached five times. */
const REPLICAS = 5;

export async function measure(measuring: Measuring): Promise<Measured> {
  const world = coordinationChaosLasting(sized(measuring, chaosMs));
  const passes = await repeated(measuring, name, () => runSeeds(world, chaosSeeds));
  const pass = passes[0]!;
  const rates = Object.entries(least).map(([goal, min]) => ({
    goal,
    min,
    rate: perVirtualSecond(pass, (result) => result.goalHits[goal] ?? 0) / REPLICAS,
  }));
  return {
    figures: chaosFigures(passes),
    notes: [`a virtual second: ${rates.map(({ goal, rate }) => `${rate.toFixed(2)} ${goal}`).join(', ')}`],
    violations: [
      ...violationsOf(world, passes),
      ...rates
        .filter(({ rate, min }) => measuring.work === 1 && rate < min)
        .map(
          ({ goal, rate, min }) => `at least ${min} ${goal} a virtual second; there were ${rate.toFixed(2)}`,
        ),
    ],
  };
}
