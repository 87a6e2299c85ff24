/**
 * The page of a recorded history as one HTML file. All of it stands in the file: scripts only copy texts, and
 * bring the violation into view. Its size does not depend on the history's: what is shown is chosen before
 * (`history-page.ts`), and the page says how much was left out.
 */
import { counted, exact } from '../../words/figures.ts';
import { cut, oneLine } from '../../words/visible-text.ts';
import { commandHtml } from '../html/command-html.ts';
import type { DrawnFault } from '../html/fault-lane.ts';
import { frameHtml, type PageAssets } from '../html/frame.ts';
import { cycleHtml } from './anomaly-html.ts';
import type {
  HistoryOrder,
  HistoryPage,
  HistoryViolation,
  OrderOfKey,
  ShownAnomaly,
  ShownOperation,
} from './history-page.ts';
import { fieldsHtml } from '../html/fields-html.ts';
import { html, type Html } from '../html/html.ts';
import { copyMark, heldMark, undecidedMark, violationMark } from '../html/marks-html.ts';
import { nameText } from '../html/name-text.ts';
import { barHtml, pairsHtml, tableHtml } from '../html/parts-html.ts';
import { placedLanesHtml } from '../html/placed-lanes.ts';
import { shortHtml } from '../html/whole-text.ts';

/** Characters of a value in big letters, and from which on they are smaller. */
const answerMax = 60;
const longAnswer = 18;
const sentenceMax = 240;
const messageMax = 4_000;
const cellMax = 90;
const statesMax = 4;

/** The address of the page that lists several histories; null where there is none. */
export interface HistoryPageLinks {
  readonly above: string | null;
}

/** The whole file. @param assets the bundle `history` */
export function historyHtml(page: HistoryPage, assets: PageAssets, { above }: HistoryPageLinks): string {
  return frameHtml({
    title: `${page.label ?? labels[page.state]} · ${nameText(page.name)} · Stormglass`,
    body: html`${historyBarHtml(page.name, above)}
      <main id="history">
        <div id="top">
          ${verdictHtml(page)}${pairHtml(page)}${page.command === null ? null : commandHtml(page.command, 'command')}
        </div>
        ${page.violation === null ? null : violationHtml(page.violation)}
        ${page.anomaly === undefined ? null : anomalyHtml(page.anomaly)}
        ${page.order === undefined ? null : orderHtml(page.order)}${factsHtml(page)}
      </main>
      <span id="said" class="unseen" role="status"></span>`,
    data: [],
    assets,
  });
}

/** The bar: where this page stands. @param name null for the page that lists several histories */
export function historyBarHtml(name: string | null, above: string | null): Html {
  const places =
    name === null
      ? html`<li aria-current="page">histories</li>`
      : html`<li>${above === null ? 'history' : html`<a href="${above}">histories</a>`}</li>
          <li aria-current="page" title="${cut(name, 1_000)}">${nameText(name)}</li>`;
  return barHtml([places], true);
}

const labels: { readonly [S in HistoryPage['state']]: string } = {
  linearizable: 'Linearizable',
  'not-linearizable': 'Not linearizable',
  undecided: 'Undecided',
  untested: 'Nothing tested',
};
/** The classes by which the styles know the verdicts of all pages. */
const tones: { readonly [S in HistoryPage['state']]: string } = {
  linearizable: 'held',
  'not-linearizable': 'violated',
  undecided: 'undecided',
  untested: 'undecided',
};

function verdictHtml({ state, sentence, message, model, label = labels[state] }: HistoryPage): Html {
  const mark =
    state === 'linearizable'
      ? heldMark(14)
      : state === 'not-linearizable'
        ? violationMark(16)
        : undecidedMark(14);
  return html`<div class="verdict ${tones[state]}">
    <p class="kind">${mark} <b>${label}</b> <code>${nameText(model)}</code></p>
    <h1 class="long">${oneLine(sentence, sentenceMax)}</h1>
    ${message === '' ? null : html`<p class="rule">${cut(message, messageMax)}</p>`}
  </div>`;
}

