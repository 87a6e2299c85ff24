/** A generated workload may need a run of the system. So it is made only when a plan is drawn. */
import assert from 'node:assert';
import type { Learner, Workload } from '../../types.ts';
import { editsFor } from './load-edits.ts';
import { drawCallOf, withSingleCalls } from './single-calls.ts';

/** @param searchRoutes given if the workload that it makes has `documented` */
export function lazyWorkload(
  make: (learner: Learner) => Workload,
  searchRoutes?: Workload['searchRoutes'],
  learner?: Learner,
): Workload {
  let made: Workload | undefined;
  const workload = (): Workload => {
    assert(learner !== undefined, 'scenario() has called forSystem');
    return (made ??= make(learner));
  };
  const lazy: Workload = {
    forSystem: (given) => lazyWorkload(make, searchRoutes, given),
    get functions() {
      return made?.functions ?? [];
    },
    get counters() {
      return made?.counters;
    },
    get walk() {
      return made?.walk;
    },
    get later() {
      return made?.later;
    },
    get hasLongCalls() {
      return made?.hasLongCalls;
    },
    get requestsPerRound() {
      return made?.requestsPerRound;
    },
    get documented() {
      return made?.documented;
    },
    ...(searchRoutes && { searchRoutes }),
    editsFor,
    draw: (context) => workload().draw(context),
  };
  return withSingleCalls(lazy, () => drawCallOf(workload()));
}
