/**
 * Decides at which events of a run states are recorded. Finding what a step has changed means looking at the
 * whole state. If that state is a growing log, doing so at every step takes quadratic time, so a report gets
 * the states only as far around its violation as it can afford. Small states are recorded throughout.
 */

/** The values that a recording may look at: so many, and so many more for each event of the run. */
const valuesPerRun = 1_000_000;
const valuesPerEvent = 60;
/** However large the states are, those of so many events before the focus are recorded. */
const eventsMin = 40;
/** What follows a violation matters less than what has led to it. */
const afterPart = 0.25;

/** Whether to record the states at an event, if the largest of them has `size` values. */
export type AffordsStates = (size: number, seq: number, atUs: number) => boolean;

export const allStates: AffordsStates = () => true;

/** The moment that a report is about. */
export interface StateFocus {
  /** The number of its event, or of a later one if only `atUs` is known. */
  readonly seq: number;
  /** Set for a violation that was only found after the run. */
  readonly atUs?: number;
}

export function statesAround(focus: StateFocus): AffordsStates {
  const budget = valuesPerRun + valuesPerEvent * focus.seq;
  const eventsAhead = (seq: number, atUs: number): number => {
    if (focus.atUs === undefined) return focus.seq - seq;
    // We assume that events go on at the rate that they have had so far.
    return Math.min(focus.seq - seq, (seq * (focus.atUs - atUs)) / Math.max(1, atUs));
  };
  return (size, seq, atUs) => {
    const ahead = eventsAhead(seq, atUs);
    const distance = ahead >= 0 ? ahead : -ahead / afterPart;
    return distance <= eventsMin || distance * size <= budget;
  };
}
