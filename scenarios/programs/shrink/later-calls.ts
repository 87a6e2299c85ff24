/** Smaller plans for a violation among the calls that clients make after the healing. */
import { withWorld } from '../../engine/author/plan-parts.ts';
import type { Afterwards, ScenarioPlan } from '../../engine/author/scenario.ts';

/** Time for programs to start. */
const START_US = 1_000_000;

/** The functions that clients call after the healing. */
export function laterFunctions({ clients }: ScenarioPlan): readonly string[] {
  return [
    ...new Set(clients.flatMap(({ afterwards }) => afterwards?.functions.map(({ name }) => name) ?? [])),
  ];
}

export function withLaterFunctions(plan: ScenarioPlan, names: readonly string[]): ScenarioPlan {
  return changed(plan, (all) => ({
    ...all,
    functions: all.functions.filter(({ name }) => names.includes(name)),
  }));
}

export function withoutRounds(plan: ScenarioPlan): ScenarioPlan {
  return changed(plan, (all) => ({ ...all, hasRounds: false }));
}

/** No fault, and no other call. That is all that most leaks need. */
export function onlyLaterCalls(plan: ScenarioPlan): ScenarioPlan {
  const clients = plan.clients.map((client) => ({ ...client, operations: [] }));
  const phases = { ...plan.world.phases, faultPhaseUs: START_US, quorumUs: 0, settlesAfterUs: 0 };
  return withWorld({ ...plan, clients }, { episodes: [], phases });
}

function changed(plan: ScenarioPlan, change: (afterwards: Afterwards) => Afterwards): ScenarioPlan {
  const clients = plan.clients.map(({ afterwards, ...client }) =>
    afterwards === undefined ? client : { ...client, afterwards: change(afterwards) },
  );
  return { ...plan, clients };
}
