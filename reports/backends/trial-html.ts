/** A finding of `atomicCalls()`: its requests side by side, its lines of code, and the fields that differ. */
import { withInner, type TrialReport } from '../../properties/backends/data/trial-report.ts';
import { cut } from '../words/visible-text.ts';
import type { CodeExcerpt } from '../page/run-page.ts';
import { html, type Html } from '../page/html/html.ts';

interface PageTrial extends TrialReport {
  readonly cause: string;
  readonly code: readonly CodeExcerpt[];
  /** The line that tells how to accept it. */
  readonly toAccept: string | null;
}

const textMax = 20_000;

export function trialHtml(trial: PageTrial): Html {
  const { cause, requests, way, code, notes, toAccept } = trial;
  return html`<div class="trial">
    <p>${cause}</p>
    <div class="requests">
      ${requests.map((request, side) => requestHtml(request, side === 0 ? trial.steps : null))}
    </div>
    <div class="results">
      <div>
        ${code.length === 0 ? null : html`<h2>The code</h2>`}${code.map(codeHtml)}
        ${way.length < 2 ? null : html`<p class="rule">From the handler: <code>${way.join(' → ')}</code></p>`}
      </div>
      <div>${tableHtml(trial)}${notes.map((note) => html`<p>${cut(note, textMax)}</p>`)}</div>
    </div>
    ${toAccept === null ? null : html`<p class="rule">${toAccept}</p>`}
  </div>`;
}

/** @param steps null: this is the request that runs in between */
function requestHtml(
  { name, noun = 'Request', remark, text, response }: TrialReport['requests'][number],
  steps: TrialReport['steps'] | null,
): Html {
  const stepHtml = ({ what, place, inner, text: statement }: TrialReport['steps'][number]): Html =>
    html`<p>${what}${place === '' ? null : html` at <code>${withInner(place, inner)}</code>`}</p>
      <pre>${cut(statement, textMax)}</pre>`;
  return html`<div class="request">
    <h2>${noun} ${name}${remark === '' ? '' : `, ${remark}`}</h2>
    <pre>${cut(text, textMax)}</pre>
    ${steps?.map(stepHtml)}
    ${
      response === undefined
        ? null
        : html`<p>Response</p>
            <pre>${cut(response, textMax)}</pre>`
    }
  </div>`;
}

function codeHtml({ file, lines }: CodeExcerpt): Html {
  const lineHtml = ({ number, text, isMarked }: CodeExcerpt['lines'][number], i: number): Html => {
    const gap = i > 0 && lines[i - 1]?.number !== number - 1 ? html`<span class="line">⋮</span>` : null;
    const line = html`<span class="number">${number}</span>${cut(text, 400)}`;
    return isMarked
      ? html`${gap}<mark class="line">${line}</mark>`
      : html`${gap}<span class="line">${line}</span>`;
  };
  return html`<p><code>${file}</code></p>
    <pre class="code">${lines.map(lineHtml)}</pre>`;
}

function tableHtml({ runs, rows }: TrialReport): Html | null {
  if (rows.length === 0) return null;
  const rowHtml = ({ label, cells }: TrialReport['rows'][number]): Html =>
    html`<tr>
      <th scope="row">${cut(label, textMax)}</th>
      ${cells.map((cell) => html`<td>${cut(cell, textMax)}</td>`)}
    </tr>`;
  return html`<h2>What differs</h2>
    <table>
      <thead>
        <tr>
          <td></td>
          ${runs.map((run) => html`<th scope="col">${run}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${rows.map(rowHtml)}
      </tbody>
    </table>`;
}
