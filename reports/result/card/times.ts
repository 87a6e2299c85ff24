/**
 * A report card measures two times in each row, that is, under each kind of fault. The *wait* is how long a
 * caller waited while nobody worked in the lock. The *overlap* is how long too many holders worked at once
 * before the abort signal of one fired.
 */
import { greatest } from 'd3-array';
import type { CardLayout, CardTime } from '../../../properties/data/card.ts';
import { preciseDuration } from '../../words/figures.ts';
import type { Counters } from '../counts/counters.ts';
import { timeUsIn } from './cells.ts';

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
}

/** Undefined: no run has timed it. */
export function longestOfCard(
  time: CardTime,
  { rows }: CardLayout,
  counters: Counters | undefined,
): LongestTime | undefined {
  const timed = rows.flatMap(({ id, title }) => {
    const us = timeUsIn(time, id, counters);
    return us === undefined ? [] : { us, row: title };
  });
  return greatest(timed, ({ us }) => us);
}

/** Says what the times mean, for a legend. */
export function timesLegend({ kind }: CardLayout): string {
  return kind === 'barrier'
    ? 'A wait counts from the arrival of the last participant, while the one that waits is healthy.'
    : 'A wait counts while the caller is healthy and nobody works. An overlap counts until a signal aborts.';
}
