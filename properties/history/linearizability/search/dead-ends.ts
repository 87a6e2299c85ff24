/**
 * The nodes of a depth-first search from which no order was found. A node is known by the hash of its placed
 * operations and the identity of its state. A collision of hashes can only make the search miss an order.
 */

/** The search gives up at so many sets of placed operations, or so many nodes. That bounds its memory. */
const limits = { hashes: 1_000_000, nodes: 8_000_000 };
/** Hashes are below this. */
const hashRange = 2 ** 30;

export class DeadEnds {
  readonly #hashes = new Set<number>();
  readonly #stateNumbers = new Map<string | number, number>();
  /** By node: the fewest operations of unknown result that it had used. With fewer, it is worth a visit. */
  readonly #used = new Map<number, number>();

  get isFull(): boolean {
    return this.#hashes.size >= limits.hashes || this.#used.size >= limits.nodes;
  }

  add(hash: number, identity: string | number, used: number): void {
    const node =
      this.#stateNumbers.getOrInsertComputed(identity, () => this.#stateNumbers.size) * hashRange + hash;
    this.#hashes.add(hash);
    this.#used.set(node, Math.min(used, this.#used.get(node) ?? Infinity));
  }

  /** False if no state is a dead end with these operations, so that no identity has to be computed. */
  mayHave(hash: number): boolean {
    return this.#hashes.has(hash);
  }

  has(hash: number, identity: string | number, used: number): boolean {
    const state = this.#stateNumbers.get(identity);
    return state !== undefined && (this.#used.get(state * hashRange + hash) ?? Infinity) <= used;
  }
}
