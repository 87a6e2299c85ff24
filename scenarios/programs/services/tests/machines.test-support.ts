/** Runs services under faults, and collects what the world observes. */
import type { KnownObservation, ObservationOf } from '../../../../core/observe.ts';
import type { Scenario, ScenarioPlan } from '../../../engine/author/scenario.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';

export type Seen<K extends string> = ObservationOf<K> & { readonly host: number; readonly atMs: number };

export async function observedRun(scenario: Scenario, seed = 1, plan: ScenarioPlan = scenario.plan(seed)) {
  const all: Seen<string>[] = [];
  const result = await inMacrotask(() =>
    runSeed(scenario, seed, {
      plan,
      withTimeline: false,
      onObservation: (observation, { node, at }) =>
        all.push({ ...observation, host: node, atMs: at / 1_000 }),
    }),
  );
  const of = <K extends KnownObservation['kind']>(...kinds: readonly K[]): Seen<K>[] =>
    all.filter(({ kind }) => kinds.includes(kind as K)) as Seen<K>[];
  return { ...result, of, lines: of('printed').map(({ text }) => text) };
}
