/** Turns the stages of a fault sweep, each a fault with the calls that reach it, into the plan of a run. */
import assert from 'node:assert';
import { group, mean, rollup, sum } from 'd3-array';
import { functionOf } from '../../../../properties/programs/services/calls.ts';
import { withWorld } from '../../../engine/author/plan-parts.ts';
import type { LoadStage, PlannedOperation } from '../../../engine/author/scenario.ts';
import { LOOK_US } from '../../../programs/load/load-stages.ts';
import { furtherCalls, longerLoad } from '../longer-load.ts';
import { MEAN_PAUSE_US, type Wanted } from './needed-calls.ts';
import type { StageDraft } from './stages.ts';
import type { ScenarioPlan, Workload } from '../../../programs/types.ts';

export interface Staged {
  readonly stages: readonly StageDraft[];
  /** The calls come from the load of this seed. */
  readonly seed: number;
  /** Whether programs have work when nobody calls. */
  readonly isBusyAtRest: boolean;
}

/**
 * The healing comes at a fixed time, and the pairs that have not had their turn by then are left. So a run
 * has so many times its likely length. Time that is left over costs nothing, unless programs poll.
 */
const SLACK = { idle: 5, busy: 2 };

/** The baseline run has made fewer calls of each function, so the stages begin with all of its arguments. */
const FROM_LOAD_MAX = 16;

export function stagedPlan(plan: ScenarioPlan, workload: Workload | undefined, staged: Staged): ScenarioPlan {
  assert(workload !== undefined, 'only a scenario with a workload gets stages');
  const { episodes: own, phases } = plan.world;
  const slowerUs = slowerUsOf(plan);
  const likelyUs = sum(staged.stages, (stage) => stage.likelyUs + LOOK_US + 2 * slowerUs);
  const faultPhaseUs = Math.max(
    phases.faultPhaseUs,
    likelyUs * (staged.isBusyAtRest ? SLACK.busy : SLACK.idle),
  );
  const episodes = [...own];
  const stages = staged.stages.map(({ faults, isCheck, isStart }): LoadStage => {
    const afterUs = isStart === true ? 0 : faultPhaseUs;
    const ids = faults.map((draft) =>
      episodes.push({ id: episodes.length + 1, ...draft, when: { ...draft.when, afterUs } }),
    );
    return isCheck === true ? { isCheck } : { faults: ids };
  });
  const wanted = staged.stages.flatMap(({ calls }, stage) =>
    calls.map((call) => ({ ...call, waitUs: call.waitUs + slowerUs, stage })),
  );
  const source = withWorld(plan, { seed: staged.seed });
  const loads = plan.clients.map((_, i) =>
    pick(
      workload,
      source,
      i,
      wanted.filter(({ client }) => client === i),
    ),
  );
  return {
    ...withWorld(plan, { episodes, phases: { ...phases, faultPhaseUs } }),
    clients: loads.map(({ operations }) => ({ mode: 'closed', operations })),
    stages,
    pickedFrom: { seed: staged.seed, calls: loads.map(({ used }) => used) },
  };
}

/** A slow workload may have to stay under a rate limit, so the stages keep its mean pause. */
function slowerUsOf({ clients }: ScenarioPlan): number {
  const meanUs =
    mean(
      clients.flatMap(({ operations }) => operations),
      ({ waitUs }) => waitUs,
    ) ?? 0;
  return Math.max(0, Math.ceil(meanUs) - MEAN_PAUSE_US);
}

/** Takes the calls of each function in the order of the load. After them, the usual load goes on. */
function pick(
  workload: Workload,
  plan: ScenarioPlan,
  client: number,
  wanted: readonly (Wanted & { readonly stage: number })[],
): { readonly operations: readonly PlannedOperation[]; readonly used: number } {
  const counts = rollup(
    wanted,
    ({ length }) => length,
    ({ name }) => name,
  );
  const afterHealing = callsAfterHealing(plan, client);
  const further = furtherCalls(workload, plan, client, 'y');
  const fromLoad = (count: number): number =>
    further === undefined ? count : Math.min(count, FROM_LOAD_MAX);
  let unused = new Map<string, [number, PlannedOperation][]>();
  const load = longerLoad(workload, plan, client, (operations) => {
    const usable = [...operations.entries()].slice(0, operations.length - afterHealing);
    unused = group(usable, ([, { op }]) => functionOf(op));
    return [...counts].every(([name, count]) => (unused.get(name)?.length ?? 0) >= fromLoad(count));
  });
  let next = 0;
  const operations = wanted.flatMap(({ name, waitUs, stage }) => {
    const [position = -1, call = further?.(name)] = unused.get(name)?.shift() ?? [];
    next = Math.max(next, position + 1);
    return call === undefined ? [] : { op: call.op, waitUs, stage };
  });
  const used = next + afterHealing;
  return { operations: [...operations, ...load.slice(next, used)], used };
}

/** As many as the drawn plan has. */
function callsAfterHealing({ world, clients }: ScenarioPlan, client: number): number {
  const { quorumUs, allUs, settlesAfterUs = allUs } = world.phases;
  const faultPhaseUs = world.phases.faultPhaseUs;
  const healedUs = quorumUs + settlesAfterUs;
  return Math.ceil(((clients[client]?.operations.length ?? 0) * healedUs) / (faultPhaseUs + healedUs));
}
