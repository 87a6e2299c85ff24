/**
 * The page of a recorded history in the browser: texts are copied, and the drawings begin at the operation
 * that fits nowhere.
 */
import './base.css';
import './top.css';
import './linearizability.css';
import './history.css';
import './print.css';
import './contrast.css';
import { keepLabelsInView } from './bar-labels.ts';
import { mountCopyButtons } from './copy-buttons.ts';

/** Room that is left behind the operation, in pixels. */
const behind = 120;

/** Scrolls a drawing that is wider than its place, sideways only. */
function showViolation(scroll: HTMLElement): void {
  const odd = scroll.querySelector('.bar.odd');
  if (odd === null) return;
  const { right } = odd.getBoundingClientRect();
  scroll.scrollLeft += right + behind - scroll.getBoundingClientRect().right;
}

for (const element of document.querySelectorAll<HTMLElement>('[data-scripts]')) element.hidden = false;
mountCopyButtons('#top button[data-copies]');
keepLabelsInView(document);
for (const scroll of document.querySelectorAll<HTMLElement>('.placed-drawing .placed-scroll')) {
  showViolation(scroll);
}
document.documentElement.dataset['ready'] = 'true';
