/**
 * Names what went wrong in a cell of a report card, in the few words that a table has room for. A cell is one
 * promise of a lock under one kind of fault. Its failure is either a *mistake* of the library, or a *limit*
 * that any lock of its kind has.
 */
import type { CardColumn, CardLayout } from '../../../properties/programs/data/card.ts';
import type { Counters } from '../../result/counts/counters.ts';
import { hasBroken, hasTokens, type CardCell } from './cells.ts';

export interface CardResults {
  readonly card: CardLayout;
  readonly cells: readonly CardCell[];
  readonly counters: Counters | undefined;
}

export const FENCED_LEGEND = 'A fenced overlap is harmless if the resource checks the tokens.';

/** `two holders` */
export function tooMany({ kind, permits }: Pick<CardLayout, 'kind' | 'permits'>): string {
  if (kind === 'election') return 'two leaders';
  return permits === undefined ? 'two holders' : 'too many holders';
}

/** The harm that a mistake or a limit in this cell means: `two holders`, `crash`. */
export function failuresOf(cell: CardCell, results: CardResults): readonly string[] {
  const details = detailsOf(cell, results);
  const usual: { readonly [Column in CardColumn]: string } = {
    exclusion: tooMany(results.card),
    fencing: 'falling tokens',
    early: 'early release',
    generations: 'early release',
    progress: 'waiting',
    errors: 'errors',
  };
  if (details.includes('fenced')) return ['fenced overlap'];
  const hasOverlap = details.length > 0 && hasBroken(cell, 'overlap', results.counters);
  return details.length === 0 || hasOverlap ? [usual[cell.column], ...details] : details;
}

/** The words that say more of a failure than its column does. Empty: there are none. */
export function detailsOf(cell: CardCell, results: CardResults): readonly string[] {
  const { column, answer, causes } = cell;
  const has = (...rules: readonly string[]): boolean =>
    rules.some((rule) => hasBroken(cell, rule, results.counters));
  const those = (facts: { readonly [word: string]: boolean }): readonly string[] =>
    Object.keys(facts).filter((word) => facts[word]);
  if (answer === 'mistake')
    return those({
      'silent signal': has('silent-signal'),
      crash: has('crash'),
      rejection: has('rejects-after-work', 'nested-call-rejects', 'not-reentrant'),
    });
  if (answer !== 'limit') return [];
  if (column === 'exclusion') return those({ fenced: isFenced(cell, results) });
  if (column !== 'errors') return [];
  const isCrash = causes.map((cause) => cause === 'ends-process');
  return those({ crash: isCrash.includes(true), rejection: isCrash.includes(false) });
}

/**
 * Whether fencing tokens make the overlaps of this row harmless. They must have risen in this row, and must
 * have no mistake in any other.
 */
function isFenced({ row }: CardCell, results: CardResults): boolean {
  const own = results.cells.find((one) => one.row === row && one.column === 'fencing');
  return own?.answer === 'passed' && tokensOf(results) !== 'broken';
}

/** Whether the library has fencing tokens, and whether they can be trusted. */
export function tokensOf({
  card,
  cells,
  counters,
}: CardResults): 'not checked' | 'none' | 'broken' | 'can fall' | 'work' {
  if (card.columns.some(({ id, unchecked }) => id === 'fencing' && unchecked !== undefined))
    return 'not checked';
  if (!hasTokens(counters)) return 'none';
  const answers = cells.flatMap(({ column, answer }) => (column === 'fencing' ? answer : []));
  if (answers.includes('mistake')) return 'broken';
  if (answers.includes('limit')) return 'can fall';
  return answers.includes('passed') ? 'work' : 'not checked';
}
