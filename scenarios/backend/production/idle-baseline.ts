/** Marks the plans of a scenario in whose calm run no call succeeds. A campaign then runs only one seed. */
import { idleBaseline } from '../../../reports/result/idle-baseline.ts';
import type { AmendContext } from '../../engine/author/amend-plan.ts';
import type { ScenarioPlan } from '../../engine/author/scenario.ts';
import { calmRunOf } from './calm-run.ts';

export function markedIfIdle(plan: ScenarioPlan, context: AmendContext): ScenarioPlan {
  if (plan.clients.every(({ operations }) => operations.length === 0)) return plan;
  const hasWorked = calmRunOf(context).observations.some(
    ({ observation: one }) => one.kind === 'completed' && one.outcome === 'ok',
  );
  return hasWorked ? plan : { ...plan, counters: { ...plan.counters, ...idleBaseline } };
}
