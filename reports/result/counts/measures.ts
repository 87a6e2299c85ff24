/** Measurements of every run in virtual time: how long leaders, operations, leases and barriers took. */
import { addHistograms, emptyHistogram, type Histogram } from './histogram.ts';

/** By the names of the result document, in the order in which they are reported. */
export const measures: readonly Measure[] = ['leader', 'unavailable', 'operation', 'lease', 'barrier'];

/**
 * `leader`: from when a group lost its leader, or the start, to the next election. `unavailable`: from then
 * to the first entry that a new leader committed, or until a leader that had stood still went on.
 * `operation`: from asking to the answer, of those that ended ok. `lease`: from the grant of a lock to its
 * end. `barrier`: from arriving to the outcome. What the end of a run cut short is not counted.
 */
export type Measure = 'leader' | 'unavailable' | 'operation' | 'lease' | 'barrier';

/** How long things took in a run, as histograms of virtual time. */
export type Measures = { readonly [M in Measure]: Histogram };

export function byMeasure<T>(make: (measure: Measure) => T): { readonly [M in Measure]: T } {
  return Object.fromEntries(measures.map((measure) => [measure, make(measure)])) as { [M in Measure]: T };
}

export function emptyMeasures(): Measures {
  return byMeasure(() => emptyHistogram);
}

export function addMeasures(a: Measures, b: Measures): Measures {
  return byMeasure((measure) => addHistograms(a[measure], b[measure]));
}
