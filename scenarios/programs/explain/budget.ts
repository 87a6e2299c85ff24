/**
 * Limits how often a failing run is repeated with a moved or removed fault, to find the cause of its failure.
 * The limit counts runs and not seconds, so that the cause is the same on every machine.
 */

/** Enough for both edges of a window, and for eight runs on each side of it. */
const standardRunsMax = 72;
const runsMin = 16;
/** Events of all runs together, as the runtime counts work: the same on every machine. */
const workMax = 28_000_000;

/** A run that could not be made small gets fewer. @param work of one run */
export function standardRuns(work: number): number {
  return Math.max(runsMin, Math.min(standardRunsMax, Math.floor(workMax / work)));
}
