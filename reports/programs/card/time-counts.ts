/**
 * The longest wait and the longest overlap in each row of a report card, each with a seed that replays it. A
 * key of these counters is `[row, milliseconds, seed]`.
 */
import { groups, least } from 'd3-array';
import { TIME_ENDS_SECTION, timeSections, type CardTime } from '../../../properties/programs/data/card.ts';
import type { Counters } from '../../result/counts/counters.ts';

/** A run does not know its seed in the campaign, and older releases stored none. */
type TimeCount = readonly [row: string, ms: number, seed?: number];

export function withSeedOfTimes(counters: Counters, seed: number): Counters {
  return withTimes(counters, (all) => all.map(([row, ms]) => [row, ms, seed]));
}

/** Keeps only the longest time of each row, so that a result does not grow with its seeds. */
export function withLongestTimes(counters: Counters): Counters {
  return withTimes(counters, (all) => groups(all, ([row]) => row).map(([, own]) => longestOf(own)!));
}

/** Undefined: no run of this row has timed it. */
export function longestIn(
  time: CardTime,
  row: string,
  counters: Counters | undefined,
): { readonly us: number; readonly seed: number | undefined } | undefined {
  const longest = longestOf(timesIn(counters, timeSections[time]).filter(([id]) => id === row));
  return longest && { us: longest[1] * 1_000, seed: longest[2] };
}

/** The times of one run that are not zero, each with the instant at which it ended. */
export function timesOfRun(
  counters: Counters | undefined,
): readonly { time: CardTime; us: number; endedUs: number }[] {
  return (['wait', 'overlap'] as const).flatMap((time) => {
    const [[, ms = 0] = []] = timesIn(counters, timeSections[time]);
    return ms === 0 ? [] : { time, us: ms * 1_000, endedUs: counters?.[TIME_ENDS_SECTION]?.[time] ?? 0 };
  });
}

function longestOf(all: readonly TimeCount[]): TimeCount | undefined {
  return least(
    all,
    ([, msA, seedA = Infinity], [, msB, seedB = Infinity]) => msB - msA || seedA - seedB || 0,
  );
}

function timesIn(counters: Counters | undefined, section: string): readonly TimeCount[] {
  return Object.keys(counters?.[section] ?? {}).map((key) => JSON.parse(key) as TimeCount);
}

function withTimes(
  counters: Counters,
  change: (all: readonly TimeCount[]) => readonly TimeCount[],
): Counters {
  const sections = Object.values(timeSections).map((section) => [
    section,
    Object.fromEntries(change(timesIn(counters, section)).map((one) => [JSON.stringify(one), 1])),
  ]);
  const { [TIME_ENDS_SECTION]: _, ...others } = counters;
  return { ...others, ...(Object.fromEntries(sections) as Counters) };
}
