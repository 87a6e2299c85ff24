/**
 * The state of the page. One cursor drives timeline, lanes, state and URL. All parts read and change it here,
 * and are called after each change.
 */
import { eventOfStep } from '../lanes/moment.ts';
import type { Sight } from '../lanes/sight.ts';
import type { RunPage } from '../run-page.ts';

export interface View extends Sight {
  /** Where the cursor is: a place in `timeline.events`. */
  readonly event: number;
  /** The step of the timeline at the cursor, from 1; 0 where the cursor is on none. */
  readonly step: number;
  /** Only the causal past of the cursor at full strength. */
  readonly past: boolean;
  /** The text in the search field: a node, a key, a kind. */
  readonly filter: string;
  /** The selected object, see `selection.ts`; null: none. */
  readonly selected: string | null;
  /** Under the pointer, in the same words. */
  readonly hovered: string | null;
}

/**
 * Whether there is a causal slice: a run that held has no conflict, and so no past of one; it is shown in
 * real time alone.
 */
export function hasSlice({ timeline }: RunPage): boolean {
  return timeline.slice.length > 0;
}

/** Called after each change, with the view before it. */
export type Listener = (view: View, before: View) => void;

export class ViewStore {
  readonly page: RunPage;
  #view: View;
  readonly #listeners: Listener[] = [];

  constructor(page: RunPage, view: View) {
    this.page = page;
    this.#view = view;
  }

  get view(): View {
    return this.#view;
  }

  /**
   * Changes some of it, and tells all that listen where anything changed. A changed cursor finds its step, a
   * changed step its event.
   */
  set(change: Partial<View>): void {
    const before = this.#view;
    const next = { ...before, ...change };
    if (change.event !== undefined && change.step === undefined)
      this.#view = { ...next, step: this.page.stepEvents.indexOf(change.event) + 1 };
    else if (change.step !== undefined && change.event === undefined)
      this.#view = { ...next, event: eventOfStep(this.page, change.step) };
    else this.#view = next;
    const changed = (Object.keys(before) as (keyof View)[]).some((key) => before[key] !== this.#view[key]);
    if (changed) for (const listener of this.#listeners) listener(this.#view, before);
  }

  listen(listener: Listener): void {
    this.#listeners.push(listener);
  }
}