function pairHtml({ violation, model }: HistoryPage): Html | null {
  if (violation === null) return null;
  const { key, odd, possible, response } = violation;
  // Two large sets that are cut short look the same.
  if (violation.namesElement === true && (odd.text.length > answerMax || possible.length === 0)) return null;
  const named = possible.slice(0, statesMax).map((state) => oneLine(state, answerMax));
  const more = possible.length - named.length;
  const states = named.length === 0 ? 'no state' : named.join(' or ');
  const reason =
    response === undefined
      ? 'in any order of the operations that had ended'
      : 'the closest response that the model allows';
  return html`<div class="pair headed">
    <p class="pair-head">
      <span class="subject">${shortHtml(key ?? model, 80)}</span>
      <span class="who">${odd.process < 0 ? 'no process' : `process ${odd.process}`}, ${odd.when}</span>
    </p>
    <div class="side expected">
      <h2>${response === undefined ? 'Possible before it' : 'Expected'}</h2>
      ${answerHtml(response?.expected ?? states, null)}
      <p class="reason">
        ${response === undefined && more > 0 ? `or ${counted(more, 'other state')}, ` : null}${reason}
      </p>
    </div>
    <div class="side observed">
      <h2>Observed</h2>
      ${answerHtml(response?.observed ?? oneLine(odd.text, answerMax), violationMark(18))}
      <p class="reason">cannot be linearized</p>
    </div>
    ${fieldsHtml(response?.fields)}
  </div>`;
}

function answerHtml(text: string, mark: Html | null): Html {
  return html`<p class="answer${text.length > longAnswer ? ' long' : ''}">${mark}<code>${text}</code></p>`;
}

function violationHtml(violation: HistoryViolation): Html {
  return html`${smallestHtml(violation)}${aroundHtml(violation)}`;
}

function anomalyHtml(anomaly: ShownAnomaly): Html {
  const { transactions, dependencies, faults } = anomaly;
  const bars = transactions.map((one) => ({
    ...one,
    text: dependencies.length > 0 ? one.label : `${one.label} ${one.text}`,
  }));
  const rows = transactions.map(
    ({ label, process, when, text }) =>
      html`<tr>
        <td>${label}</td>
        <td>process ${process}</td>
        <td>${when}</td>
        <td><code>${shortHtml(text, 2 * cellMax)}</code></td>
      </tr>`,
  );
  return html`${cycleHtml(anomaly)}
    <section class="history-part" aria-labelledby="transactions-title">
      <h2 id="transactions-title">These transactions in time</h2>
      <p class="note">
        A bar lasts from a request to its response. Beginnings and ends are equally spaced, in their order.
      </p>
      ${drawingHtml(bars, null, 'Time line', faults)}
      <div class="placed-scroll" role="region" aria-label="The transactions as a table" tabindex="0">
        ${tableHtml(html`class="placed-table"`, ['name', 'who', 'when', 'steps'], rows)}
      </div>
    </section>`;
}

function smallestHtml({ smallest, smallestSize, smallestText, odd, faults }: HistoryViolation): Html {
  const cutShort = smallest.length < smallestSize ? `; ${exact(smallest.length)} of them are drawn` : '';
  return html`<section class="history-part" aria-labelledby="smallest-title">
    <h2 id="smallest-title">The smallest history that was found to fail</h2>
    <p class="note">
      ${counted(smallestSize, 'operation')} by ${smallestSize === 1 ? 'itself' : 'themselves'} cannot be
      linearized${cutShort}.
    </p>
    ${drawingHtml(smallest, odd, 'The smallest history', faults?.smallest)}
    ${
      smallestText === null
        ? null
        : html`<details class="history-text">
            <summary>As a file for <code>stormglass check</code></summary>
            <pre id="smallest-text" tabindex="0">${smallestText}</pre>
            <button type="button" class="button" data-copies="smallest-text" hidden data-scripts>
              ${copyMark()} <span>Copy</span>
            </button>
          </details>`
    }
  </section>`;
}

/** The time line, and the same operations as a table. */
function aroundHtml({ around, leftOut, odd, key, faults }: HistoryViolation): Html {
  if (around.length === 0)
    return html`<section class="history-part">
      <h2>Around it</h2>
      <p class="note">The history was checked as it arrived, and was not kept.</p>
    </section>`;
  const left = [
    ...(leftOut.before > 0 ? [`${counted(leftOut.before, 'earlier operation')}`] : []),
    ...(leftOut.after > 0 ? [`${counted(leftOut.after, 'later one')}`] : []),
  ];
  return html`<section class="history-part" aria-labelledby="around-title">
    <h2 id="around-title">Around it${key === null ? null : html`, on ${shortHtml(key)}`}</h2>
    <p class="note">
      Each bar is an operation, from its request to its response. Starts and ends are equally spaced. Numbers
      give an order that explains the earlier operations.
      ${left.length === 0 ? null : html`<b>Left out: ${left.join(' and ')}.</b>`}
    </p>
    ${drawingHtml(around, odd, 'Time line', faults?.around)}${operationsHtml(around, odd, 'The operations as a table')}
  </section>`;
}

