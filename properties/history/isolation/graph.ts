/**
 * A directed graph in typed arrays, whose first nodes are transactions. The others are _junctions_. They keep
 * the number of edges linear where each of many transactions precedes each of many others: all of the first
 * point to a junction, and it passes their edges `ON` to all of the second.
 */

/** The types of edges, as bits. anomaly.ts says what they mean. */
export const WW = 1;
export const WR = 2;
export const RW = 4;
export const PROCESS = 8;
export const REAL_TIME = 16;
export const ON = 32;

/** Ends a list of edges. */
export const END = -1;

export class Graph {
  readonly transactions: number;
  nodes: number;
  edges = 0;
  /** By node: its newest edge. */
  heads: Int32Array;
  /** By edge: the node's edge before it, where it leads, its type, and the version that is its reason. */
  nexts: Int32Array = new Int32Array(1_024);
  targets: Int32Array = new Int32Array(1_024);
  types: Uint8Array = new Uint8Array(1_024);
  versions: Int32Array = new Int32Array(1_024);

  constructor(transactions: number, junctionsMax: number) {
    this.transactions = transactions;
    this.nodes = transactions;
    this.heads = new Int32Array(transactions + junctionsMax).fill(END);
  }

  addJunction(): number {
    this.nodes += 1;
    return this.nodes - 1;
  }

  /** A transaction does not depend on itself, so such an edge is left out. */
  add(from: number, to: number, type: number, version: number): void {
    if (from === to) return;
    const edge = this.edges;
    if (edge === this.nexts.length) this.#grow(2 * edge);
    this.edges += 1;
    this.nexts[edge] = this.heads[from]!;
    this.heads[from] = edge;
    this.targets[edge] = to;
    this.types[edge] = type;
    this.versions[edge] = version;
  }

  /** @returns a function that removes all edges that are added from now on */
  mark(): () => void {
    const { edges } = this;
    const heads = this.heads.slice();
    return () => {
      this.edges = edges;
      this.heads.set(heads);
    };
  }

  #grow(length: number): void {
    const grown = <T extends Int32Array | Uint8Array>(from: T, to: T): T => {
      to.set(from);
      return to;
    };
    this.nexts = grown(this.nexts, new Int32Array(length));
    this.targets = grown(this.targets, new Int32Array(length));
    this.types = grown(this.types, new Uint8Array(length));
    this.versions = grown(this.versions, new Int32Array(length));
  }
}
