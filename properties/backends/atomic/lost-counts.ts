/**
 * The rule for a burst of equal requests: a counter must move as far as it does when they come one by one.
 */
import { dataOfKey } from '../../../core/text/shapes.ts';
import { shownArea } from './areas.ts';
import { leavesOf, type IsExcepted } from './items.ts';
import type { DataChange, Outcome } from './outcome.ts';
import type { Row } from './table.ts';
import { isTime } from './tokens.ts';

interface Count {
  readonly area: string;
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

export interface BurstRuns {
  /** Each run begins with one request, which makes the counter. This run has no further one. */
  readonly single: Outcome;
  readonly serial: Outcome;
  readonly burst: Outcome;
}

/** The whole numbers in keys, by their labels. */
export function countsOf(changes: readonly DataChange[]): ReadonlyMap<string, Count> {
  return new Map(
    changes.flatMap(({ kind, area, name, before, after }) => {
      const old = leavesOf(before);
      return [...(kind === 'key' ? leavesOf(after) : [])].flatMap(([path, value]): [string, Count][] =>
        /^-?\d+$/.test(String(value)) && !isTime(String(value))
          ? [
              [
                path === '' ? name : `${name}: ${path}`,
                { area, name, from: Number(old.get(path) ?? 0), to: Number(value) },
              ],
            ]
          : [],
      );
    }),
  );
}

/** @returns rows whose columns are the burst, the requests one by one, and the first request alone */
export function lostCounts({ single, serial, burst }: BurstRuns, isExcepted: IsExcepted): readonly Row[] {
  const hasSucceeded = ({ responses }: Outcome): boolean =>
    responses.every((response) => response?.result === 'succeeded');
  if (!hasSucceeded(serial) || !hasSucceeded(burst)) return [];
  const further = burst.responses.length - 1;
  const atStart = countsOf(single.changes);
  const inOrder = countsOf(serial.changes);
  return [...countsOf(burst.changes)].flatMap(([label, { area, name, to }]) => {
    const from = atStart.get(label)?.to ?? NaN;
    const wanted = inOrder.get(label)?.to ?? NaN;
    const step = (wanted - from) / further;
    const counted = (to - from) / step;
    const isLost = Number.isInteger(step) && Number.isInteger(counted) && counted >= 0 && counted < further;
    if (!isLost || isExcepted(name) || isExcepted(shownArea(area))) return [];
    return [{ label, cells: [to, wanted, from].map(String), area, data: dataOfKey(name), counts: true }];
  });
}
