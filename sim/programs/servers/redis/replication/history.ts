/**
 * Which history of changes this server has, and how far. The latest part is kept, for replicas that were cut
 * off for a short time.
 */
import { hashOf } from '../scripts.ts';

export const NO_ID = '0'.repeat(40);

export class History {
  /** Names the server in all ids that it makes. */
  readonly #maker: string;
  #made = 0;
  id: string;
  /** The history from which this one branched off, and the first offset that is no longer the same. */
  previousId = NO_ID;
  branchedAt = -1;
  /** The number of bytes so far. */
  offset = 0;
  /** The backlog, which may be longer than it must be; null: nobody needs one yet. */
  #recent: string | null = null;
  /** How many of these bytes count. */
  #most = Infinity;

  constructor(maker: string) {
    this.#maker = maker;
    this.id = this.#newId();
  }

  /** An id needs no random numbers, because nobody guesses it. */
  #newId(): string {
    this.#made += 1;
    return hashOf(`${this.#maker} ${this.#made}`);
  }

  get isKept(): boolean {
    return this.#recent !== null;
  }
  /** The offset of the first byte that is kept. The first byte of all has the offset 1. */
  get keptFrom(): number {
    return this.#recent === null ? 0 : this.offset - this.kept + 1;
  }
  get kept(): number {
    return Math.min(this.#recent?.length ?? 0, this.#most);
  }

  /** Begins to keep the latest bytes. */
  keep(): void {
    this.#recent ??= '';
  }
  /** Ends that. Changes are then no longer counted, so this is another history. */
  forget(): void {
    this.#recent = null;
    this.startAnew();
  }

  startAnew(): void {
    this.id = this.#newId();
    this.previousId = NO_ID;
    this.branchedAt = -1;
  }

  /** Another history begins here, which has the same past: the server has become a master. */
  branch(id = this.#newId()): void {
    this.previousId = this.id;
    this.branchedAt = this.offset + 1;
    this.id = id;
  }

  /** Replaces everything by the history of a master. */
  adopt(id: string, offset: number): void {
    this.id = id;
    this.previousId = NO_ID;
    this.branchedAt = -1;
    this.offset = offset;
    this.#recent = '';
  }

  /** @param most how many bytes to keep */
  append(bytes: string, most: number): void {
    this.offset += bytes.length;
    if (this.#recent === null) return;
    this.#recent += bytes;
    this.#most = most;
    // Shortening it with each change would take long.
    if (this.#recent.length > 2 * most) this.#recent = this.#recent.slice(-most);
  }

  /** The bytes from this offset on; null if a replica with this history cannot go on there. */
  since(id: string, offset: number): string | null {
    const isSame = id === this.id || (id === this.previousId && offset <= this.branchedAt);
    if (!isSame || this.#recent === null || offset < this.keptFrom || offset > this.offset + 1) return null;
    return this.#recent.slice(this.#recent.length - (this.offset + 1 - offset));
  }
}
