/**
 * Recognises nested calls in notes that lack `reentrant`. There, the inner grant looks like a renewal, and
 * the inner release like the end. Only a second release shows that the holder was still in its outer call.
 */
import { permitsAmong } from './permits.ts';
import { holderKey, type Grant, type Release } from './renewals.ts';

/** A holder has noted more grants than releases, and its last note was a release. */
interface Gap {
  readonly first: Grant;
  readonly release: Release;
  /** The first grant since then that the holder should have excluded. */
  second?: Grant;
}

export class InnerReleases {
  /** By holder: its grants minus its releases. */
  readonly #surplus = new Map<string, number>();
  /** By holder. */
  readonly #gaps = new Map<string, Gap>();
  /** By lock: the gaps without a second grant. */
  readonly #undisturbed = new Map<string, Set<Gap>>();

  acquired(grant: Grant): void {
    const key = holderKey(grant);
    this.#surplus.set(key, (this.#surplus.get(key) ?? 0) + 1);
    this.#endGap(key);
    const gaps = this.#undisturbed.get(grant.lock);
    for (const gap of gaps ?? []) {
      if (permitsAmong(grant, [gap.first]) > 1) continue;
      gap.second = grant;
      gaps?.delete(gap);
    }
  }

  released(first: Grant, release: Release): void {
    const key = holderKey(first);
    this.#endGap(key);
    const surplus = (this.#surplus.get(key) ?? 0) - 1;
    if (surplus <= 0) {
      this.#surplus.delete(key);
      return;
    }
    const gap = { first, release };
    this.#surplus.set(key, surplus);
    this.#gaps.set(key, gap);
    this.#undisturbed.getOrInsertComputed(first.lock, () => new Set()).add(gap);
  }

  /** @returns the holder's grant and that of another, if that one came between this release and the last */
  releasedAgain(release: Release): { readonly first: Grant; readonly second: Grant } | null {
    const gap = this.#gaps.get(holderKey(release));
    // `releasing` and then `released` may describe one release.
    if (gap?.release.name !== release.name) return null;
    const { first, second } = gap;
    this.released(first, release);
    return second === undefined ? null : { first, second };
  }

  #endGap(key: string): void {
    const gap = this.#gaps.get(key);
    if (gap !== undefined) this.#undisturbed.get(gap.first.lock)?.delete(gap);
    this.#gaps.delete(key);
  }
}
