/** Follows whether an edit of a sync engine has ever got from one replica to another. */
import { hasId } from '../data/sync-notes.ts';
import type { Edit } from './divergence.ts';
import { authorOf, type Note } from '../notes/note.ts';

export class Spread {
  /** Whether any state has shown the id of an edit, and whether another replica than its author's has. */
  #showsIds = false;
  #hasSpread = false;
  /** The states that need not come from an edit, such as a document that the server starts with. */
  readonly #unedited = new Set<string>();
  #hasAgreedOnEdits = false;
  /** The processes that have made no edit since they last looked at their state. */
  readonly #idle = new Set<string>();
  /** The processes whose state has changed while they were idle. The first such change may be the loading. */
  readonly #loaded = new Set<string>();
  #hasChangedWhileIdle = false;

  /** A process begins an edit, or has finished it. */
  edits({ process }: Note): void {
    this.#idle.delete(process);
  }

  /** A process has found its state as it was. */
  unchanged({ process }: Note): void {
    this.#idle.add(process);
  }

  /** @param edits all that have begun so far */
  changed(note: Note, edits: readonly Edit[]): void {
    const { json } = note.fields;
    if (this.#hasSpread || typeof json !== 'string') return;
    const isIdle = this.#idle.has(note.process);
    const mayBeLoading = isIdle && !this.#loaded.has(note.process);
    if (edits.length === 0 || mayBeLoading) this.#unedited.add(json);
    else this.#hasChangedWhileIdle ||= isIdle;
    if (isIdle) this.#loaded.add(note.process);
    this.#idle.add(note.process);
    const ids = edits.map(({ id }) => id);
    const shown = edits.filter(({ id }) => json.includes(id) && hasId(json, id, ids));
    this.#showsIds ||= shown.length > 0;
    this.#hasSpread = shown.some((edit) => authorOf(edit.note) !== authorOf(note));
  }

  /** The replicas have settled, and show these states. */
  settled(states: readonly (Note | undefined)[]): void {
    const [json, ...others] = states.map((note) => note?.fields['json']);
    const isAgreed = typeof json === 'string' && others.length > 0 && others.every((one) => one === json);
    this.#hasAgreedOnEdits ||= isAgreed && !this.#unedited.has(json);
  }

  /**
   * The edits of a counter write no id. One of those has arrived if a state has changed without an edit of
   * its own replica, and that was no rollback, because the replicas have agreed on a new state.
   */
  get isSynchronised(): boolean {
    return this.#showsIds ? this.#hasSpread : this.#hasChangedWhileIdle && this.#hasAgreedOnEdits;
  }
}
