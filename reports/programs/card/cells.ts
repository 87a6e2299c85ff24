/**
 * Works out the cells of a report card from the counters of its runs. A row is a kind of fault, and a column
 * is a promise of the user's lock. A cell shows a *mistake* of the library, a *limit* that any lock of its
 * kind has, a pass, or that it was not checked.
 *
 * A row consists either of *samples*, which are random runs, or of *scripts*, each of which injects the row's
 * fault at one step of the library.
 */
import { max } from 'd3-array';
import {
  CARD_RUNS_MIN,
  CARD_SECTION,
  cellKey,
  limitCauses,
  LONGEST_SECTION,
  REFUSED_WRITES,
  rowKey,
  ruleKey,
  scriptKey,
  SCRIPTS_SECTION,
  TENTH_US,
  type CardColumn,
  type CardLayout,
  type LimitCause,
  type ScriptCount,
  type ScriptOutcome,
} from '../../../properties/programs/data/card.ts';
import type { Counters } from '../../result/counts/counters.ts';
import type { ScenarioAbout } from '../../result/tally.ts';

/** The parts of a scenario's tally that its card needs. */
export interface CardRuns {
  readonly about: Pick<ScenarioAbout, 'layout'>;
  readonly counters?: Counters | undefined;
}

export interface CardCell {
  readonly row: string;
  readonly column: CardColumn;
  /** A row of scripts has `passed` only if all of them have. */
  readonly answer: 'passed' | 'mistake' | 'limit' | 'not checked';
  /** The samples or the scripts with a mistake or a limit. Otherwise, those that have checked the column. */
  readonly runs: number;
  /** All samples that the row has had, or all its scripts. */
  readonly of: number;
  readonly causes: readonly LimitCause[];
  /** Why it is not checked. */
  readonly why?: string;
  /** The names of the scripts that have not run, and of those that ran without checking this column. */
  readonly notTried?: readonly string[];
  readonly missed?: readonly string[];
}

const TOO_FEW_RUNS = `No problem showed, but the cell's number of runs is too low for a pass. A pass needs ${CARD_RUNS_MIN} runs that test this column, with the row's fault if it has one. Try more seeds.`;
export const SCRIPTS_LEFT = 'Not all scripts of this row have checked this column.';
const NO_SCRIPTS =
  'The steps of the library are not known. Either only seed 1 has run, or no call has worked in a run without faults.';
export const NO_SUCH_STEP = 'The library has no step that this fault can hit.';
const NO_TOKENS = 'The code under test passed no fencing token to work().';

type Row = CardLayout['rows'][number];
type Outcome = 'mistake' | 'limit' | 'checked';

/** Row by row. Empty unless the scenario has a card. */
export function cellsOfCard({ about, counters = {} }: CardRuns): readonly CardCell[] {
  const card = cardOf(about);
  const counts = counters[CARD_SECTION] ?? {};
  const cellOf = (row: Row, { id: column, unchecked }: CardLayout['columns'][number]): CardCell => {
    const causes = limitCauses.filter((cause) => (counts[cellKey(row.id, column, cause)] ?? 0) > 0);
    const { runsOf, lack, ...tried } =
      row.scripts === undefined ? ofSamples(row, column, counts) : ofScripts(row, column, counters);
    const cell = { row: row.id, column, causes };
    for (const answer of ['mistake', 'limit'] as const)
      if (runsOf(answer) > 0) return { ...cell, ...tried, answer, runs: runsOf(answer) };
    const never = unchecked ?? (column === 'fencing' && !hasTokens(counters) ? NO_TOKENS : undefined);
    if (never !== undefined) return { ...cell, of: tried.of, answer: 'not checked', runs: 0, why: never };
    const checked = { ...cell, ...tried, runs: runsOf('checked') };
    return lack === null
      ? { ...checked, answer: 'passed' }
      : { ...checked, answer: 'not checked', why: lack };
  };
  return (card?.rows ?? []).flatMap((row) => (card?.columns ?? []).map((column) => cellOf(row, column)));
}

