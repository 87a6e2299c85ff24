/**
 * Puts the report cards of several locks into one table, so that people can choose a library. It has a column
 * for each card, and a row for each kind of fault. A cell names the library's *mistakes*, and its *limits*,
 * which are failures that the lock's stated promises allow.
 */
import { groups } from 'd3-array';
import type { CardTime } from '../../../properties/programs/data/card.ts';
import { findingsOf } from '../../result/findings.ts';
import type { ScenarioTally } from '../../result/tally.ts';
import { longestIn } from './time-counts.ts';
import { cellsLeft, cellsOfCard, hasTokens, NO_SUCH_STEP, type CardCell, cardOf } from './cells.ts';
import { failuresOf, FENCED_LEGEND, tokensOf, type CardResults } from './failures.ts';
import { groupsOf, type RowGroup } from './shown-card.ts';
import { longestOfCard, timesLegend, timesOf, timeTitles, timeWords } from './times.ts';

/** All columns of one row of a card. */
export interface ComparedCell {
  /** The worst answer. `none`: the card has no such row. */
  readonly answer: CardCell['answer'] | 'none';
  /** Its mistakes first, and then its limits: `two holders`, `waiting`. */
  readonly failures: readonly { readonly answer: 'mistake' | 'limit'; readonly what: string }[];
  /** The cell shows this if it has no failure. */
  readonly text: string;
  /** `wait 2.1 s`, `overlap 100 ms`. A time of zero is left out. */
  readonly times: readonly string[];
}

export interface Comparison {
  readonly title: string;
  /** The names of the scenarios. */
  readonly columns: readonly string[];
  readonly groups: readonly RowGroup<ComparedCell>[];
  readonly legend: string;
}

interface Compared extends CardResults {
  readonly tally: ScenarioTally;
}

const legend =
  'Each cell names what went wrong under the fault of its row. A mistake breaks a promise of that scenario, and a limit does not, so compare the promises, too:';

/** One for locks and elections, and one for barriers, if the campaign has at least two of them. */
export function comparisonsOf(scenarios: readonly ScenarioTally[]): readonly Comparison[] {
  const cards = scenarios.flatMap((tally): Compared[] => {
    const card = cardOf(tally.about);
    return card === undefined || tally.seeds === 0
      ? []
      : [{ tally, card, cells: cellsOfCard(tally), counters: tally.counters }];
  });
  return groups(cards, ({ card }) => card.kind === 'barrier')
    .filter(([, alike]) => alike.length > 1)
    .map(([areBarriers, alike]) => compare(alike, areBarriers));
}

function compare(all: readonly Compared[], areBarriers: boolean): Comparison {
  // The card with the most rows gives the order.
  const rows = all
    .toSorted((a, b) => b.card.rows.length - a.card.rows.length)
    .flatMap(({ card }) => card.rows);
  const distinct = rows.filter((row, at) => rows.findIndex(({ id }) => id === row.id) === at);
  const fact = (
    title: string,
    wordsOf: (one: Compared) => string,
  ): RowGroup<ComparedCell>['rows'][number] => ({
    title,
    cells: all.map((one) => ({ answer: 'none', failures: [], text: wordsOf(one), times: [] })),
  });
  const timed = all.find(({ card }) => timesOf(card).length > 0)?.card;
  const longest = (time: CardTime): ReturnType<typeof fact> =>
    fact(timeTitles[time], ({ card, counters }) => timeWords(longestOfCard(time, card, counters)?.us));
  const facts = [
    fact('mistakes found', ({ tally }) => mistakesOf(tally)),
    ...(areBarriers ? [] : [fact('fencing tokens', tokensOf)]),
    ...(timed === undefined ? [] : timesOf(timed).map(longest)),
  ];
  return {
    title: `The ${all.length} report cards side by side`,
    columns: all.map(({ tally }) => tally.about.name),
    groups: [
      { heading: '', rows: facts },
      ...groupsOf(distinct, ({ id, title }) => ({ title, cells: all.map((one) => cellOf(id, one)) })),
    ],
    legend: [
      legend,
      ...all.map(({ tally, card }) => `"${tally.about.name}" is ${card.promise}.`),
      ...(timed === undefined ? [] : [timesLegend(timed)]),
      ...(all.some(({ counters }) => hasTokens(counters)) ? [FENCED_LEGEND] : []),
    ].join(' '),
  };
}

function mistakesOf(tally: ScenarioTally): string {
  const count = findingsOf({ scenarios: [tally] }).length;
  return cellsLeft(tally) > 0 && count === 0 ? '0 so far' : String(count);
}

function cellOf(row: string, compared: Compared): ComparedCell {
  const { card, cells, counters } = compared;
  const own = cells.filter((cell) => cell.row === row);
  if (own.length === 0 || own.some(({ why }) => why === NO_SUCH_STEP))
    return { answer: 'none', failures: [], text: 'does not apply', times: [] };
  const failures = (['mistake', 'limit'] as const).flatMap((answer) => {
    const failed = own.filter((cell) => cell.answer === answer);
    return [...new Set(failed.flatMap((cell) => failuresOf(cell, compared)))].map((what) => ({
      answer,
      what,
    }));
  });
  // Most libraries have no fencing tokens, and most barriers are not reused. Those empty columns must not
  // turn a pass into "not checked".
  const isAbsent = ({ column, runs }: CardCell): boolean =>
    runs === 0 && ['fencing', 'generations'].includes(column);
  const hasPassed = own.every((cell) => cell.answer === 'passed' || isAbsent(cell));
  const answer = failures[0]?.answer ?? (hasPassed ? 'passed' : 'not checked');
  const times = timesOf(card).flatMap((time) => {
    const us = longestIn(time, row, counters)?.us ?? 0;
    return us === 0 ? [] : `${time} ${timeWords(us)}`;
  });
  return { answer, failures, text: answer, times };
}

/** `limit: two holders`. The times are not among them. */
export function linesOf({ failures, text }: ComparedCell, mistake = 'mistake'): readonly string[] {
  if (failures.length === 0) return [text];
  return failures.map(({ answer, what }) => `${answer === 'mistake' ? mistake : answer}: ${what}`);
}
