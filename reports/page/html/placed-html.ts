/**
 * Linearizability in the foot of a page: in two sentences how much of the history fits one order, and what
 * does not; opened, the order itself with the model's state after each operation, and the smaller history
 * that is wrong by itself, as lanes.
 */
import { hostName, type RunHosts } from '../../../properties/run/hosts.ts';
import { counted, exact, instant } from '../../words/figures.ts';
import { oneLine } from '../../words/visible-text.ts';
import { selectionText } from '../lanes/selection.ts';
import type { PlacedHistory, PlacedOperation, RunPage } from '../run-page.ts';
import { html, type Html } from './html.ts';
import { tableHtml } from './parts-html.ts';
import { placedLanesHtml } from './placed-lanes.ts';
import { shortHtml } from './whole-text.ts';

/** Letters of an operation, and of the possible states, in the two sentences. */
const operationMax = 200;
const reasonMax = 200;
const textMax = 90;
/** So many operations of a passing run are drawn. More would leave no room for their labels. */
const drawnMax = 12;

/**
 * The whole part. Nothing where the run was not checked by a model.
 * @param room the width that its drawings have, if a browser has measured it
 */
export function placedHtml({ linearizability: placed, about, verdict }: RunPage, room?: number): Html {
  if (placed === null) return html``;
  const heading = html`<h2>Linearizability</h2>`;
  if (verdict.state === 'held' && placed.verdict === 'ok') {
    const byModel = Map.groupBy([placed, ...(placed.others ?? [])], ({ model }) => model);
    return html`${heading}${[...byModel.values()].map((objects) => passedHtml(objects, about, room))}`;
  }
  if (placed.placed.length === 0 && placed.history.length === 0)
    return html`${heading}
      <p class="placed-short">${shortForm(placed)}</p>`;
  return html`<details class="placed">
    <summary>
      <span class="placed-head">${heading}<span class="placed-more">the order</span></span>
      <span class="placed-short">${shortForm(placed)}</span>
    </summary>
    <div class="placed-long">${smallerHtml(placed, about, room)}${orderHtml(placed, about)}</div>
  </details>`;
}

/** One model in a passing run. The order of its first object is open. */
function passedHtml(objects: readonly PlacedHistory[], run: RunHosts, room?: number): Html {
  const { model, operations, whole = { objects: 1, operations } } = objects[0]!;
  const on = whole.objects > 1 ? ` on ${exact(whole.objects)} objects` : '';
  const leftOut = whole.objects - objects.length;
  return html`<p class="placed-short">
      The history of ${counted(whole.operations, 'operation')}${on} is linearizable by the ${model} model.
    </p>
    ${objects.map(
      (one, i) =>
        html`<details
          class="placed-object"
          data-order="${selectionText(orderName(one))}"
          ${i === 0 ? html`open` : null}
        >
          <summary>
            <h3>The history${onKey(one)}</h3>
            <span class="note">${counted(one.operations, 'operation')}</span>
          </summary>
          ${objectOrderHtml(one, run, room)}
        </details>`,
    )}
    ${leftOut > 0 ? html`<p class="note">This page has no room for ${counted(leftOut, 'more object')}.</p>` : null}`;
}

/** The name under which the rest of the page selects the object of an order: `l:l0`. */
function orderName({ model, key }: PlacedHistory): string {
  return `${/lock|mutex/.test(model) ? 'l' : model === 'barrier' ? 'b' : 'k'}:${key ?? ''}`;
}

function objectOrderHtml(placed: PlacedHistory, run: RunHosts, room?: number): Html {
  const { operations } = placed;
  const history = placed.placed.slice(0, drawnMax);
  if (history.length === 0)
    return html`<p class="note">The shorter search for this page found no order to list.</p>`;
  return html`<div class="placed-long">
    <section>
      <p class="note">
        The first ${counted(history.length, 'operation')} of the list below, equally spaced. Numbers say the
        place in the order.
      </p>
      ${placedLanesHtml({ ...placed, history }, run, `The history of the ${ofModel(placed)}`, room)}
    </section>
    ${orderHtml(placed, run)}
    ${placed.fit < operations ? html`<p class="note">The order leaves out ${counted(operations - placed.fit, 'operation')} whose outcome is unknown.</p>` : null}
  </div>`;
}

