/** How large a run is, for "3 of 41 faults, 4 of 2,180 operations, 3 of 5 servers". */
import type { RunSize } from '../../../reports/words/shrunk-words.ts';
import { restCutOff } from '../../../sim/faults/nemesis/partitions.ts';
import type { Scenario } from '../author/scenario.ts';
import { drawnOptions } from './drawn-options.ts';
import type { Shown } from './try-run.ts';

/** Counts what had begun when the violation was found. */
export function runSize({ run, result, taken }: Shown): RunSize {
  const { servers, absent = [] } = run.plan.world;
  const faults = Object.entries(result.faults).filter(([fault]) => fault !== restCutOff.id);
  return {
    faults: faults.reduce((sum, [, times]) => sum + times, 0),
    operations: taken.reduce((sum, mine) => sum + mine.size, 0),
    servers: servers - absent.length,
  };
}

export function sizeWithOptions(scenario: Scenario, shown: Shown): RunSize {
  const options = drawnOptions(scenario, shown.run.plan);
  return { ...runSize(shown), ...(options.length > 0 && { options }) };
}
