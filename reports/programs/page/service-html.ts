/**
 * The work of programs as people know it from tracing: calls as trees with their times, changes of data, and
 * logs. It needs no scripts.
 */
import { duration, instant } from '../../words/figures.ts';
import type { ServiceCall, ServiceRequest, ServiceWork } from '../../page/run-page.ts';
import { html, type Html } from '../../page/html/html.ts';
import { ring } from '../../page/html/marks-html.ts';
import { tableHtml } from '../../page/html/parts-html.ts';

export function serviceHtml(work: ServiceWork | null | undefined): Html | null {
  if (work == null) return null;
  const { calls, changes, lines } = work;
  return html`<section class="calls" aria-labelledby="calls-title">
      <h2 id="calls-title">Calls</h2>
      ${calls.map(callHtml)}
    </section>
    ${changes.length === 0 ? null : changesHtml(changes)}${lines.length === 0 ? null : linesHtml(lines)}`;
}

function callHtml(call: ServiceCall): Html {
  const { title, fromUs, toUs, requests, leftOut } = call;
  return html`<div class="call">
    <h3>${title} <span class="note">${instant(fromUs)}, ${duration(toUs - fromUs)}</span></h3>
    <ol>
      ${requests.map((one) => requestHtml(one, call))}
    </ol>
    ${leftOut === 0 ? null : html`<p class="note">… and ${leftOut} more</p>`}
  </div>`;
}

/** A request with its bar. Opened, it shows the whole request and its answer. */
function requestHtml(request: ServiceRequest, { fromUs, toUs }: ServiceCall): Html {
  const { depth, server, text, answer, place, step, times, wasHeard } = request;
  const wholeUs = Math.max(1, toUs - fromUs);
  const endUs = request.toUs ?? toUs;
  const left = (100 * (request.fromUs - fromUs)) / wholeUs;
  const width = (100 * (endUs - request.fromUs)) / wholeUs;
  const took =
    request.toUs === null ? 'no response' : wasHeard ? duration(endUs - request.fromUs) : 'not received';
  return html`<li class="${wasHeard ? '' : 'unheard'}">
    <details>
      <summary>
        <span class="what" style="padding-left: ${depth * 14}px"
          >${step === null ? null : ring(step, false)}<b>${server}</b> ${text}${
            times > 1 ? html` <span class="note">× ${times}</span>` : null
          }</span
        >
        <span class="bar" aria-hidden="true"
          ><i style="left: ${left.toFixed(2)}%; width: ${width.toFixed(2)}%"></i
        ></span>
        <span class="took">${took}</span>
      </summary>
      <dl>
        <div>
          <dt>asked</dt>
          <dd>${instant(request.fromUs)}${place === '' ? null : html`, <code>${place}</code>`}</dd>
        </div>
        <div>
          <dt>request</dt>
          <dd><code>${text}</code></dd>
        </div>
        <div>
          <dt>response</dt>
          <dd>${answer === null ? 'none' : html`<code>${answer}</code>`}</dd>
        </div>
      </dl>
    </details>
  </li>`;
}

function changesHtml(changes: ServiceWork['changes']): Html {
  const rows = changes.map(
    ({ atUs, server, by, key, before, after }) =>
      html`<tr>
        <td>${instant(atUs)}</td>
        <td><b>${server}</b> ${key}</td>
        <td class="value">${before ?? html`<span class="note">none</span>`}</td>
        <td class="value">${after ?? html`<span class="note">none</span>`}</td>
        <td>${by}</td>
      </tr>`,
  );
  return html`<section class="changes" aria-labelledby="changes-title">
    <h2 id="changes-title">Data that changed</h2>
    ${tableHtml(html`class="changes"`, ['at', 'key', 'before', 'after', 'by'], rows)}
  </section>`;
}

function linesHtml(lines: ServiceWork['lines']): Html {
  const rows = lines.map(
    ({ atUs, host, level, text }) =>
      html`<tr class="${level}">
        <td>${instant(atUs)}</td>
        <td><b>${host}</b></td>
        <td class="value">${text}</td>
      </tr>`,
  );
  return html`<section class="printed" aria-labelledby="printed-title">
    <h2 id="printed-title">Printed</h2>
    ${tableHtml(html`class="printed"`, ['at', 'program', 'line'], rows)}
  </section>`;
}
