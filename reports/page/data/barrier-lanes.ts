/** The lanes of barriers on the page of a run. */
import { barrierHistories } from '../../../properties/run/barrier-history.ts';
import { notedBarriers } from '../../../properties/run/noted-barriers.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import type { Transition } from '../../../properties/run/transitions.ts';
import { wholeName } from './operation-table.ts';
import type { BarrierLane } from '../run-page.ts';

/** The barriers of a run, in the order of creation. @param isViolating whether the verdict is about it */
export function barrierLanes(
  transitions: readonly Transition[],
  record: RunRecord,
  isViolating: (group: number, name: string) => boolean,
): BarrierLane[] {
  const barriers =
    record.traits?.showsByNotes === true
      ? notedBarriers(record)
      : barrierHistories(transitions, record.untilUs);
  return barriers.map((barrier) => {
    const name = wholeName(barrier.name);
    return { ...barrier, name, violating: isViolating(barrier.group, name) };
  });
}
