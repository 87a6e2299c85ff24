/** The run in which a planted bug is known to show itself. */
import type { Finding } from '../../properties/finding.ts';
import type { Scenario, ScenarioPlan } from '../engine/author/scenario.ts';
import type { SeedResult } from '../engine/run/run-contract.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import type { PlantedBug } from './bug.ts';
import { knownSeedOf } from './known-seeds.ts';
import { plantWhereKnown } from './planted-scenario.ts';

export interface KnownRun {
  /** The scenario has the bug in its replicas. */
  readonly scenario: Scenario;
  readonly seed: number;
  readonly plan: ScenarioPlan;
  readonly resolutions: SeedResult['resolutions'];
  /** The first one, perhaps of another property than the one for which the seed is known. */
  readonly finding: Finding;
}

/** A change of the core may move a violation to a later seed. */
const seedsMax = 60;

/** @throws Error if the bug has no known seed, or no longer shows itself there */
export function knownRun(bug: PlantedBug): KnownRun {
  const { scenario: name, seed: first } = knownSeedOf(bug.id);
  const scenario = plantWhereKnown(bug);
  for (let seed = first; seed < first + seedsMax; seed += 1) {
    const plan = scenario.plan(seed);
    const { findings, resolutions } = runSeed(scenario, seed, { plan, withTimeline: false });
    const [finding] = findings;
    if (finding !== undefined) return { scenario, seed, plan, resolutions, finding };
  }
  throw new Error(`${bug.id} no longer shows itself in ${name}, seeds ${first} to ${first + seedsMax - 1}`);
}
