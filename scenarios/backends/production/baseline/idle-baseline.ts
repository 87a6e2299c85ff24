/** Marks the plans of a scenario in whose baseline run no call succeeds. A campaign then ends early. */
import type { PlanContext } from '../../../programs/schedule/experiments.ts';
import type { ScenarioPlan } from '../../../engine/author/scenario.ts';
import { baselineOf, baselinePlanOf } from './baseline-run.ts';

/** A program is in a crash loop if it fails so often in the second half of the baseline run. */
const LATE_CRASHES = 2;

export function markedIfIdle(plan: ScenarioPlan, context: PlanContext): ScenarioPlan {
  if (plan.clients.every(({ operations }) => operations.length === 0)) return plan;
  return baselineOf(context).hasWorked ? plan : { ...plan, isBaselineIdle: true };
}

/**
 * The baseline run itself, if no call succeeds and a program is in a crash loop. Any longer run would only
 * start that program some hundred times more. Without a crash, a whole seed may still show where calls hang.
 */
export function planOfCrashLoop(context: PlanContext): ScenarioPlan | null {
  const { hasWorked, crashesUs } = baselineOf(context);
  if (hasWorked) return null;
  const { ignore: _, ...plan } = markedIfIdle(baselinePlanOf(context), context);
  const late = crashesUs.filter((atUs) => 2 * atUs > plan.world.phases.faultPhaseUs);
  return plan.isBaselineIdle === true && late.length >= LATE_CRASHES ? plan : null;
}
