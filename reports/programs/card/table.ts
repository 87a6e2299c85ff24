/**
 * Prints report cards in the terminal: each by itself, and several side by side. A card is a table with a row
 * for each kind of fault, and a column for each promise of the user's lock.
 */
import { comparisonsOf, linesOf, type ComparedCell, type Comparison } from './comparison.ts';
import { inBrackets, shownCard, type CardNote, type RowGroup, type ShownCell } from './shown-card.ts';
import type { ScenarioTally } from '../../result/tally.ts';
import { wrap } from '../../words/figures.ts';
import type { Style } from '../../words/style.ts';
import { oneLine } from '../../words/visible-text.ts';
import { paragraph, wholeParagraph, width } from '../../terminal/short/width.ts';

const NOTE_LINES_MAX = 12;
const NAME_MAX = 30;

/** A cell may take several lines. */
interface Printed {
  readonly answer: ComparedCell['answer'];
  readonly lines: readonly string[];
}

/** Empty unless the scenario has a card and a run. It ends with an empty line. */
export function formatCard(tally: ScenarioTally, style: Style): string[] {
  const card = shownCard(tally);
  if (card === null || tally.seeds === 0) return [];
  const { title, opening, columns, groups, notes, legend, seedsOfTimes } = card;
  const rows = groups.flatMap((group) => group.rows);
  // A column that no run can check, such as fencing without tokens, gives its room to the others.
  const isBlank = (column: number): boolean =>
    rows.every(({ cells }) => cells[column]?.word === 'not checked' && cells[column].runs === '');
  const printed = mapCells(groups, (cell, column) => ({
    answer: cell.answer,
    lines: [textOf(isBlank(column) ? { ...cell, word: '-' } : cell), ...cell.details],
  }));
  return [
    ...paragraph('', title, 2).map(style.strong),
    '',
    ...wholeParagraph('  ', opening),
    '',
    ...formatTable(columns, printed, style),
    '',
    ...notes.flatMap(formatNote),
    ...[legend, seedsOfTimes].filter(Boolean).flatMap((text) => wholeParagraph('  ', text).map(style.faint)),
    '',
  ];
}

/** Empty unless the campaign has several cards. Columns that do not fit go into a further table. */
export function formatComparisons(scenarios: readonly ScenarioTally[], style: Style): string[] {
  return comparisonsOf(scenarios).flatMap((comparison) => [
    style.strong(comparison.title),
    '',
    ...partsOf(comparison).flatMap(({ columns, groups }) => [...formatTable(columns, groups, style), '']),
    ...wholeParagraph('  ', comparison.legend).map(style.faint),
    '',
  ]);
}

interface Table {
  readonly columns: readonly string[];
  readonly groups: readonly RowGroup<Printed>[];
}

function partsOf({ columns, groups }: Comparison): readonly Table[] {
  const printed = mapCells(groups, (cell) => ({
    answer: cell.answer,
    lines: [...linesOf(cell, 'MISTAKE'), ...cell.times],
  }));
  const partOf = (from: number, to: number): Table => ({
    columns: columns.slice(from, to).map((name) => oneLine(name, NAME_MAX)),
    groups: printed.map(({ heading, rows }) => ({
      heading,
      rows: rows.map(({ title, cells }) => ({ title, cells: cells.slice(from, to) })),
    })),
  });
  const fits = (table: Table): boolean =>
    widthsOf(table.columns, table.groups).reduce((sum, one) => sum + one + 2, 0) <= width;
  const parts: Table[] = [];
  for (let from = 0, to = 1; to <= columns.length; to += 1) {
    if (to < columns.length && fits(partOf(from, to + 1))) continue;
    parts.push(partOf(from, to));
    from = to;
  }
  return parts;
}

function mapCells<Cell>(
  groups: readonly RowGroup<Cell>[],
  print: (cell: Cell, column: number) => Printed,
): readonly RowGroup<Printed>[] {
  return groups.map(({ heading, rows }) => ({
    heading,
    rows: rows.map(({ title, cells }) => ({ title, cells: cells.map(print) })),
  }));
}

/** Returns the width of each column, beginning with the one that has the titles of the rows. */
function widthsOf(columns: readonly string[], groups: readonly RowGroup<Printed>[]): readonly number[] {
  const rows = groups.flatMap((group) => group.rows);
  const widest = (texts: readonly string[]): number => Math.max(...texts.map(({ length }) => length));
  return [
    widest(rows.map(({ title }) => title)),
    ...columns.map((column, i) =>
      widest([...column.split(' '), ...rows.flatMap(({ cells }) => cells[i]?.lines ?? [])]),
    ),
  ];
}

function formatTable(
  columns: readonly string[],
  groups: readonly RowGroup<Printed>[],
  style: Style,
): string[] {
  const widths = widthsOf(columns, groups);
  const padded = (text: string, i: number): string =>
    i < columns.length ? text.padEnd(widths[i] ?? 0) : text;
  const line = (texts: readonly string[]): string => `  ${texts.join('  ')}`.trimEnd();
  const rowLines = ({ title, cells }: RowGroup<Printed>['rows'][number]): string[] =>
    Array.from({ length: Math.max(...cells.map(({ lines }) => lines.length)) }, (_, at) =>
      line([
        padded(at === 0 ? title : '', 0),
        ...cells.map(({ answer, lines }, i) => brushOf(answer, style)(padded(lines[at] ?? '', i + 1))),
      ]),
    );
  const heads = columns.map((column, i): Printed => ({
    answer: 'none',
    lines: wrap(column, widths[i + 1] ?? 0),
  }));
  return [
    ...rowLines({ title: '', cells: heads }),
    ...groups.flatMap(({ heading, rows }) => [
      ...(heading === '' ? [] : [style.faint(`${heading}:`)]),
      ...rows.flatMap(rowLines),
    ]),
  ];
}

function textOf({ answer, word, shortRuns, marks }: ShownCell): string {
  const notes = marks.length === 0 ? '' : inBrackets(marks);
  return [answer === 'mistake' ? 'MISTAKE' : word, shortRuns, notes].filter((part) => part !== '').join(' ');
}

function brushOf(answer: Printed['answer'], style: Style): (text: string) => string {
  const brushes = { passed: style.good, mistake: style.bad, limit: style.warn, 'not checked': style.faint };
  return answer === 'none' ? (text) => text : brushes[answer];
}

function formatNote({ mark, text, replays }: CardNote): string[] {
  const rowWidth = Math.max(...replays.map(({ row }) => row.length)) + 1;
  return [
    ...paragraph(`  [${mark}] `, text, NOTE_LINES_MAX),
    ...replays.map(({ row, command }) => `      ${`${row}:`.padEnd(rowWidth)} ${oneLine(command, 300)}`),
  ];
}
