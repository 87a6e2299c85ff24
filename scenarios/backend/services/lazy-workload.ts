/** A generated workload may need a run of the system. So it is made only when a plan is drawn. */
import type { System, Workload } from '../../engine/author/scenario.ts';

/** @param hasRoutes whether the workload that it makes has `drawRoute` */
export function lazyWorkload(
  make: (system: System) => Workload,
  hasRoutes = false,
  system?: System,
): Workload {
  let made: Workload | undefined;
  const workload = (): Workload => (made ??= make(system!));
  const drawRoute: Workload['drawRoute'] = (route, context) => workload().drawRoute!(route, context);
  return {
    forSystem: (given) => lazyWorkload(make, hasRoutes, given),
    get functions() {
      return made?.functions ?? [];
    },
    get counters() {
      return made?.counters;
    },
    ...(hasRoutes && { drawRoute }),
    draw: (context) => workload().draw(context),
  };
}
