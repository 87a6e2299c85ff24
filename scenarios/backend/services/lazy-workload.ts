/** A generated workload may need a run of the system. So it is made only when a plan is drawn. */
import type { SharedRuns, System, Workload } from '../../engine/author/scenario.ts';

/** @param hasRoutes whether the workload that it makes has `drawRoute` */
export function lazyWorkload(
  make: (system: System, shared: SharedRuns) => Workload,
  hasRoutes = false,
  given?: readonly [System, SharedRuns],
): Workload {
  let made: Workload | undefined;
  const workload = (): Workload => (made ??= make(...given!));
  const drawRoute: Workload['drawRoute'] = (route, context) => workload().drawRoute!(route, context);
  return {
    forSystem: (system, shared = {}) => lazyWorkload(make, hasRoutes, [system, shared]),
    get functions() {
      return made?.functions ?? [];
    },
    get counters() {
      return made?.counters;
    },
    get hasLongCalls() {
      return made?.hasLongCalls;
    },
    ...(hasRoutes && { drawRoute }),
    draw: (context) => workload().draw(context),
  };
}