/** Tells the regions of a page apart for screen readers: `lock model, l0`. */
function ofModel({ model, key }: PlacedHistory): string {
  return `${model} model${key === null ? '' : `, ${oneLine(key, 40)}`}`;
}

function shortForm(placed: PlacedHistory): Html {
  const { verdict, fit, operations, unplaced, possible, reason } = placed;
  const on = onKey(placed);
  if (verdict === 'undecided') return html`Undecided. ${oneLine(reason, 160)}`;
  const [odd] = unplaced;
  if (verdict === 'ok' || odd === undefined)
    return html`All ${counted(operations, 'operation')}${on} that were asked up to then fit one order of the
    ${placed.model} model.`;
  const fits =
    fit === 0
      ? html`No order fits the ${counted(operations, 'operation')}${on}.`
      : html`${exact(fit)} of ${counted(fit + 1, 'operation')}${on} fit one order.`;
  return html`${fits} <code>${oneLine(odd.text, operationMax)}</code> cannot be linearized:
    ${formatPossible(possible)}.`;
}

function onKey({ key }: PlacedHistory): Html | null {
  return key === null ? null : html` on the key ${shortHtml(key, 24)}`;
}

/** `the possible states were 7 and 8`: as many states as fit. */
function formatPossible(possible: readonly string[]): string {
  const lead = possible.length > 1 ? 'the possible states were' : 'the only possible state was';
  return oneLine(`${lead} ${possible.join(' and ')}`, reasonMax);
}

/** The operations that are not linearizable by themselves, as lanes. */
function smallerHtml(placed: PlacedHistory, run: RunHosts, room?: number): Html | null {
  const { history, smaller, operations, unplaced, reason } = placed;
  const [odd] = unplaced;
  if (history.length === 0 || odd === undefined) return null;
  const cut = history.length < smaller ? html`, the last ${exact(history.length)} are drawn` : null;
  return html`<section>
    <h3>The smaller history</h3>
    <p class="note">
      ${counted(smaller, 'operation')} of the ${exact(operations)}${onKey(placed)} suffice to show it${cut}.
      Equally spaced; numbers give the place in the order.
    </p>
    ${placedLanesHtml(placed, run, 'The smaller history', room)}
    <p class="placed-reason">
      The operation that cannot be linearized, by ${whoHtml(odd, run)}: ${oneLine(reason, 900)}.
    </p>
  </section>`;
}

/** The longest linearizable prefix, an operation a line, and the one that cannot follow. */
function orderHtml(placed: PlacedHistory, run: RunHosts): Html | null {
  const { fit, unplaced } = placed;
  const listed = placed.placed;
  if (listed.length === 0) return null;
  const first = fit - listed.length;
  return html`<section>
    <h3>${unplaced.length > 0 ? 'The longest part that fits one order' : 'The order'}</h3>
    <p class="note">
      ${counted(fit, 'operation')}${first > 0 ? html`, the last ${exact(listed.length)} are listed` : null};
      with the state of the ${placed.model} model after each.
    </p>
    <div
      class="placed-scroll"
      role="region"
      aria-label="${`The order of the ${ofModel(placed)}`}"
      tabindex="0"
    >
      ${tableHtml(
        html`class="placed-table"`,
        ['#', 'who', 'asked', 'ended', 'operation', 'state after it'],
        [
          ...listed.map((one, i) => lineHtml(one, exact(first + i + 1), run)),
          ...unplaced.map((one) => lineHtml(one, '✕', run)),
        ],
      )}
    </div>
  </section>`;
}

function lineHtml(one: PlacedOperation, place: string, run: RunHosts): Html {
  const odd = place === '✕';
  return html`<tr class="${odd ? 'odd' : ''}">
    <td>${place}</td>
    <td>${whoHtml(one, run)}</td>
    <td>${one.process < 0 ? '–' : instant(one.fromUs)}</td>
    <td>${one.toUs < 0 ? 'unknown' : instant(one.toUs)}</td>
    <td><code>${shortHtml(one.text, odd ? operationMax : textMax)}</code></td>
    <td><code>${odd ? 'no place' : shortHtml(one.state, textMax)}</code></td>
  </tr>`;
}

/** The client. The end of a session has none. */
export function whoHtml({ host, process }: PlacedOperation, run: RunHosts): Html {
  if (process < 0) return html`a session's end`;
  return html`${host < 0 ? `process ${process}` : hostName(host, run)}`;
}
