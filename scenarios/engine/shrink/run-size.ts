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

/** A reader finds one fault as hard to follow as so many operations. */
const OPERATIONS_PER_FAULT = 8;

/** One number by which runs are compared. */
export function weightOf({ faults, operations }: RunSize): number {
  return OPERATIONS_PER_FAULT * faults + operations;
}

/** Whether a run has no more of anything than the other. */
export function isWithin(size: RunSize, other: RunSize): boolean {
  return size.faults <= other.faults && size.operations <= other.operations && size.servers <= other.servers;
}

/** Whether a reader can follow all that happens in a run. */
export function isSmall({ faults, operations }: RunSize): boolean {
  return faults <= 3 && operations <= 10;
}
