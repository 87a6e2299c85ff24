/** Cuts a run at its violation. What comes later cannot be its cause, and makes each further run slow. */
import { defined } from '../../../core/assert.ts';
import type { FaultModel } from '../author/fault-model.ts';
import { faultsOf, startOf } from '../author/plan-parts.ts';
import type { ScenarioPlan } from '../author/scenario.ts';
import { withPhases } from '../replay/reduce.ts';
import { endingAt, withFaults } from './smaller-plans.ts';
import type { Shown } from './try-run.ts';

/** In a smaller run, the violation may come a little later. */
const SPARE_US = 500_000;

/** When the violation happened; null: after the time of the faults and the load. */
export function violationUs({ run, finding }: Shown): number | null {
  const faultPhaseUs = run.plan.world.phases.faultPhaseUs;
  if (finding.at < faultPhaseUs) return finding.at;
  // A history is checked after the run. Other verdicts at the end may need all of its time.
  const isOfHistory = finding.wrongAnswer !== undefined || !checksLast(run.plan);
  const lastUs = Math.max(...finding.evidence.map(({ at }) => at));
  return isOfHistory && lastUs >= 0 && lastUs < faultPhaseUs ? lastUs : null;
}

/** No fault and no operation begins after the violation. Up to it, the run stays the same. */
export function cutAtViolation(shown: Shown, model: FaultModel): ScenarioPlan {
  const { plan } = shown.run;
  const atUs = violationUs(shown);
  if (atUs === null) return plan;
  const clients = plan.clients.map((client, i) => {
    const taken = defined(shown.taken[i], 'each client has a record');
    const [last = -1] = [...taken].findLast(([, { fromUs }]) => fromUs <= atUs) ?? [];
    return { ...client, operations: client.operations.slice(0, last + 1) };
  });
  const faults = faultsOf(plan).filter((fault) => startOf(fault) <= atUs);
  return endingAfter(withFaults({ ...plan, clients }, faults), atUs, model);
}

/** The faults and the load end soon after this instant. Checks at the end keep their healed phases. */
export function endingAfter(plan: ScenarioPlan, atUs: number, model: FaultModel): ScenarioPlan {
  const faultPhaseUs = Math.min(atUs + SPARE_US, plan.world.phases.faultPhaseUs);
  if (!checksLast(plan)) return endingAt(plan, faultPhaseUs);
  return withPhases(plan, { faultPhaseUs: Math.max(faultPhaseUs, model.leastFaultPhaseUs(plan)) });
}

export function checksLast({ atEnd, world }: ScenarioPlan): boolean {
  return atEnd !== undefined || world.phases.settlesAfterUs !== undefined;
}
