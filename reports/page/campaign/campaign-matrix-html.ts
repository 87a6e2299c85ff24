/**
 * The matrix of a campaign as a table: it reads in order without styles, and each cell says in words what it
 * draws.
 */
import { counted, exact } from '../../words/figures.ts';
import { oneLine } from '../../words/visible-text.ts';
import type { CampaignMatrix, FoldedCounts, MatrixCell, MatrixColumn, MatrixRow } from './campaign-page.ts';
import { nameMax, nameText } from '../html/name-text.ts';
import { html, type Html } from '../html/html.ts';

const tipMax = 400;

export function matrixHtml(matrix: CampaignMatrix): Html {
  const { families, rows } = matrix;
  const starts = familyStarts(matrix);
  const hasLinks = rows.some(({ link }) => link !== undefined);
  return html`<div class="matrix">
    <div class="matrix-head">
      <h2 id="matrix-title">Scenario by property</h2>
      ${legendHtml(matrix)}
    </div>
    <div class="matrix-scroll" role="region" aria-labelledby="matrix-title" tabindex="0">
      <table>
        <thead>
          <tr>
            <th scope="col" class="corner">scenario</th>
            ${families.flatMap(({ columns }) => columns).map((column, i) => headHtml(column, starts.has(i)))}
            <th scope="col" class="sum first">seeds</th>
            <th scope="col" class="sum"><abbr title="runs that violated a property">viol.</abbr></th>
            ${hasLinks ? html`<th scope="col" class="sum">report</th>` : null}
          </tr>
        </thead>
        <tbody>
          ${rows.map((row) => rowHtml(row, starts, hasLinks))}
        </tbody>
        <tfoot>
          ${totalsHtml(matrix, starts)}
        </tfoot>
      </table>
    </div>
  </div>`;
}

/** Columns with which a family begins, but the first: a gap is left before them. */
function familyStarts({ families }: CampaignMatrix): ReadonlySet<number> {
  const starts = new Set<number>();
  let column = 0;
  for (const family of families) {
    if (column > 0) starts.add(column);
    column += family.columns.length;
  }
  return starts;
}

/** Explains the marks that appear. If everything held, nothing is red. */
function legendHtml({ rows }: CampaignMatrix): Html {
  const cells = rows.flatMap((row) => row.cells);
  const folded = cells.flatMap((cell) => cell.folded ?? []);
  const there = new Set(cells.filter(hasOwnMark).map(({ state }) => state));
  const held = cells.filter((cell) => cell.state === 'held' && hasOwnMark(cell));
  const entry = (state: MatrixCell['state'], item: Html): Html | null => (there.has(state) ? item : null);
  return html`<ul class="matrix-legend" aria-label="Legend">
    ${cells.some(({ checked }) => checked !== undefined) ? html`<li><span class="amount" aria-hidden="true">12k</span> passed, with the number of things checked</li>` : null}
    ${held.some(({ checked }) => checked === undefined) ? html`<li><span class="dot" aria-hidden="true"></span> passed</li>` : null}
    ${entry('unchecked', html`<li><span class="box unchecked" aria-hidden="true">0</span> not checked</li>`)}
    ${folded.some(({ unchecked }) => unchecked === 0) ? html`<li><span class="amount" aria-hidden="true">13/13</span> properties checked, of those that the scenario has</li>` : null}
    ${folded.some(({ unchecked }) => unchecked > 0) ? html`<li><span class="box unchecked" aria-hidden="true">12/13</span> properties checked, and some not checked</li>` : null}
    ${entry('violated', html`<li><span class="box violated" aria-hidden="true">14</span> violated, runs</li>`)}
    ${entry('undecided', html`<li><span class="box undecided" aria-hidden="true">4?</span> undecided</li>`)}
    ${entry('known', html`<li><span class="box known" aria-hidden="true">7</span> known findings</li>`)}
    ${entry('switched-off', html`<li><span class="box switched-off" aria-hidden="true">41</span> skipped</li>`)}
    ${entry('not-run', html`<li><span class="not-run" aria-hidden="true">–</span> nothing was run</li>`)}
    ${entry('not-checked', html`<li>blank: not in this scenario</li>`)}
  </ul>`;
}

function headHtml({ name, properties, violated }: MatrixColumn, gap: boolean): Html {
  const classes = `upright${gap ? ' gap' : ''}${violated ? ' violated' : ''}`;
  const whole =
    properties.length > 1 || name.length > nameMax ? oneLine(properties.join(', '), tipMax) : null;
  return html`<th scope="col" class="${classes}" ${whole === null ? null : html`data-tip="${whole}"`}>
    <span><span>${nameText(name)}</span></span>
  </th>`;
}

