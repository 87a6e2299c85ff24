/** Makes the plan of a run that looks for one finding of a seed. */
import { functionOf } from '../../../properties/programs/services/calls.ts';
import type { PlannedOperation, ScenarioPlan } from '../../engine/author/scenario.ts';

const FIRST_CALLS = 2;

export type Seeks = NonNullable<ScenarioPlan['seeks']>;

/** The plan of a seed, as the run of one of its findings has it. */
export function withSeeks(plan: ScenarioPlan, seeks: Seeks | undefined): ScenarioPlan {
  if (seeks === undefined) return plan;
  const { functions } = seeks;
  if (functions === undefined) return { ...plan, seeks };
  const clients = plan.clients.map(({ afterwards, ...client }) => ({
    ...client,
    operations: callsOf(functions, client.operations),
    ...(afterwards && {
      afterwards: {
        ...afterwards,
        functions: afterwards.functions.filter(({ name }) => functions.includes(name)),
      },
    }),
  }));
  return { ...plan, clients, seeks };
}

/** Errors count only some time after the first success. So the first calls stay, and so do all pauses. */
function callsOf(
  functions: readonly string[],
  all: readonly PlannedOperation[],
): readonly PlannedOperation[] {
  const kept: PlannedOperation[] = [];
  let waitUs = 0;
  for (const [i, call] of all.entries()) {
    waitUs += call.waitUs;
    if (i >= FIRST_CALLS && !functions.includes(functionOf(call.op))) continue;
    kept.push({ ...call, waitUs });
    waitUs = 0;
  }
  return kept;
}
