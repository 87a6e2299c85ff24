/**
 * Marks the plans of a scenario in whose baseline run no call succeeds. A campaign then runs only one seed.
 */
import { hasIdleBaseline, idleBaseline } from '../../../reports/result/idle-baseline.ts';
import type { AmendContext } from '../../engine/author/amend-plan.ts';
import type { ScenarioPlan } from '../../engine/author/scenario.ts';
import { baselinePlanOf, baselineRunOf } from './baseline-run.ts';
import { notesOf } from './notes-of-run.ts';

/** A program is in a crash loop if it fails so often in the second half of the baseline run. */
const LATE_CRASHES = 2;

export function markedIfIdle(plan: ScenarioPlan, context: AmendContext): ScenarioPlan {
  if (plan.clients.every(({ operations }) => operations.length === 0)) return plan;
  return hasWorked(context) ? plan : { ...plan, counters: { ...plan.counters, ...idleBaseline } };
}

/**
 * The baseline run itself, if no call succeeds and a program is in a crash loop. Any longer run would only
 * start that program some hundred times more. Without a crash, a whole seed may still show where calls hang.
 */
export function planOfCrashLoop(context: AmendContext): ScenarioPlan | null {
  if (hasWorked(context)) return null;
  const { ignore: _, ...baseline } = markedIfIdle(baselinePlanOf(context), context);
  const { servers, phases } = baseline.world;
  const crashes = notesOf(baselineRunOf(context)).filter(
    ({ note, host, atUs }) =>
      host < servers &&
      2 * atUs > phases.weatherUs &&
      (note.kind === 'threw' || (note.kind === 'exited' && note.code !== 0)),
  );
  return hasIdleBaseline(baseline.counters) && crashes.length >= LATE_CRASHES ? baseline : null;
}

function hasWorked(context: AmendContext): boolean {
  return baselineRunOf(context).observations.some(
    ({ observation: one }) => one.kind === 'completed' && one.outcome === 'ok',
  );
}
