/** The documents of a collection by their ids, in the order of their insertion. */
import type { Doc } from '../values/value.ts';

export class Documents {
  /** Null keeps the place of a removed document that may be put back. */
  readonly #places = new Map<number, Doc | null>();
  size = 0;

  get(id: number): Doc | undefined {
    return this.#places.get(id) ?? undefined;
  }

  set(id: number, doc: Doc): void {
    if (this.get(id) === undefined) this.size += 1;
    this.#places.set(id, doc);
  }

  delete(id: number, keepsPlace: boolean): void {
    if (this.get(id) !== undefined) this.size -= 1;
    if (keepsPlace) this.#places.set(id, null);
    else this.#places.delete(id);
  }

  /** Has also the ids of places that are only kept. A scan sees documents that are inserted meanwhile. */
  ids(): IterableIterator<number> {
    return this.#places.keys();
  }

  *[Symbol.iterator](): Generator<readonly [id: number, doc: Doc]> {
    for (const [id, doc] of this.#places) if (doc !== null) yield [id, doc];
  }
}
