/** The orders that explain a history, in the browser. They are the same wherever the cursor stands. */
import './linearizability.css';
import { placedHtml } from '../html/placed-html.ts';
import { selectionText } from '../lanes/selection.ts';
import { keepLabelsInView } from './bar-labels.ts';
import type { ViewStore } from './view.ts';

export function mountLinearizability(root: HTMLElement, store: ViewStore): void {
  // The drawings in the file do not know the width of the window. An open one takes the whole foot.
  const foot = root.parentElement ?? root;
  const room = foot.clientWidth - 2 * parseFloat(getComputedStyle(foot).paddingLeft);
  root.innerHTML = placedHtml(store.page, room).text;
  keepLabelsInView(root);
  const details = root.querySelector<HTMLDetailsElement>('details.placed');
  details?.addEventListener('toggle', () => showEnds(details));
  store.listen(({ selected }, before) => {
    if (selected !== null && selected !== before.selected) openOrderOf(root, selectionText(selected));
  });
}

/** The operation that has no place stands at the end of the drawing and of the list. */
function showEnds(details: HTMLElement): void {
  for (const scroll of details.querySelectorAll<HTMLElement>('.placed-scroll')) {
    if (scroll.querySelector('.placed-lanes') === null) scroll.scrollTop = scroll.scrollHeight;
    else scroll.scrollLeft = scroll.scrollWidth;
  }
}

/** A passing run has an order for each object. Selecting an object leaves only its order open. */
function openOrderOf(root: HTMLElement, selected: string): void {
  const orders = [...root.querySelectorAll<HTMLDetailsElement>('details[data-order]')];
  if (!orders.some(({ dataset }) => dataset['order'] === selected)) return;
  for (const order of orders) order.open = order.dataset['order'] === selected;
}
