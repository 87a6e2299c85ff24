/** The page of a passing run has no timeline of a violation. It lists the faults, and what was checked. */
import { hostName, type RunHosts } from '../../../properties/run/hosts.ts';
import type { CheckedProperty } from '../../result/unchecked.ts';
import { exact, instant } from '../../words/figures.ts';
import { oneLine } from '../../words/visible-text.ts';
import type { FaultSpan, RunPage } from '../run-page.ts';
import { html, type Html } from './html.ts';
import { tableHtml } from './parts-html.ts';

const textMax = 200;

export function passedHtml({ verdict, timeline, about }: RunPage): Html | null {
  if (verdict.state !== 'held') return null;
  const faults = timeline.faults.map((one) => [
    instant(one.fromUs),
    one.toUs > about.untilUs ? 'the end' : instant(one.toUs),
    one.fault,
    one.label ?? hostsHit(one, about),
  ]);
  return html`<div class="passed-row">
    ${listHtml('Faults', ['from', 'to', 'fault', 'where'], faults)}
    ${verdict.checked === undefined ? null : listHtml('Properties', ['property', 'checked'], verdict.checked.map(checkedRow))}
  </div>`;
}

function checkedRow({ property, count, things }: CheckedProperty): readonly string[] {
  return [property, count === 0 ? 'not checked' : `${things}: ${exact(count)}`];
}

function hostsHit({ hosts, sides }: FaultSpan, run: RunHosts): string {
  return (sides ?? [hosts]).map((side) => side.map((host) => hostName(host, run)).join(', ')).join(' | ');
}

function listHtml(title: string, heads: readonly string[], rows: readonly (readonly string[])[]): Html {
  const lines = rows.map(
    (row) =>
      html`<tr>
        ${row.map((text) => html`<td>${oneLine(text, textMax)}</td>`)}
      </tr>`,
  );
  const table = html`<div class="placed-scroll" role="region" aria-label="${title}" tabindex="0">
    ${tableHtml(html`class="placed-table"`, heads, lines)}
  </div>`;
  return html`<section>
    <h2>${title} <span class="note">${rows.length === 0 ? 'none' : exact(rows.length)}</span></h2>
    ${rows.length === 0 ? null : table}
  </section>`;
}
