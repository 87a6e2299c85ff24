/**
 * A report card measures two times in each row, that is, under each kind of fault. The *wait* is how long a
 * caller waited while nobody worked in the lock. The *overlap* is how long too many holders worked at once
 * before the abort signal of one fired.
 */
import { greatest } from 'd3-array';
import { calmRows, type CardLayout, type CardTime } from '../../../properties/programs/data/card.ts';
import { seedCommand } from '../../words/commands.ts';
import { instant, preciseDuration } from '../../words/figures.ts';
import type { Counters } from '../../result/counts/counters.ts';
import { longestIn, timesOfRun } from './time-counts.ts';
import type { ScenarioTally } from '../../result/tally.ts';

export const timeTitles: { readonly [Time in CardTime]: string } = {
  wait: 'longest wait',
  overlap: 'longest overlap',
};

/** Returns the times that a card shows. A barrier has no holders to overlap. */
export function timesOf({ kind, waitBound }: CardLayout): readonly CardTime[] {
  if (waitBound === undefined) return [];
  return kind === 'barrier' ? ['wait'] : ['wait', 'overlap'];
}

/** `2.1 s`, `none`, or `-` for a row that has not run. */
export function timeWords(us: number | undefined): string {
  if (us === undefined) return '-';
  return us === 0 ? 'none' : preciseDuration(us);
}

export interface LongestTime {
  readonly us: number;
  /** The title of the first row that has it. */
  readonly row: string;
  /** The lowest seed that has it. Results of older releases lack it. */
  readonly seed: number | undefined;
}

/** Undefined: no run has timed it. */
export function longestOfCard(
  time: CardTime,
  { rows }: Pick<CardLayout, 'rows'>,
  counters: Counters | undefined,
): LongestTime | undefined {
  const timed = rows.flatMap(({ id, title }) => {
    const longest = longestIn(time, id, counters);
    return longest === undefined ? [] : { ...longest, row: title };
  });
  return greatest(timed, ({ us }) => us);
}

/** A lease begins a little before the moment from which a wait for its end is timed. */
const LEASE_SHARE = 0.9;

/** The longest wait in the rows without faults, if it is about a lease long. No such wait is needed. */
export function calmWaitOf(
  { rows, leaseMs = Infinity }: CardLayout,
  counters: Counters | undefined,
): LongestTime | undefined {
  const wait = longestOfCard('wait', { rows: rows.filter(({ id }) => calmRows.includes(id)) }, counters);
  return wait !== undefined && wait.us >= LEASE_SHARE * leaseMs * 1_000 ? wait : undefined;
}

/** The command that replays a run of the card. @param seed a number, or a placeholder */
export function replayOfSeed({ about: { name, file } }: ScenarioTally, seed: number | string): string {
  return `${seedCommand('replay', name, file)} --seed ${seed}`;
}

/** For the replay of a run: says where its trace shows its times. */
export function timeLinesOfRun(counters: Counters | undefined): readonly string[] {
  return timesOfRun(counters).map(
    ({ time, us, endedUs }) =>
      `The ${timeTitles[time]} took ${preciseDuration(us)}, and ended at ${instant(endedUs)}.`,
  );
}

/** Lists the seed of each time that is not zero. Empty if there is none. */
export function seedsOfTimes(card: CardLayout, tally: ScenarioTally): string {
  const lists = timesOf(card).flatMap((time) => {
    const seeds = card.rows.flatMap(({ id, title }) => {
      const { us = 0, seed } = longestIn(time, id, tally.counters) ?? {};
      return us === 0 || seed === undefined ? [] : `${seed} (${title})`;
    });
    return seeds.length === 0 ? [] : `The ${timeTitles[time]}s have these seeds: ${seeds.join(', ')}.`;
  });
  return lists.length === 0
    ? ''
    : `To see a time, run ${replayOfSeed(tally, 'N')} --trace. ${lists.join(' ')}`;
}

/** Says what the times mean, for a legend. */
export function timesLegend({ kind }: CardLayout): string {
  return kind === 'barrier'
    ? 'A wait counts from the arrival of the last participant, while the one that waits is healthy.'
    : 'A wait counts while the caller is healthy and nobody works. An overlap counts until a signal aborts.';
}
