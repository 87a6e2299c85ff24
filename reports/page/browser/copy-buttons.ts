/** Buttons that copy the text of the element that they name. */
import { copied, report } from './copy.ts';

/** @param first selects the button that the key `y` presses */
export function mountCopyButtons(first: string): void {
  for (const button of document.querySelectorAll<HTMLButtonElement>('button[data-copies]')) {
    button.addEventListener('click', () => void copyOf(button));
  }
  document.addEventListener('keydown', (event) => {
    if (event.key !== 'y' || event.ctrlKey || event.metaKey || event.altKey) return;
    const button = document.querySelector<HTMLButtonElement>(first);
    if (button !== null) void copyOf(button);
  });
}

async function copyOf(button: HTMLButtonElement): Promise<void> {
  const source = document.getElementById(button.dataset['copies'] ?? '');
  if (source === null) return;
  const done = await copied(source.textContent);
  if (!done) getSelection()?.selectAllChildren(source);
  report(button, document.getElementById('said'), done);
}
