import type { Property } from '../../../properties/property.ts';
import type { Scenario } from '../author/scenario.ts';
import { runSeed } from '../run/run-seed.ts';

/**
 * Whether one of these properties checks the end of a run, and cannot wait for the system to settle. Only
 * its watch shows that, so this starts a run of the scenario.
 */
export function checksEndAtOnce(scenario: Scenario, given: readonly Property[]): boolean {
  let isFound = false;
  const properties = given
    .filter(({ settleMs }) => settleMs === undefined)
    .map((property): Property => ({
      ...property,
      watch(context) {
        const watch = property.watch(context);
        isFound ||= watch.end !== undefined;
        return watch;
      },
    }));
  runSeed({ ...scenario, properties }, 1, { until: 1, withTimeline: false, checkHistory: false });
  return isFound;
}
