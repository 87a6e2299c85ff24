/**
 * The page that lists several recorded histories, those first that need somebody's eyes, with links to pages
 * of their own.
 */
import type { HistoryVerdict } from '../../result/history-verdict.ts';
import { counted, exact } from '../../words/figures.ts';
import { cut } from '../../words/visible-text.ts';
import { frameHtml, type PageAssets } from '../html/frame.ts';
import { historyBarHtml } from './history-html.ts';
import { html, type Html } from '../html/html.ts';
import { tableHtml } from '../html/parts-html.ts';
import { heldMark, undecidedMark, violationMark } from '../html/marks-html.ts';
import { shortHtml } from '../html/whole-text.ts';

export interface ListedHistory {
  readonly name: string;
  readonly verdict: HistoryVerdict;
  /** The result, or the reason why it was not checked; '' if there is nothing to say. */
  readonly message: string;
  /** `1,204 operations (register)`; '' where it was not checked. */
  readonly size: string;
  readonly href: string | null;
}

const listedMax = 1_000;
const messageMax = 400;
const nameMax = 120;

const verdicts = [
  ['not-linearizable', 'not linearizable', () => violationMark(14)],
  ['invalid', 'invalid', () => violationMark(14)],
  ['bad-input', 'not checked', () => violationMark(14)],
  ['undecided', 'undecided', () => undecidedMark(12)],
  ['interrupted', 'interrupted', () => undecidedMark(12)],
  ['untested', 'untested', () => undecidedMark(12)],
  ['linearizable', 'linearizable', () => heldMark(12)],
  ['valid', 'valid', () => heldMark(12)],
] as const;

/** The whole file. @param assets the bundle `history` */
export function historiesHtml(histories: readonly ListedHistory[], assets: PageAssets): string {
  const sorted = verdicts.flatMap(([verdict]) => histories.filter((one) => one.verdict === verdict));
  const left = sorted.length - listedMax;
  const heading = headingOf(histories);
  return frameHtml({
    title: `${heading} · Stormglass`,
    body: html`${historyBarHtml(null, null)}
      <main id="history">
        <section class="history-part">
          <h1>${heading}</h1>
          <div class="placed-scroll" role="region" aria-label="Histories" tabindex="0">
            ${tableHtml(
              html`class="placed-table histories-table"`,
              ['verdict', 'history', 'size', 'what was found'],
              sorted.slice(0, listedMax).map(rowHtml),
            )}
          </div>
          ${left > 0 ? html`<p class="note"><b>Left out: ${counted(left, 'more history', 'more histories')}.</b></p>` : null}
        </section>
      </main>`,
    data: [],
    assets,
  });
}

/** `2 of 40 histories are not linearizable` */
function headingOf(histories: readonly ListedHistory[]): string {
  const all = counted(histories.length, 'history', 'histories');
  const lines = verdicts.flatMap(([verdict, words]) => {
    const count = histories.filter((one) => one.verdict === verdict).length;
    return count === 0 ? [] : [`${exact(count)} ${words}`];
  });
  return `${all}: ${lines.join(', ')}`;
}

function rowHtml({ name, verdict, message, size, href }: ListedHistory): Html {
  const [, words, mark] = verdicts.find(([one]) => one === verdict)!;
  const shown = shortHtml(name, nameMax);
  return html`<tr>
    <td>${mark()} ${words}</td>
    <td class="name">${href === null ? shown : html`<a href="${href}">${shown}</a>`}</td>
    <td>${size}</td>
    <td>${cut(message, messageMax)}</td>
  </tr>`;
}
