/** For `run --changed`: wraps a scenario, so that its seeds skip the tests that no change can affect. */
import { deserialize } from 'node:v8';
import type { Only } from '../../programs/schedule/selection.ts';
import type { Scenario, ScenarioPlan } from '../../programs/types.ts';

/** @param packed as in `ScenarioRef.only` */
export function narrowed(scenario: Scenario, packed: Uint8Array | undefined): Scenario {
  if (packed === undefined) return scenario;
  const only = deserialize(packed) as Only;
  if (only.isEmpty) return { ...scenario, lastSeed: () => 1, seedsOfTrials: () => [], skips: () => true };
  const planOf = (seed: number): ScenarioPlan | null =>
    scenario.selecting?.narrow(scenario.plan(seed), seed, only) ?? null;
  return {
    ...scenario,
    plan: (seed) => planOf(seed) ?? scenario.plan(seed),
    skips: (seed) => planOf(seed) === null,
  };
}
