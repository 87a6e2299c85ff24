/**
 * Keeps the current step, the lanes and the table of states in view together. The timeline and the
 * table scroll inside the room that the window leaves them, and the window follows the cursor.
 */
import './in-view.css';
import type { ViewStore } from './view.ts';

/** Call it after the other parts are mounted, so that it measures what they have drawn for a cursor. */
export function mountInView(store: ViewStore): void {
  const below = document.querySelector<HTMLElement>('.below');
  if (below === null) return;
  const follow = (movesWindow: boolean): void => {
    fitTable(below);
    if (movesWindow) showLanesAndTable(below);
    fitTimeline(below);
    showCurrentStep(below);
    showChange(below);
  };
  follow(location.hash !== '');
  addEventListener('scroll', () => fitTimeline(below), { passive: true });
  addEventListener('resize', () => follow(false));
  store.listen((view, before) => {
    // A click on the lanes selects a mark, which must stay under the pointer.
    const isClick = view.selected !== before.selected && view.selected !== null;
    if (view.step !== before.step || view.event !== before.event) follow(!isClick);
  });
}

function tableIn(below: HTMLElement): HTMLElement | null {
  return below.querySelector('#replicas .state-scroll, #state .state-scroll');
}

/** The timeline ends at the lower edge of the window, however much of the verdict is in view above it. */
function fitTimeline(below: HTMLElement): void {
  const top = Math.max(0, below.getBoundingClientRect().top);
  below.style.setProperty('--timeline-room', `${innerHeight - top}px`);
}

function fitTable(below: HTMLElement): void {
  const table = tableIn(below);
  if (table === null) return;
  const above = table.getBoundingClientRect().top - below.getBoundingClientRect().top;
  below.style.setProperty('--table-room', `${innerHeight - above}px`);
}

/** Scrolls the window as little as that takes. If both do not fit, the lanes come first. */
function showLanesAndTable(below: HTMLElement): void {
  const { top } = below.getBoundingClientRect();
  const last = tableIn(below) ?? below.querySelector('#lanes') ?? below;
  const hidden = Math.ceil(last.getBoundingClientRect().bottom - innerHeight);
  scrollBy({ top: Math.min(top, Math.max(0, hidden)) });
}

function showCurrentStep(below: HTMLElement): void {
  const list = below.querySelector('#timeline');
  const step = below.querySelector('.step.kept');
  if (list !== null && step !== null) reveal(list, step, { left: 0, top: 0 });
}

function showChange(below: HTMLElement): void {
  const table = tableIn(below);
  const changed = table?.querySelector('td.changed, tr.changed > th');
  if (table == null || changed == null) return;
  // The names of the rows and of the columns stay in place, and cover what scrolls under them.
  const corner = changed.closest('table')?.querySelector('thead tr > *')?.getBoundingClientRect();
  reveal(table, changed, {
    left: changed.matches('td') ? (corner?.width ?? 0) : 0,
    top: corner?.height ?? 0,
  });
}

/** Unlike `scrollIntoView`, this leaves the window where it is. */
function reveal(scroller: Element, part: Element, covered: Pick<DOMRect, 'left' | 'top'>): void {
  const box = scroller.getBoundingClientRect();
  const { left, right, top, bottom } = part.getBoundingClientRect();
  scroller.scrollBy({
    left: Math.min(left - box.left - covered.left, Math.max(0, Math.ceil(right - box.right))),
    top: Math.min(top - box.top - covered.top, Math.max(0, Math.ceil(bottom - box.bottom))),
  });
}
