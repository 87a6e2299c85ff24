/**
 * Makes the baseline run of a scenario. It has a fixed seed, so each worker and each shard gets the same
 * list.
 */
import { heartbeat } from '../../../../sim/heartbeat.ts';
import type { AmendContext } from '../../../engine/author/amend-plan.ts';
import type { ScenarioPlan } from '../../../engine/author/scenario.ts';
import { cachedRun } from '../../../engine/run/run-cache.ts';
import { runSteered } from '../../../engine/run/run-seed.ts';
import type { Baseline, Kind } from '../requests/kinds.ts';
import { withoutTrials } from '../requests/kinds.ts';
import type { Explored } from '../routes/attempts.ts';
import type { Lab } from '../world/lab.ts';
import type { Climb } from './ladders.ts';
import { laddersOf, sampleAtLimit } from './ladders.ts';
import { mayHaveLimit } from './survey.ts';
import type { AtomicCallsOptions } from '../options.ts';
import type { Task } from '../task.ts';
import { withTask } from '../task.ts';
import { planWalk } from '../world/walk.ts';

export const BASELINE_SEED = 1;

/** Undefined: a program has failed. */
type Run = <Result>(task: Task) => Result | undefined;

/**
 * It must not be called inside a promise or another run.
 * @param quiet the plan of all trials, without a task. @param bodies as in the options
 */
export function baselineOf(
  { scenario, drawn }: AmendContext,
  quiet: ScenarioPlan,
  bodies: AtomicCallsOptions['bodies'],
): Baseline {
  const run: Run = <Result>(task: Task) => {
    const { steered } = runSteered(scenario, BASELINE_SEED, withTask(quiet, task), { onProgress: heartbeat });
    return (steered as Lab<Result>).result;
  };
  const workload = scenario.workload!;
  const explored = workload.drawRoute && run<Explored>({ type: 'routes', walk: [] });
  // Without any success, the drawn calls at least show what has failed.
  const walk =
    explored !== undefined && explored.walk.length > 0
      ? explored.walk
      : planWalk(workload, drawn(BASELINE_SEED));
  const refused = [...(walk === explored?.walk ? explored.refused : [])].map(
    ([route, why]) => `${route} never succeeded in the baseline run (${why})`,
  );
  // Each ladder takes a fresh world, which must repeat the long calls before its request.
  const climbs = workload.hasLongCalls !== true;
  const inputs = { ...quiet, trials: { walk, bodies, climbs } };
  const baseline = cachedRun(scenario, 'atomic', inputs, () => surveyed(run, walk, climbs));
  return baseline.whyNone === undefined
    ? { ...baseline, untried: [...refused, ...baseline.untried] }
    : baseline;
}

/** @param climbs whether it looks for the limits of routes that depend on memory */
function surveyed(run: Run, walk: Baseline['walk'], climbs: boolean): Baseline {
  const baseline = run<Baseline>({ type: 'survey', walk });
  // The first seed makes the same walk, and reports what has ended it.
  if (baseline === undefined)
    return withoutTrials(
      walk,
      'no trial was made, because a program failed in the baseline run when a request was sent again',
    );
  const { kinds, roles } = baseline;
  const needsLadder = (kind: Kind): boolean =>
    kind.usesMemory && kind.samples.length > 0 && (mayHaveLimit(kind, roles) || kind.lookups.length === 0);
  if (!climbs) {
    const skipped = kinds
      .filter(needsLadder)
      .map(({ name }) => `${name} was not repeated until it is refused`);
    return { ...baseline, untried: [...baseline.untried, ...skipped] };
  }
  const withLimit = (kind: Kind): Kind => {
    const [first, ...others] = kind.samples;
    if (first === undefined || !needsLadder(kind)) return kind;
    for (const ladder of laddersOf(first, kind, kinds, roles)) {
      const found = run<Climb | null>({ type: 'ladder', walk, start: first.start, ladder });
      if (found != null) return { ...kind, samples: [first, sampleAtLimit(first, found)] };
    }
    return { ...kind, samples: [first, ...others.slice(0, 1)] };
  };
  return { ...baseline, kinds: kinds.map(withLimit) };
}
