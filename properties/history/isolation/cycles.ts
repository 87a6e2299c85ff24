/**
 * Finds the cycles that a level forbids. Where two anti-dependencies in a row are allowed, each node has two
 * _states_: reached by an anti-dependency, or by another edge. No anti-dependency leaves the first, so the
 * cycles of states are exactly the forbidden ones.
 */
import { END, ON, RW, type Graph } from './graph.ts';

/** An edge, and the node that it leaves. */
export type Hop = readonly [from: number, edge: number];

export class Cycles {
  /** The edges that were looked at. */
  work = 0;
  /** By state: its strongly connected component, or 0 if it is on no cycle. */
  readonly #components: Int32Array;
  readonly #graph: Graph;
  readonly #types: number;
  /** A state is its node shifted by this, plus 1 after an anti-dependency. */
  readonly #shift: 0 | 1;
  #hasAny = false;
  /** By state, for `through`: the last search that has reached it, and from where. */
  #searches: { readonly last: Int32Array; readonly states: Int32Array; readonly edges: Int32Array } | null =
    null;
  #searchCount = 0;

  /** @param types of the edges that count */
  constructor(graph: Graph, types: number, allowsTwoInARow: boolean) {
    this.#graph = graph;
    this.#types = types | ON;
    this.#shift = allowsTwoInARow ? 1 : 0;
    this.#components = new Int32Array(graph.nodes << this.#shift);
    this.#findComponents();
  }

  get hasAny(): boolean {
    return this.#hasAny;
  }

  /** The state to which an edge leads; `END` if it cannot be taken. */
  #after(state: number, edge: number, types = this.#types): number {
    const type = this.#graph.types[edge]!;
    if ((type & types) === 0) return END;
    const target = this.#graph.targets[edge]!;
    if (this.#shift === 0) return target;
    if (type === RW) return (state & 1) === 1 ? END : 2 * target + 1;
    return 2 * target + (type === ON ? state & 1 : 0);
  }

  /** Tarjan's algorithm, with a stack of its own, because a path may pass millions of transactions. */
  #findComponents(): void {
    const { heads, nexts } = this.#graph;
    const count = this.#components.length;
    const DONE = count + 1;
    const numbers = new Int32Array(count);
    const lows = new Int32Array(count);
    const open = new Int32Array(count);
    const path = new Int32Array(count);
    const pathEdges = new Int32Array(count);
    let visited = 0;
    let opened = 0;
    let depth = -1;
    const enter = (state: number): void => {
      visited += 1;
      depth += 1;
      numbers[state] = visited;
      lows[depth] = visited;
      open[opened] = state;
      opened += 1;
      path[depth] = state;
      pathEdges[depth] = heads[state >> this.#shift]!;
    };
    // Most edges lead to later transactions. So from the last one backwards, the paths stay short.
    for (let root = (this.#graph.transactions << this.#shift) - 1; root >= 0; root -= 1) {
      if (numbers[root] === 0) enter(root);
      while (depth >= 0) {
        const state = path[depth]!;
        const edge = pathEdges[depth]!;
        if (edge !== END) {
          pathEdges[depth] = nexts[edge]!;
          const next = this.#after(state, edge);
          if (next === END) continue;
          if (numbers[next] === 0) enter(next);
          else lows[depth] = Math.min(lows[depth]!, numbers[next]!);
          continue;
        }
        const low = lows[depth]!;
        depth -= 1;
        if (low < numbers[state]!) {
          lows[depth] = Math.min(lows[depth]!, low);
          continue;
        }
        const component = open[opened - 1] === state ? 0 : low;
        this.#hasAny ||= component > 0;
        do {
          opened -= 1;
          numbers[open[opened]!] = DONE;
          this.#components[open[opened]!] = component;
        } while (open[opened] !== state);
      }
    }
    this.work += this.#graph.edges;
  }

  /** The edges that leave a transaction and lie on a cycle, each with the state that it leaves. */
  *starts(): Iterable<readonly [state: number, edge: number]> {
    const { heads, nexts, transactions } = this.#graph;
    for (let state = 0; this.#hasAny && state < transactions << this.#shift; state += 1) {
      const component = this.#components[state];
      for (let edge = heads[state >> this.#shift]!; component !== 0 && edge !== END; edge = nexts[edge]!)
        if (this.#components[this.#after(state, edge)] === component) yield [state, edge];
    }
  }

  /**
   * A cycle through one of `starts` with the fewest transactions, by a breadth-first search.
   * @param types of its other edges
   * @returns null if it would have more than `lengthMax` transactions, or take more than `workMax`
   */
  through(
    start: number,
    first: number,
    lengthMax: number,
    workMax: number,
    types = this.#types,
  ): Hop[] | null {
    const { heads, nexts, transactions } = this.#graph;
    const column = (): Int32Array => new Int32Array(this.#components.length);
    this.#searches ??= { last: column(), states: column(), edges: column() };
    const { last, states, edges } = this.#searches;
    this.#searchCount += 1;
    const workLimit = this.work + workMax;
    let further: number[] = [];
    /** A junction is as far away as the transaction before it, so it joins the present round. */
    let round: number[] = [];
    const reach = (from: number, edge: number, allowed: number): void => {
      const next = this.#after(from, edge, allowed);
      this.work += 1;
      if (next === END || last[next] === this.#searchCount) return;
      if (this.#components[next] !== this.#components[start]) return;
      last[next] = this.#searchCount;
      states[next] = from;
      edges[next] = edge;
      (next >> this.#shift < transactions ? further : round).push(next);
    };
    reach(start, first, this.#types);
    for (let length = 1; length <= lengthMax && round.length + further.length > 0; length += 1) {
      for (const state of round) {
        for (let edge = heads[state >> this.#shift]!; edge !== END; edge = nexts[edge]!)
          reach(state, edge, types | ON);
        if (last[start] === this.#searchCount) return this.#hopsTo(start);
        if (this.work > workLimit) return null;
      }
      round = further;
      further = [];
    }
    return null;
  }

  #hopsTo(start: number): Hop[] {
    const { states, edges } = this.#searches!;
    const hops: Hop[] = [];
    let state = start;
    do {
      hops.push([states[state]! >> this.#shift, edges[state]!]);
      state = states[state]!;
    } while (state !== start);
    return hops.reverse();
  }
}
