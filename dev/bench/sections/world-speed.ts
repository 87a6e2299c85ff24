/**
 * A short measurement of how fast worlds run. `standard-chaos` and `coordination-chaos` measure theirs for
 * longer.
 */
import { scenario } from '../../../scenarios/engine/author/define.ts';
import type { Scenario } from '../../../scenarios/engine/author/scenario.ts';
import { coordinationChaosLasting } from '../../../scenarios/catalogue/coordination-chaos.ts';
import { standardChaosLasting } from '../../../scenarios/catalogue/standard-chaos.ts';
import { safety } from '../../../scenarios/catalogue/standards.ts';
import { replica } from '../../../scenarios/replica/replica-system.ts';
import { runSeeds, speedOf, violationsOf } from '../pass.ts';
import { figuresOf, sized } from '../section.ts';
import type { Measure, Measured, Measuring } from '../section.ts';

/** Seeds in one measurement, because worlds differ in their faults. */
const SEEDS = 4;

export const name = 'world-speed';
export const about = `How fast worlds run on one core: seeds 1–${SEEDS}, set-up counted, all online checks on.`;

/** Replicas without clients, which shows the cost of elections, heartbeats, checks and the hash. */
function idleLasting(durationMs: number): Scenario {
  return scenario({ name: 'idle', nodes: 5, clients: 0, durationMs, process: replica(), properties: safety });
}

export async function measure(measuring: Measuring): Promise<Measured> {
  const violations = new Set<string>();
  const of = (id: string, label: string, world: Scenario): Measure => {
    const run = (): number => {
      const pass = runSeeds(world, SEEDS);
      for (const violation of violationsOf(world, [pass])) violations.add(violation);
      return speedOf(pass);
    };
    return [id, label, 'virtualSecondsPerWallSecond', run];
  };
  const figures = await figuresOf(measuring, [
    of('standard-chaos', 'standard-chaos', standardChaosLasting(sized(measuring, 60_000))),
    of('coordination-chaos', 'coordination-chaos', coordinationChaosLasting(sized(measuring, 30_000))),
    of('idle', 'five idle replicas', idleLasting(sized(measuring, 300_000))),
  ]);
  return { figures, violations: [...violations] };
}