function orderHtml(order: HistoryOrder | null): Html {
  if (order === null)
    return html`<section class="history-part">
      <h2>The history</h2>
      <p class="note">It is too long to draw: it was checked as it arrived, and was not kept.</p>
    </section>`;
  return html`<section class="history-part" aria-labelledby="order-title">
    <h2 id="order-title">The history, and the order that was found</h2>
    <p class="note">
      A bar lasts from a request to its response, and its numbered diamond is its place in the order. A dashed
      bar has an unknown outcome. Failed operations had no effect, and are not drawn.
      ${order.moreKeys === 0 ? null : html`<b>Left out: ${counted(order.moreKeys, 'more key')}.</b>`}
    </p>
    ${order.keys.map((one) => orderOfKeyHtml(one, order.keys.length === 1))}
  </section>`;
}

function orderOfKeyHtml({ key, hasOrder, operations, leftOut, faults }: OrderOfKey, isOnly: boolean): Html {
  const of = key === null ? '' : ` of ${nameText(key)}`;
  return html`${key === null ? null : html`<h3>On ${shortHtml(key)}</h3>`}
    ${hasOrder ? null : html`<p class="note"><b>An order exists, but it takes too long to list one.</b></p>`}
    ${leftOut === 0 ? null : html`<p class="note"><b>Left out: ${counted(leftOut, 'later operation')}.</b></p>`}
    ${drawingHtml(operations, null, `Time line${of}`, faults)}
    <details class="history-text history-order" ${isOnly ? html`open` : null}>
      <summary>${counted(operations.length, 'operation')} as a table</summary>
      ${operationsHtml(operations, null, `The operations${of} as a table`)}
    </details>`;
}

function drawingHtml(
  operations: readonly ShownOperation[],
  odd: ShownOperation | null,
  name: string,
  faults: readonly DrawnFault[] = [],
): Html {
  const placed = placedOf(operations);
  return placedLanesHtml(
    { history: operations, placed, fit: placed.length, unplaced: odd === null ? [] : [odd], faults },
    { servers: 0 },
    name,
  );
}

function placedOf(operations: readonly ShownOperation[]): readonly ShownOperation[] {
  return operations.filter(({ place }) => place > 0).sort((a, b) => a.place - b.place);
}

/** In the order that explains them; then the one that has no place; then what is in no order. */
function operationsHtml(around: readonly ShownOperation[], odd: ShownOperation | null, name: string): Html {
  const placed = placedOf(around);
  const others = around.filter(({ place, id }) => place === 0 && id !== odd?.id);
  const row = (one: ShownOperation, place: string, state: string): Html =>
    html`<tr class="${one === odd ? 'odd' : ''}">
      <td>${place}</td>
      <td>${one.process < 0 ? 'no process' : `process ${one.process}`}</td>
      <td>${one.when}</td>
      <td><code>${shortHtml(one.text, cellMax)}</code></td>
      <td>${state === '' ? null : html`<code>${shortHtml(state, cellMax)}</code>`}</td>
    </tr>`;
  return html`<div class="placed-scroll" role="region" aria-label="${name}" tabindex="0">
    ${tableHtml(
      html`class="placed-table"`,
      ['order', 'who', 'when', 'operation', 'state after it'],
      [
        ...placed.map((one, i) => row(one, exact(i + 1), one.state)),
        ...(odd === null ? [] : [row(odd, '✕', 'cannot be linearized')]),
        ...others.map((one) => row(one, '–', '')),
      ],
    )}
  </div>`;
}

function factsHtml({ facts, build }: HistoryPage): Html {
  const { version, commit, node } = build;
  const built = `stormglass ${version} (${commit.slice(0, 7)}), Node ${node}`;
  return html`<section class="history-part" aria-labelledby="facts-title">
    <h2 id="facts-title">Figures</h2>
    <dl class="history-facts">
      ${pairsHtml([...facts, ['checked by', built] as const].map(([name, text]) => [name, cut(text, messageMax)]))}
    </dl>
  </section>`;
}
