/** The faults that a recorded history mentions, and those that a report of a violation shows. */
import { countWhile } from '../../core/text/count-while.ts';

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

/**
 * The faults between two readings of the clock, with the last one before and the first one after. If there
 * are more than `most`, the earliest are left out.
 */
export function faultsAround(
  faults: readonly HistoryFault[],
  from: number,
  to: number,
  most: number,
): readonly HistoryFault[] {
  const before = (time: number): number => countWhile(faults.length, (i) => faults[i]!.after < time);
  // Several actions in a row often belong together, such as a kill and a partition.
  const last = faults[before(from) - 1];
  return faults.slice(last === undefined ? 0 : before(last.after), before(to) + 1).slice(-most);
}
