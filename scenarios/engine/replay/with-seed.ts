/** The same faults and operations with other random choices. */
import type { Repro } from '../../../reports/result/repro.ts';

/**
 * A shrunk run ends at its violation. With other random choices the first election alone may take this much
 * longer.
 */
const moreUs = 1_000_000;

interface World {
  readonly seed: number;
  readonly phases: { readonly faultPhaseUs: number; readonly quorumUs: number; readonly allUs: number };
}

export function worldWithSeed<W extends World>(world: W, seed: number): W {
  const { phases } = world;
  const isShrunk = phases.quorumUs + phases.allUs === 0;
  return {
    ...world,
    seed,
    ...(isShrunk && { phases: { ...phases, faultPhaseUs: phases.faultPhaseUs + moreUs } }),
  };
}

/**
 * Faults that wait for an event or aim at a role choose again: their recorded choices belong to the recorded
 * run.
 */
export function reproWithSeed(repro: Repro, seed: number): Repro {
  const { plan } = repro;
  return { ...repro, seed, plan: { ...plan, world: worldWithSeed(plan.world, seed) }, resolutions: [] };
}
