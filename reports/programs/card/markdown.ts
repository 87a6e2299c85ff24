/** Report cards in Markdown, for the summary of a job. */
import { comparisonsOf, linesOf, type ComparedCell } from './comparison.ts';
import { shownCard, type CardNote, type RowGroup, type ShownCell } from './shown-card.ts';
import type { ScenarioTally } from '../../result/tally.ts';
import { wrap } from '../../words/figures.ts';
import { oneLine } from '../../words/visible-text.ts';
import { codeName, fenced } from '../../ci/markdown-text.ts';
import { cardOf } from './cells.ts';

const WIDTH = 100;
const signs = { passed: '✓', mistake: '✗', limit: '△', 'not checked': '–' };

/** Blocks of Markdown. Empty unless the scenario has a card. */
export function cardMarkdown(tally: ScenarioTally): string[] {
  const card = shownCard(tally, inParentheses);
  if (card === null) return [];
  return [
    `### Report card of ${codeName(tally.about.name)}`,
    `The scenario states ${cardOf(tally.about)?.promise}. ${card.opening}`,
    table(card.columns, card.groups, cellText),
    card.legend,
    ...(card.seedsOfTimes === '' ? [] : [fenced('text', wrap(card.seedsOfTimes, WIDTH))]),
    ...card.notes.map(noteText),
  ];
}

/** Blocks of Markdown. Empty unless the campaign has several cards. */
export function comparisonMarkdown(scenarios: readonly ScenarioTally[]): string[] {
  const text = (cell: ComparedCell): string =>
    `${cell.answer === 'none' ? '' : `${signs[cell.answer]} `}${[...linesOf(cell), ...cell.times].join('; ')}`;
  return comparisonsOf(scenarios).flatMap(({ title, columns, groups, legend }) => [
    `### ${title}`,
    table(columns.map(codeName), groups, text),
    legend,
  ]);
}

function inParentheses(marks: readonly string[]): string {
  return `(${marks.join(', ')})`;
}

function table<Cell>(
  columns: readonly string[],
  groups: readonly RowGroup<Cell>[],
  textOf: (cell: Cell) => string,
): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  return [
    line(['faults', ...columns]),
    line(['---', ...columns.map(() => '---')]),
    ...groups.flatMap(({ heading, rows }) => [
      ...(heading === '' ? [] : [line([`**${heading}**`, ...columns.map(() => '')])]),
      ...rows.map(({ title, cells }) => line([title, ...cells.map(textOf)])),
    ]),
  ].join('\n');
}

function cellText({ answer, word, runs, details, marks }: ShownCell): string {
  if (answer === 'none') return word;
  const said = answer === 'mistake' ? `**${signs[answer]} ${word}**` : `${signs[answer]} ${word}`;
  return `${[said, ...details, runs].filter((one) => one !== '').join(', ')}${marks.length === 0 ? '' : ` ${inParentheses(marks)}`}`;
}

/** The message of a mistake and the name of a script quote the user's library, so they are shown as code. */
function noteText({ mark, answer, text, replays }: CardNote): string {
  const isQuoted = answer !== 'limit';
  const quoted = [
    ...(isQuoted ? [oneLine(text, 1_200)] : []),
    ...replays.map(({ row, command }) => `${command}  # ${row}`),
  ];
  const head = `**(${mark})** ${{ mistake: 'A mistake:', limit: text, 'not checked': 'Not checked:' }[answer]}`;
  return quoted.length === 0 ? head : `${head}\n\n${fenced('text', quoted)}`;
}
