/** A failing run beside one that holds, from where they part. */
import type { Beside } from '../timeline/explanation.ts';
import type { Timeline } from '../timeline/step.ts';
import { foldRepeats } from './fold.ts';
import { joinAnswers, joinToFaults, withoutEchoes } from './join.ts';
import { timeless, type Line } from './log/line.ts';
import { saysNothing, type ProgramTimeline } from './program-timeline.ts';
import type { IsPinned, Row } from './rows.ts';
import { stepOf } from './steps.ts';

/** Steps of each run. */
const stepsMax = 5;

/** @param named the ids of the lines that the condition names, the deciding one first */
export function besideOf(
  change: string,
  logs: { readonly failing: readonly Line[]; readonly holding: readonly Line[] },
  named: readonly string[],
  { letters, numbers }: ProgramTimeline,
): Beside {
  const isNamed = ({ id }: Line): boolean => named.includes(id);
  const [allFailing, allHolding] = [rowsOf(logs.failing, isNamed), rowsOf(logs.holding, isNamed)];
  // A row that a race has moved may keep its place among these rows, and still come at another time.
  const moved = allFailing.findIndex(({ id, kind }) => id === named[0] && kind !== 'fault');
  const from = Math.min(partingOf(allFailing, allHolding), moved < 0 ? Infinity : moved);
  const rest = (rows: readonly Row[]): readonly Row[] =>
    foldRepeats(joinAnswers(rows.slice(from), isNamed, true), isNamed, true);
  const [failing, holding] = [rest(allFailing), rest(allHolding)];
  const side = (rows: readonly Row[], others: readonly Row[], numberOf: (row: Row) => number): Timeline =>
    mostDifferent(rows, others, isNamed).map((row) => {
      const differs = isNamed(row) || !others.some((other) => wordsOf(other) === wordsOf(row));
      return { ...stepOf(row, numberOf(row), letters), ...(differs && { differs }) };
    });
  const sides = {
    failing: side(failing, holding, ({ id }) => numbers.get(id) ?? 0),
    holding: side(holding, failing, () => 0),
  };
  const more = {
    failing: failing.length - sides.failing.length,
    holding: holding.length - sides.holding.length,
  };
  return { change, ...sides, more };
}

function rowsOf(log: readonly Line[], isNamed: IsPinned): readonly Row[] {
  const isKept = (line: Line): boolean =>
    isNamed(line) || line === log.at(-1) || !(saysNothing(line) || isOnlyTiming(line));
  return withoutEchoes(joinToFaults(log.filter(isKept)));
}

/** Such lines move with every change, and the requests beside them say more. */
function isOnlyTiming({ kind, isBad }: Line): boolean {
  return kind === 'call' || (kind === 'result' && isBad !== true);
}

function wordsOf(row: Row): string {
  return `${row.host} ${row.strand?.key} ${timeless(row)}`;
}

/** The first place at which the runs differ. */
function partingOf(failing: readonly Row[], holding: readonly Row[]): number {
  const at = failing.findIndex((row, i) => holding[i] === undefined || wordsOf(row) !== wordsOf(holding[i]));
  return at < 0 ? Math.max(0, failing.length - 1) : at;
}

/** Rows with a lower rank are shown first. */
const RANK = { pinned: 0, message: 1, other: 2, messageOfCheck: 3, common: 4 };

/**
 * Picks the rows that the condition names, the first row and the last, and then rows that the other run
 * lacks. Early rows come first.
 */
function mostDifferent(rows: readonly Row[], others: readonly Row[], isNamed: IsPinned): readonly Row[] {
  const common = new Set(others.map(wordsOf));
  const rankOf = (row: Row, i: number): number => {
    if (isNamed(row) || i === 0 || i === rows.length - 1) return RANK.pinned;
    if (common.has(wordsOf(row))) return RANK.common;
    if (row.kind !== 'request' && row.kind !== 'data') return RANK.other;
    return row.strand?.kind === 'check' ? RANK.messageOfCheck : RANK.message;
  };
  const ranked = rows.map((row, i) => ({ row, rank: rankOf(row, i) })).sort((a, b) => a.rank - b.rank);
  const chosen = new Set(ranked.slice(0, stepsMax).map(({ row }) => row));
  return rows.filter((row) => chosen.has(row));
}
