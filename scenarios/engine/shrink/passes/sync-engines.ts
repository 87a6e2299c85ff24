/** The passes for violations of `converges()`, which compares the replicas of a sync engine. */
import { faultsOf } from '../../author/plan-parts.ts';
import type { Effort, Search } from '../search.ts';
import { withFaults } from '../smaller-plans.ts';
import { withoutPauses } from '../without-pauses.ts';
import { quick } from './pass.ts';

/** `converges()` pauses the faults and the load to compare the replicas. A smaller run needs no pause. */
export function removePauses(search: Search): void {
  const { best } = search;
  if (best.course.pauses.length > 0)
    search.keepsExactly({ ...best.run, plan: withoutPauses(best), resolutions: [] });
}

/** Most violations of a sync engine do need a fault, so few other seeds are tried without any. */
const fewSeeds: Effort = { ...quick, patience: 0.03 };

/** Two replicas may merge concurrent edits differently without any fault. */
export function divergeWithoutFaults(search: Search): void {
  if (search.original.finding.stuck === undefined || faultsOf(search.plan).length === 0) return;
  search.setEffort(fewSeeds);
  search.keeps(withFaults(search.plan, []), 1);
}
