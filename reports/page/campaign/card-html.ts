/** A report card on the page of its campaign. */
import type { CardNote, ShownCard, ShownCell } from '../../result/shown-card.ts';
import { oneLine } from '../../words/visible-text.ts';
import { commandHtml } from '../html/command-html.ts';
import { html, type Html } from '../html/html.ts';

/** @param number tells the cards of one page apart */
export function cardHtml({ title, columns, rows, notes, legend }: ShownCard, number: number): Html {
  const idOf = (part: string): string => `card-${number}-${part}`;
  const rowHtml = (row: ShownCard['rows'][number]): Html =>
    html`<tr>
      <th scope="row">${row.title}</th>
      ${row.cells.map((cell) => cellHtml(cell, idOf))}
    </tr>`;
  return html`<section class="report-card" aria-labelledby="${idOf('title')}">
    <h2 id="${idOf('title')}">${oneLine(title, 300)}</h2>
    <div role="region" aria-label="Cells of card ${number + 1}" tabindex="0">
      <table>
        <thead>
          <tr>
            <th scope="col">faults</th>
            ${columns.map((column) => html`<th scope="col">${column}</th>`)}
          </tr>
        </thead>
        <tbody>
          ${rows.map(rowHtml)}
        </tbody>
      </table>
      <p class="note">${legend}</p>
    </div>
    <dl>${notes.map((note) => noteHtml(note, idOf(note.mark)))}</dl>
  </section>`;
}

function classOf(answer: ShownCell['answer']): string {
  return `is-${answer.replace(' ', '-')}`;
}

function cellHtml({ answer, runs, marks }: ShownCell, idOf: (mark: string) => string): Html {
  const links = marks.map((mark) => html`<a href="#${idOf(mark)}" aria-label="note ${mark}">${mark}</a>`);
  return html`<td class="${classOf(answer)}"><b>${answer}</b> <span>${runs}</span> ${links}</td>`;
}

function noteHtml({ mark, answer, text, command }: CardNote, id: string): Html {
  return html`<div id="${id}" class="${classOf(answer)}">
    <dt>${mark}</dt>
    <dd>
      <p>${oneLine(text, 600)}</p>
      ${command === undefined ? null : commandHtml(command, `${id}-command`)}
    </dd>
  </div>`;
}