function rowHtml(row: MatrixRow, starts: ReadonlySet<number>, hasLinks: boolean): Html {
  const { scenario, cells, runs, violatingRuns, link } = row;
  const page = link === undefined ? null : html`<a href="${link.href}">seed ${link.seed}</a>`;
  const whole = scenario.length > nameMax ? html`data-tip="${oneLine(scenario, tipMax)}"` : null;
  return html`<tr class="${violatingRuns > 0 ? 'violated' : ''}">
    <th scope="row" ${whole}>${nameText(scenario)}</th>
    ${cells.map((cell, i) => cellHtml(cell, starts.has(i)))}
    <td class="sum first">${exact(runs)}</td>
    <td class="sum${violatingRuns > 0 ? ' violated' : ''}">${exact(violatingRuns)}</td>
    ${hasLinks ? html`<td class="sum report">${page}</td>` : null}
  </tr>`;
}

function cellHtml(cell: MatrixCell, gap: boolean): Html {
  const classes = `cell${gap ? ' gap' : ''}`;
  if (cell.state === 'not-checked') return html`<td class="${classes}"></td>`;
  const share = cell.folded === undefined ? null : shareHtml(cell.folded, cell.state);
  const mark = hasOwnMark(cell) ? markHtml(cell) : null;
  return html`<td class="${classes}" data-tip="${cell.tip}">${share}${mark}</td>`;
}

/** The share of a folded cell already says that its properties passed, or that some were not checked. */
function hasOwnMark({ folded, state }: MatrixCell): boolean {
  return folded === undefined || (state !== 'held' && state !== 'unchecked');
}

function shareHtml({ all, checked, unchecked }: FoldedCounts, state: MatrixCell['state']): Html {
  const look = unchecked > 0 ? 'box unchecked' : 'amount';
  const rest = unchecked > 0 ? `, ${exact(unchecked)} not checked` : state === 'held' ? ', passed' : '';
  const words = html`<span class="unseen"> properties checked${rest} </span>`;
  return html`<span class="${look} share">${checked}/${all}</span>${words}`;
}

/** For screen readers, in the words of the legend. */
const stateWords = new Map<MatrixCell['state'], string>([
  ['unchecked', 'not checked'],
  ['switched-off', 'skipped'],
  ['not-checked', 'not in this scenario'],
]);

/** A cell as a mark, and in words for screen readers. A violation links to its description. */
function markHtml(cell: MatrixCell): Html {
  const { state, count, kind, checked } = cell;
  if (checked !== undefined && state === 'switched-off')
    return html`${markHtml({ ...cell, state: 'held' })}${markHtml({ ...cell, checked: undefined })}`;
  if (checked !== undefined) {
    const amount = shortCount(checked);
    return html`<span class="amount">${amount}</span><span class="unseen"> checked, passed</span>`;
  }
  if (state === 'held') return html`<span class="dot"></span><span class="unseen">passed</span>`;
  if (state === 'not-run')
    return html`<span class="not-run" aria-hidden="true">–</span><span class="unseen">nothing was run</span>`;
  const words =
    state === 'violated'
      ? `violated, in ${counted(count, 'run')}`
      : (stateWords.get(state) ?? state.replace('-', ' '));
  const sign = state === 'undecided' ? '?' : '';
  const inside = html`${shortCount(count)}${sign}<span class="unseen"> ${words}</span>`;
  if (kind < 0) return html`<span class="box ${state}">${inside}</span>`;
  const id = `${state === 'violated' ? 'violation' : state}-${kind}`;
  return html`<a class="box ${state}" href="#${id}">${inside}</a>`;
}

/** A count in three characters: `388`, `12k`, `2M`; the whole is in the tip. */
export function shortCount(count: number): string {
  if (count < 1_000) return String(count);
  return count < 999_500 ? `${Math.round(count / 1_000)}k` : `${Math.round(count / 1_000_000)}M`;
}

function totalsHtml(matrix: CampaignMatrix, starts: ReadonlySet<number>): Html {
  const { violating, violatingRuns } = matrix;
  return html`<tr>
    <th scope="row">runs violating</th>
    ${violating.map(
      (count, i) =>
        html`<td class="cell total${starts.has(i) ? ' gap' : ''}${count > 0 ? ' violated' : ''}">
          ${
            count > 0
              ? shortCount(count)
              : html`<span aria-hidden="true">·</span><span class="unseen">0</span>`
          }
        </td>`,
    )}
    <td class="sum first"></td>
    <td class="sum${violatingRuns > 0 ? ' violated' : ''}">${exact(violatingRuns)}</td>
  </tr>`;
}
