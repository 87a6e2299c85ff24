/** Report cards on the page of their campaign: each by itself, and several side by side. */
import { linesOf, type ComparedCell, type Comparison } from './comparison.ts';
import type { CardNote, RowGroup, ShownCard, ShownCell } from './shown-card.ts';
import { oneLine } from '../../words/visible-text.ts';
import { commandHtml } from '../../page/html/command-html.ts';
import { html, type Html } from '../../page/html/html.ts';
import { nameText } from '../../page/html/name-text.ts';

/** @param number tells the cards of one page apart */
export function cardHtml(
  { title, opening, columns, groups, notes, legend, seedsOfTimes }: ShownCard,
  number: number,
): Html {
  const idOf = (part: string): string => `card-${number}-${part}`;
  return html`<section class="report-card" aria-labelledby="${idOf('title')}">
    <h2 id="${idOf('title')}">${oneLine(title, 300)}</h2>
    <p class="card-opening">${opening}</p>
    <div role="region" aria-label="Cells of card ${number + 1}" tabindex="0">
      ${tableHtml(columns, groups, (cell) => cellHtml(cell, idOf))}
      <p class="note">${legend} ${seedsOfTimes}</p>
    </div>
    <dl>${notes.map((note) => noteHtml(note, idOf(note.mark)))}</dl>
  </section>`;
}

/** @param number tells the comparisons of one page apart */
export function comparisonHtml({ title, columns, groups, legend }: Comparison, number: number): Html {
  const comparedHtml = (cell: ComparedCell): Html =>
    html`<td class="${classOf(cell.answer)}">
      ${linesOf(cell).map((line) => html`<p>${line}</p>`)}<span>${cell.times.join(', ')}</span>
    </td>`;
  return html`<section class="report-card comparison" aria-labelledby="comparison-${number}">
    <h2 id="comparison-${number}">${title}</h2>
    <div role="region" aria-label="Cells of comparison ${number + 1}" tabindex="0">
      ${tableHtml(columns.map(nameText), groups, comparedHtml)}
      <p class="note">${legend}</p>
    </div>
  </section>`;
}

function tableHtml<Cell>(
  columns: readonly string[],
  groups: readonly RowGroup<Cell>[],
  show: (cell: Cell) => Html,
): Html {
  const rowHtml = ({ title, cells }: RowGroup<Cell>['rows'][number]): Html =>
    html`<tr>
      <th scope="row">${title}</th>
      ${cells.map(show)}
    </tr>`;
  const headingHtml = (heading: string): Html =>
    html`<tr>
      <th scope="rowgroup" colspan="${columns.length + 1}">${heading}</th>
    </tr>`;
  const groupHtml = ({ heading, rows }: RowGroup<Cell>): Html =>
    html`<tbody>
      ${heading === '' ? null : headingHtml(heading)} ${rows.map(rowHtml)}
    </tbody>`;
  return html`<table>
    <thead>
      <tr>
        <th scope="col">faults</th>
        ${columns.map((column) => html`<th scope="col">${column}</th>`)}
      </tr>
    </thead>
    ${groups.map(groupHtml)}
  </table>`;
}

function classOf(answer: ComparedCell['answer']): string {
  return `is-${answer.replace(' ', '-')}`;
}

function cellHtml({ answer, word, runs, details, marks }: ShownCell, idOf: (mark: string) => string): Html {
  if (answer === 'none') return html`<td><span>${word}</span></td>`;
  const said = details.length === 0 ? word : `${word}: ${details.join(', ')}`;
  const links = marks.map((mark) => html`<a href="#${idOf(mark)}" aria-label="note ${mark}">${mark}</a>`);
  return html`<td class="${classOf(answer)}"><b>${said}</b> <span>${runs}</span> ${links}</td>`;
}

function noteHtml({ mark, answer, text, replays }: CardNote, id: string): Html {
  const replayHtml = ({ row, command }: CardNote['replays'][number], i: number): Html =>
    html`<p class="note">In the row "${row}":</p>
      ${commandHtml(command, `${id}-command-${i}`)}`;
  return html`<div id="${id}" class="${classOf(answer)}">
    <dt>${mark}</dt>
    <dd>
      <p>${oneLine(text, 1_200)}</p>
      ${replays.map(replayHtml)}
    </dd>
  </div>`;
}
