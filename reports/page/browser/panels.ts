/**
 * State and object in the browser: what the file already holds, drawn again for where the
 * cursor is.
 */
import './panels.css';
import './node-table.css';
import './replicas.css';
import './object.css';
import { objectHtml } from '../html/object-html.ts';
import { replicasHtml } from '../html/replicas-html.ts';
import { selectionOf } from '../lanes/selection.ts';
import { stateAt, stopBefore } from '../state/state-at.ts';
import { stateHtml } from '../html/state-html.ts';
import { redraw } from './redraw.ts';
import type { ViewStore } from './view.ts';

/** On a phone, this is just enough for the role, the term and the commit index. */
const pinnedPart = 2 / 3;

/**
 * The node table. It is drawn when the cursor moves; the log stays scrolled to its end, or to where somebody
 * left it.
 */
export function mountState(root: HTMLElement, store: ViewStore): void {
  let group: number | undefined;
  // No user has scrolled the log that is in the file, so it starts at the beginning.
  let first = true;
  const draw = (): void => {
    const { page, view } = store;
    const before = first ? null : scrolled(root);
    const state = stateAt(page, view.event, stopBefore(page, view.event, view.step), group);
    if (!redraw(root, stateHtml(page, state, view.step).text)) return;
    first = false;
    const scroll = root.querySelector<HTMLElement>('.state-scroll');
    if (scroll === null) return;
    pinColumns(scroll);
    scroll.scrollLeft = before ?? usualScroll(scroll);
  };
  draw();
  root.addEventListener('click', (event) => {
    const button = event.target instanceof Element ? event.target.closest<HTMLElement>('[data-group]') : null;
    if (button === null) return;
    group = Number(button.dataset['group']);
    draw();
  });
  store.listen((view, before) => {
    if (view.event !== before.event || view.step !== before.step) draw();
  });
}

/** The columns before the logs stay in view, as far as they leave a third of the room. */
function pinColumns(scroll: HTMLElement): void {
  const cells = [...scroll.querySelectorAll<HTMLElement>('tr > :not(.of-entry)')]
    .filter(
      (cell) =>
        cell.offsetLeft + cell.offsetWidth <= scroll.clientWidth * pinnedPart && !cell.matches('.of-node'),
    )
    .map((cell) => ({ cell, left: cell.offsetLeft }));
  for (const { cell, left } of cells) {
    cell.classList.add('pinned');
    cell.style.left = `${left}px`;
  }
}

/** To the end of the logs, unless the pinned columns would then hide the entry of the verdict. */
function usualScroll(scroll: HTMLElement): number {
  const end = scroll.scrollWidth - scroll.clientWidth;
  const cell = scroll.querySelector('.violating')?.closest('td');
  return cell ? Math.max(0, Math.min(end, cell.offsetLeft - scroll.clientWidth * pinnedPart)) : end;
}

/** How far the user has scrolled the log; null if it stands where it usually does. */
function scrolled(root: HTMLElement): number | null {
  const scroll = root.querySelector<HTMLElement>('.state-scroll');
  if (scroll === null || Math.abs(scroll.scrollLeft - usualScroll(scroll)) <= 2) return null;
  return scroll.scrollLeft;
}

/** The states of a user's protocol. A wide table stays scrolled to where the reader left it. */
export function mountReplicas(root: HTMLElement, store: ViewStore): void {
  const scroller = (): Element | null => root.querySelector('.state-scroll');
  const draw = (): void => {
    const { page, view } = store;
    const { scrollLeft: left = 0, scrollTop: top = 0 } = scroller() ?? {};
    redraw(root, replicasHtml(page, view.event, view.step).text);
    scroller()?.scrollTo({ left, top });
  };
  draw();
  store.listen((view, before) => {
    if (view.event !== before.event || view.step !== before.step) draw();
  });
}

/** The object: the one that was selected anywhere on the page, until another is; its buttons select too. */
export function mountObject(root: HTMLElement, store: ViewStore): void {
  let chosen: string | null = null;
  let group: number | undefined;
  const draw = (): void => {
    const { page, view } = store;
    if (view.selected !== null && /^[lbk]:/.test(view.selected)) chosen = view.selected;
    const state = stateAt(page, view.event, stopBefore(page, view.event, view.step));
    // The button that was pressed is gone: the keyboard goes on from the next one.
    redraw(root, objectHtml(page, state, chosen, group).text, '[data-select]');
  };
  draw();
  root.addEventListener('click', (event) => {
    const button =
      event.target instanceof Element ? event.target.closest<HTMLElement>('[data-select]') : null;
    const selected = selectionOf(store.page, button?.dataset['select'] ?? '');
    if (selected === null) return;
    // Groups may have objects of one name.
    group = Number(button?.dataset['of']);
    if (selected === store.view.selected) draw();
    else store.set({ selected });
  });
  store.listen((view, before) => {
    if (view.event !== before.event || view.step !== before.step || view.selected !== before.selected) draw();
  });
}
