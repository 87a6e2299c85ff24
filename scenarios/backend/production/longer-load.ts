/** More calls of a client than its plan has. */
import { inUtc } from '../../../sim/guest/index.ts';
import { streamOf } from '../../../sim/random.ts';
import type { PlannedOperation, ScenarioPlan, Workload } from '../../engine/author/scenario.ts';

/** A workload is drawn for twice the time, at most so often. */
const DOUBLINGS_MAX = 9;

/**
 * A longer draw of the same workload begins with the calls of the plan, and its counters go on. So its later
 * calls have ids that no other call has.
 * @param isEnough sees every draw, also the one that is returned
 * @returns the first draw that is enough, or the longest one
 */
export function longerLoad(
  workload: Workload,
  { world: { seed, servers, clients, phases } }: ScenarioPlan,
  client: number,
  isEnough: (operations: readonly PlannedOperation[]) => boolean,
): readonly PlannedOperation[] {
  for (let doublings = 2; ; doublings += 1) {
    const totalUs = (phases.weatherUs + phases.quorumUs + (phases.settlesAfterUs ?? 0)) * (1 << doublings);
    const [random, common] = [streamOf(seed, `plan/clients/${client}`), streamOf(seed, 'plan/load')];
    const { operations } = inUtc(() =>
      workload.draw({ servers, client, clients, weatherUs: phases.weatherUs, totalUs, random, common }),
    );
    if (isEnough(operations) || doublings === DOUBLINGS_MAX) return operations;
  }
}
