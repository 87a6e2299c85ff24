/** Matches the note of a release with its grants. Checkers, pages and aimed faults must agree on that. */

export interface LockUser {
  readonly lock: string;
  readonly holder: string | null;
  /** Any text that no other running process has. */
  readonly process: string;
}

export function isSameUser(one: LockUser, other: LockUser): boolean {
  return one.lock === other.lock && one.holder === other.holder && one.process === other.process;
}

/** Either note may lack the holder's name. If both have it, the release may come from another process. */
export function releasedBy<T extends { readonly grant: LockUser }>(
  release: LockUser,
  open: Iterable<T>,
): T[] {
  const { lock, holder, process } = release;
  const all = [...open].filter(({ grant }) => grant.lock === lock);
  const own = all.filter(({ grant }) => isSameUser(grant, release));
  if (own.length > 0) return own;
  return all.filter(({ grant }) =>
    holder === null || grant.holder === null ? grant.process === process : grant.holder === holder,
  );
}

/** Counts how often one holder has entered a re-entrant lock. It starts with the first grant. */
export class Entries {
  #depth = 1;
  /** The notes `releasing` that a note `released` may still repeat. */
  #announced = 0;
  #hasLeftInner = false;

  /** Whether the holder has noted a release, and still holds the lock. */
  get hasLeftInner(): boolean {
    return this.#hasLeftInner;
  }

  /** Takes a further grant to the holder. Without `reentrant`, that is a renewal. */
  enter({ reentrant }: { readonly reentrant?: true }): void {
    if (reentrant === true) this.#depth += 1;
  }

  /** @returns whether this release is the outermost one, which ends the holding */
  leave({ name }: { readonly name: 'lock.releasing' | 'lock.released' }): boolean {
    if (name === 'lock.released' && this.#announced > 0) {
      this.#announced -= 1;
      return false;
    }
    if (name === 'lock.releasing') this.#announced += 1;
    this.#depth -= 1;
    if (this.#depth > 0) this.#hasLeftInner = true;
    return this.#depth === 0;
  }
}
