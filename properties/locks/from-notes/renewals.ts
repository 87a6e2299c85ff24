/**
 * The response to a renewal may come after its holder has released the lock. Its note then looks like a new
 * grant. So a grant that may have been requested before a release counts only once it is released, too.
 */
import type { Noted } from '../../from-notes/notes.ts';

export type Grant = Noted<'lock.acquired'>;
export type Release = Noted<'lock.releasing' | 'lock.released'>;

export class LateRenewals {
  /** By lock and holder. */
  readonly #lastEnded = new Map<string, { readonly grant: Grant; readonly release: Release }>();
  /** The grants that do not count yet, with what waits for them. */
  readonly #waiting = new Map<Grant, (() => void)[]>();

  /** @param earliestUs of its request */
  acquired(grant: Grant, earliestUs: number): void {
    const last = this.#lastEnded.get(holderKey(grant));
    if (last?.grant.token === grant.token && earliestUs <= last.release.at) this.#waiting.set(grant, []);
  }

  released(grant: Grant, release: Release): void {
    const actions = this.#waiting.get(grant);
    // `releasing` and then `released` may describe one release.
    if (actions !== undefined && this.#lastEnded.get(holderKey(grant))?.release.name !== release.name) return;
    this.#lastEnded.set(holderKey(grant), { grant, release });
    this.#waiting.delete(grant);
    for (const action of actions ?? []) action();
  }

  whenCounted(grant: Grant, action: () => void): void {
    const actions = this.#waiting.get(grant);
    if (actions === undefined) action();
    else actions.push(action);
  }
}

export function holderKey(note: Grant | Release): string {
  return JSON.stringify([note.lock, note.holder, note.process]);
}
