/**
 * The world's released types and stored plans say `weather` for two things: the fault phase, and the quality
 * of a link. Users' code and repro files depend on those names, so they stay. All other source uses the
 * functions here.
 */
import type { FaultControl, LinkQuality } from './faults/faults.ts';

/** The phases of a plan, or the context in which a fault or a workload draws. */
export interface WithFaultPhase {
  readonly weatherUs: number;
}

/**
 * The length of the fault phase in microseconds. A run begins with that phase, and faults start only in it.
 * @param holder the context that a fault's `draw` receives, or the `phases` of a plan
 */
export function faultPhaseUsOf(holder: { readonly weatherUs: number }): number {
  return holder.weatherUs;
}

/** Spread this into the phases of a plan, or into a context for drawing. */
export function faultPhaseField(us: number): WithFaultPhase {
  return { weatherUs: us };
}

/**
 * Adds to the loss, duplication, reordering (ppm) and delay (µs) of a one-way link. Call it with negated
 * numbers to undo that.
 * @param control what a fault's `start` and `stop` receive
 */
export function degradeLink(control: FaultControl, from: number, to: number, change: LinkQuality): void {
  control.weather(from, to, change);
}
