/** The passes that remove faults, or make them simpler. */
import { calmerRounds } from '../../../../sim/rounds/round.ts';
import { faultsOf } from '../../author/plan-parts.ts';
import { fewest } from '../fewest.ts';
import type { Search } from '../search.ts';
import { plainFaults, withArgs, withFaults } from '../smaller-plans.ts';

export function fewerFaults(search: Search): void {
  fewest(faultsOf(search.plan), (rest, share) => search.keeps(withFaults(search.plan, rest), share));
}

/** Most faults that wait for an election never strike, and removing them one by one would take long. */
export function onlyFaultsThatStruck(search: Search): void {
  const ids = new Set(search.best.course.strikes.map(({ episode }) => episode));
  const struck = faultsOf(search.plan).filter(({ id }) => ids.has(id));
  search.keepsSimpler(withFaults(search.plan, struck));
}

/** Whether the time or the hosts of a fault were chosen during the run, as for "crash the leader". */
export function hasAimedFaults({ best }: Search): boolean {
  return best.result.resolutions.length > 0;
}

/**
 * Replaces a triggered fault, such as "crash the leader after its election", by the host and the time that it
 * hit. Otherwise it would hit something else in each smaller run.
 */
export function pinFaults(search: Search): void {
  const { run, result } = search.best;
  // A planned fault comes before the other events of its instant, a triggered one after its trigger.
  for (const laterUs of [0, 1]) {
    const resolutions = result.resolutions.map((one) => ({ ...one, atUs: one.atUs + laterUs }));
    const plan = plainFaults(run.plan, resolutions, search.model);
    if (search.keepsExactly({ ...run, plan, resolutions: [] })) return;
  }
}

/** With `inRounds()`, later rounds count their steps from a round. So it may have to stay, but do less. */
export function milderRounds(search: Search): void {
  if (!search.scenario.faults.some(({ beginsAtSteps }) => beginsAtSteps)) return;
  for (const { id } of faultsOf(search.plan))
    for (const args of calmerRounds) search.keepsSimpler(withArgs(search.plan, id, args));
}
