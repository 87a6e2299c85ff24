/** The faults that a recorded history mentions, and those that a report of a violation shows. */
import { countWhile } from '../../core/text/count-while.ts';
import { faultEnds } from './fault-ends.ts';

/** One action of the process that injects faults, such as the start or the end of a partition. */
export interface HistoryFault {
  /** As the history names it: `start-partition`. */
  readonly name: string;
  /** The text of its value, which may be cut short or empty. */
  readonly detail: string;
  /** The number of the clients' events before it. This is the clock of `Operation`. */
  readonly after: number;
  /** Microseconds, if the history has times. */
  readonly us?: number;
}

export interface LastingFault extends HistoryFault {
  /**
   * The place in the same list of the action that ends it. An action that only ends others has its own
   * place. Null: it outlasts the list.
   */
  readonly endedBy: number | null;
}

/** The faults that have begun before a reading of the clock, and have not ended before it. */
export function faultsInForce(faults: readonly HistoryFault[], time: number): readonly HistoryFault[] {
  const next = countBefore(faults, time);
  const ends = faultEnds(faults);
  return faults.filter((_, i) => i < next && ends[i]! >= next);
}

/**
 * The actions between two readings of the clock, with the last one before and the first one after, and all
 * faults that are in force then. If there are more than `most`, the earliest that are over are left out.
 */
export function faultsAround(
  faults: readonly HistoryFault[],
  from: number,
  to: number,
  most: number,
): readonly LastingFault[] {
  const first = countBefore(faults, from);
  const next = countBefore(faults, to);
  // Several actions in a row often belong together, such as a kill and a partition.
  const nearFrom = first === 0 ? 0 : countBefore(faults, faults[first - 1]!.after);
  const ends = faultEnds(faults);
  const isInForce = (i: number): number => Number(i < next && ends[i]! >= next);
  const shown = [...faults.keys()]
    .filter((i) => i <= next && (i >= nearFrom || ends[i]! >= first))
    .sort((a, b) => isInForce(a) - isInForce(b) || a - b)
    .slice(-most)
    .sort((a, b) => a - b);
  return shown.map((i) => {
    const end = shown.findIndex((one) => one >= ends[i]!);
    return { ...faults[i]!, endedBy: end < 0 ? null : end };
  });
}

function countBefore(faults: readonly HistoryFault[], time: number): number {
  return countWhile(faults.length, (i) => faults[i]!.after < time);
}
