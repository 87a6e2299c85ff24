/** The steps that make a run shorter in virtual time. */
import { faultsOf, startOf } from '../../author/plan-parts.ts';
import { withPhases } from '../../replay/reduce.ts';
import { checksLast, cutAtViolation } from '../cut.ts';
import type { Search } from '../search.ts';
import { endingAt, freeSince, lastOperationUs, operationsOf, sooner } from '../smaller-plans.ts';
import type { Step } from '../step.ts';

/** Removes the faults and operations that begin after the violation. */
export const cutAfterViolation: Step = {
  name: 'the run up to its violation',
  weight: 4,
  propose(search) {
    const { run } = search.best;
    const plan = cutAtViolation(search.best, search.model);
    if (JSON.stringify(plan) === JSON.stringify(run.plan)) return;
    const resolutions = run.resolutions.filter((one) =>
      plan.world.episodes.some(({ id }) => id === one.episode),
    );
    search.keepsExactly({ ...run, plan, resolutions });
  },
};

/** A run ends this long after its violation. With the second, the violation may come a little later. */
const AFTER_VIOLATION_US = [1_000, 500_000];

export const endSooner: Step = {
  name: 'an earlier end',
  weight: 0.5,
  propose(search) {
    const { plan } = search;
    const { finding, result } = search.best;
    if (checksLast(plan) && finding.at > plan.world.phases.faultPhaseUs) return healSooner(search);
    const endUs = plan.world.phases.faultPhaseUs + plan.world.phases.quorumUs + plan.world.phases.allUs;
    // A finding made after the run is about its evidence.
    const happenedUs = finding.seq < result.events ? finding.at : (finding.evidence.at(-1)?.at ?? finding.at);
    for (const afterUs of AFTER_VIOLATION_US) {
      const untilUs = happenedUs + afterUs;
      if (untilUs < endUs && search.keeps(endingAt(plan, untilUs), 0)) return;
    }
  },
};

/** The fault phase ends this long after the last operation. */
const AFTER_OPERATIONS_US = [100_000, 2_000_000];
/** A fault phase that is shorter by less than this is not worth a run. */
const LEAST_GAIN_US = 500_000;

/** A check at the end of a run needs the time in which all is healed, so only the fault phase is cut. */
function healSooner(search: Search): void {
  const { plan } = search;
  const lastUs = lastOperationUs(search.best);
  const leastUs = search.model.leastFaultPhaseUs(plan);
  for (const faultPhaseUs of new Set(AFTER_OPERATIONS_US.map((us) => Math.max(leastUs, lastUs + us)))) {
    const isSooner = faultPhaseUs < plan.world.phases.faultPhaseUs - LEAST_GAIN_US;
    if (isSooner && search.keeps(withPhases(plan, { faultPhaseUs }), 0)) return;
  }
}

/** An idle time is cut down to the first of these with which the violation stays. */
const IDLE_TIMES_US = [10_000, 300_000, 1_500_000];

/** Shortens the times in which no fault and no operation begins. */
export const shorterIdleTimes: Step = {
  name: 'shorter idle times',
  weight: 0.5,
  propose(search) {
    // From the last one on, because what is earlier then stays where it is.
    for (let i = 0; !search.isTurnOver && i < startsLatestFirst(search).length; i += 1) {
      const [atUs = 0, beforeUs = 0] = startsLatestFirst(search).slice(i, i + 2);
      const idleUs = atUs - Math.max(beforeUs, freeSince(search.best, atUs));
      const shorter = IDLE_TIMES_US.filter((us) => idleUs > 1.5 * us);
      const roomUs = shorter.length === 0 ? 0 : search.model.roomUs(search.plan, atUs);
      for (const lessUs of new Set(shorter.map((us) => Math.min(roomUs, idleUs - us))))
        if (lessUs > 0 && search.keeps(sooner(search.best, atUs, lessUs), 0.1)) break;
    }
  },
};

/** When the operations and the faults of the fault phase begin. */
function startsLatestFirst({ best, plan }: Search): readonly number[] {
  return [...operationsOf(best).map(({ fromUs }) => fromUs), ...faultsOf(plan).map(startOf)]
    .filter((atUs) => atUs < plan.world.phases.faultPhaseUs)
    .sort((a, b) => b - a);
}
