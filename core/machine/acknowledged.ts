import { defined } from '../assert.ts';

/**
 * The request numbers that a client has acknowledged: it has their outcome, or gave up, and will not send
 * them again. These are all numbers up to `floor`, and those in `ranges`, an ascending list [from, to, from,
 * to …]. Ranges do not touch each other or the floor. A request that waits long does not block the session's
 * window, because thousands of acknowledged numbers after it are one range.
 */
export interface Acknowledged {
  readonly floor: number;
  readonly ranges: readonly number[];
}

/** Most requests carry no ranges. They share this list, so it is frozen. */
export const noRanges: readonly number[] = Object.freeze([]);

/** Numbers start at 1. */
export const noneAcknowledged: Acknowledged = { floor: 0, ranges: noRanges };

/** Whether ranges have the form that `Acknowledged` describes. */
export function rangesAreOrdered(floor: number, ranges: readonly number[]): boolean {
  if (ranges.length % 2 !== 0) return false;
  let previous = floor;
  for (let i = 0; i < ranges.length; i += 2) {
    const from = ranges[i] as number;
    const to = ranges[i + 1] as number;
    if (!Number.isSafeInteger(from) || !Number.isSafeInteger(to) || from <= previous + 1 || to < from) {
      return false;
    }
    previous = to;
  }
  return true;
}

export function isAcknowledged(floor: number, ranges: readonly number[], number: number): boolean {
  if (number <= floor) return true;
  for (let i = 0; i < ranges.length; i += 2) {
    if (number < (ranges[i] as number)) return false;
    if (number <= (ranges[i + 1] as number)) return true;
  }
  return false;
}

/** How many numbers in (floor, number] are not acknowledged. Each takes a place in the session's window. */
export function openNumbers(floor: number, ranges: readonly number[], number: number): number {
  let open = number - floor;
  for (let i = 0; i < ranges.length; i += 2) {
    const from = ranges[i] as number;
    if (from > number) break;
    open -= Math.min(ranges[i + 1] as number, number) - from + 1;
  }
  return open;
}

const bound = (ranges: readonly number[], at: number): number => defined(ranges[at], 'a range has two ends');

/** The union of two sets. Equal sets have the same form. */
export function unite(a: Acknowledged, b: Acknowledged): Acknowledged {
  let floor = Math.max(a.floor, b.floor);
  const ranges: number[] = [];
  let i = 0;
  let j = 0;
  while (i < a.ranges.length || j < b.ranges.length) {
    const takeA = j >= b.ranges.length || (i < a.ranges.length && bound(a.ranges, i) <= bound(b.ranges, j));
    const from = takeA ? bound(a.ranges, i) : bound(b.ranges, j);
    const to = takeA ? bound(a.ranges, i + 1) : bound(b.ranges, j + 1);
    if (takeA) i += 2;
    else j += 2;
    const last = ranges.length - 1;
    if (from <= floor + 1) {
      // Ranges come in ascending order. While one still joins the floor, the list is empty.
      if (to > floor) floor = to;
    } else if (last >= 0 && from <= bound(ranges, last) + 1) {
      if (to > bound(ranges, last)) ranges[last] = to;
    } else ranges.push(from, to);
  }
  return { floor, ranges };
}

export function acknowledge(set: Acknowledged, number: number): Acknowledged {
  if (set.ranges.length === 0 && number === set.floor + 1) return { floor: number, ranges: set.ranges };
  return unite(set, { floor: 0, ranges: [number, number] });
}