interface Tried extends Pick<CardCell, 'of' | 'notTried' | 'missed'> {
  runsOf(this: void, outcome: Outcome): number;
  /** Why the runs are not enough for a pass, or null if they are. */
  readonly lack: string | null;
}

function ofSamples({ id }: Row, column: CardColumn, counts: Counters[string]): Tried {
  const runsOf = (outcome: Outcome): number => counts[cellKey(id, column, outcome)] ?? 0;
  return {
    runsOf,
    of: counts[rowKey(id)] ?? 0,
    lack: runsOf('checked') < CARD_RUNS_MIN ? TOO_FEW_RUNS : null,
  };
}

/** A script counts once, even if a long campaign has run it with several seeds. */
function ofScripts({ id }: Row, column: CardColumn, counters: Counters): Tried {
  const counts = counters[SCRIPTS_SECTION] ?? {};
  const names = Object.keys(counts)
    .map((key) => JSON.parse(key) as ScriptCount)
    .flatMap(([row, name, outcome]) => (row === id && outcome === 'runs' ? name : []))
    .sort();
  const has = (name: string, outcome: ScriptOutcome): boolean =>
    (counts[scriptKey(id, name, outcome)] ?? 0) > 0;
  const notTried = names.filter((name) => !has(name, 'runs'));
  const isAnswered = (name: string): boolean =>
    (['mistake', 'limit', 'checked'] as const).some((outcome) => has(name, `${column} ${outcome}`));
  const missed = names.filter((name) => has(name, 'runs') && !isAnswered(name));
  const whyNone = Object.keys(counts).length === 0 ? NO_SCRIPTS : NO_SUCH_STEP;
  const left = notTried.length + missed.length;
  return {
    runsOf: (outcome) => names.filter((name) => has(name, `${column} ${outcome}`)).length,
    of: names.length,
    ...(notTried.length > 0 && { notTried }),
    ...(missed.length > 0 && { missed }),
    lack: names.length === 0 ? whyNone : left > 0 ? SCRIPTS_LEFT : null,
  };
}

export function hasTokens(counters: Counters | undefined): boolean {
  return counters?.[CARD_SECTION]?.[REFUSED_WRITES] !== undefined;
}

/** Whether a run has had a mistake of this rule in the cell. */
export function hasBroken({ row, column }: CardCell, rule: string, counters: Counters | undefined): boolean {
  return counters?.[CARD_SECTION]?.[ruleKey(row, column, rule)] !== undefined;
}

/** The longest pause or work that this row has had. Undefined: it is of another kind, or has not run. */
export function longestUsIn(row: string, counters: Counters | undefined): number | undefined {
  const all = Object.keys(counters?.[LONGEST_SECTION] ?? {}).map(
    (key) => JSON.parse(key) as [string, number],
  );
  return max(all, ([id, tenths]) => (id === row ? tenths * TENTH_US : undefined));
}

/** The number of cells that lack runs or scripts. */
export function cellsLeft(runs: CardRuns): number {
  return cellsOfCard(runs).filter(
    ({ why = '', notTried }) =>
      [TOO_FEW_RUNS, SCRIPTS_LEFT, NO_SCRIPTS].includes(why) || notTried !== undefined,
  ).length;
}

/** Whether each script has run, and each other row has had its samples. */
export function hasTriedAll(runs: CardRuns): boolean {
  const isScripted = (row: string): boolean =>
    cardOf(runs.about)?.rows.find(({ id }) => id === row)?.scripts !== undefined;
  return cellsOfCard(runs).every(({ row, of, notTried }) =>
    isScripted(row) ? notTried === undefined : of >= CARD_RUNS_MIN,
  );
}

/** Undefined if the result of the scenario is no report card. */
export function cardOf({ layout }: Pick<ScenarioAbout, 'layout'>): CardLayout | undefined {
  return layout as CardLayout | undefined;
}
