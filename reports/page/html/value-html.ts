/** One field of a user's state, from `ReplicaTable.values`: its value, or its change as old → new. */
import { jsonIn } from '../../../core/text/plain-data.ts';
import { counted } from '../../words/figures.ts';
import { cut, oneLine } from '../../words/visible-text.ts';
import { valueDifference, valueExcerpt, valueText, type ValuePart } from '../state/value-parts.ts';
import { html, type Html } from './html.ts';

/** Characters that are shown of a value that was cut, and of a value that the reader has opened. */
const beginningMax = 80;
const openedMax = 10_000;

export function valueHtml(now: string, before: string | undefined): Html {
  const shown = before === undefined ? excerptHtml(now) : changeHtml(before, now);
  const isShortened = now !== '' && shown.text.includes('…');
  return html`<code>${shown}</code>${isShortened && openingHtml(now)}`;
}

function excerptHtml(json: string): Html {
  if (json === '') return html`–`;
  // A text that was cut is no JSON.
  const value = jsonIn(json);
  return html`${value === undefined ? oneLine(json, beginningMax) : valueExcerpt(value)}`;
}

function changeHtml(before: string, now: string): Html {
  const [old, fresh] = markedHtml(before, now) ?? [excerptHtml(before), html`<ins>${excerptHtml(now)}</ins>`];
  return html`<span class="old">${old}</span>
    <span class="new"><span class="to" aria-label="became">→</span> ${fresh}</span>`;
}

/** Both values, with marks on the parts that differ. Null if they cannot be compared, or share nothing. */
function markedHtml(before: string, now: string): readonly [Html, Html] | null {
  const values = [jsonIn(before), jsonIn(now)];
  if (values.includes(undefined)) return null;
  const [old, fresh] = valueDifference(values[0], values[1]);
  // A digit that is struck out is hard to read, and the arrow already says that it was replaced.
  if (old.every(({ differs }) => differs)) return null;
  return [
    partsHtml(old, (text) => html`<del>${text}</del>`),
    partsHtml(fresh, (text) => html`<ins>${text}</ins>`),
  ];
}

function partsHtml(parts: readonly ValuePart[], mark: (text: string) => Html): Html {
  return html`${parts.map(({ text, differs }) => (differs ? mark(text) : text))}`;
}

function openingHtml(json: string): Html {
  const value = jsonIn(json);
  return html`<details class="whole-value">
    <summary>${Array.isArray(value) ? counted(value.length, 'element') : 'more'}</summary>
    <pre tabindex="0">${cut(value === undefined ? json : valueText(value), openedMax)}</pre>
  </details>`;
}
