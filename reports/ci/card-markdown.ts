/** A report card in Markdown, for the summary of a job. */
import type { ScenarioTally } from '../result/tally.ts';
import { shownCard, type CardNote, type ShownCell } from '../result/shown-card.ts';
import { oneLine } from '../words/visible-text.ts';
import { codeName, fenced } from './markdown-text.ts';

const signs = {
  passed: '✓ passed',
  mistake: '**✗ mistake**',
  limit: '△ limit',
  'not checked': '– not checked',
};

/** Blocks of Markdown. Empty unless the scenario has a card. */
export function cardMarkdown(tally: ScenarioTally): string[] {
  const card = shownCard(tally);
  if (card === null) return [];
  const row = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  const table = [
    row(['faults', ...card.columns]),
    row(['---', ...card.columns.map(() => '---')]),
    ...card.rows.map(({ title, cells }) => row([title, ...cells.map(cellText)])),
  ];
  return [
    `### Report card of ${codeName(tally.about.name)}`,
    `The scenario states ${tally.about.card!.promise}. ${card.legend}`,
    table.join('\n'),
    ...card.notes.map(noteText),
  ];
}

function cellText({ answer, runs, marks }: ShownCell): string {
  return `${signs[answer]}${runs === '' ? '' : `, ${runs}`}${marks.length === 0 ? '' : ` (${marks.join(', ')})`}`;
}

/** The message of a mistake may quote an error of the user's library, so it is shown as code. */
function noteText({ mark, answer, text, command }: CardNote): string {
  const quoted = [
    ...(answer === 'mistake' ? [oneLine(text, 600)] : []),
    ...(command === undefined ? [] : [command]),
  ];
  const head = `**(${mark})** ${answer === 'mistake' ? 'A mistake:' : text}`;
  return quoted.length === 0 ? head : `${head}\n\n${fenced('text', quoted)}`;
}
