/**
 * Constraints on an order: one version is not later than another, or earlier, with a reason. A total order
 * satisfies all of them if and only if there is no cycle with a strict step, and no cycle through two
 * versions. Such a cycle explains a violation.
 */

/** A step from one node to another, with its reason. */
export interface Step<Reason> {
  readonly from: number;
  readonly to: number;
  /** Whether the second is strictly later. Otherwise they may be the same. */
  readonly strict: boolean;
  /** `null` within a chain of groups, where there is nothing to explain. */
  readonly reason: Reason | null;
}

/**
 * The greatest number of versions from which cycles are searched. With more, the cycle that is found may not
 * be the shortest.
 */
const startsMax = 64;

/**
 * Constraints on an order of versions 0 … n − 1. A *group* is an additional node that is not earlier than its
 * members. So "all of these before that" needs one step for each member, not one for each pair.
 */
export class OrderGraph<Reason> {
  readonly #versions: number;
  #nodes: number;
  readonly #out: Step<Reason>[][];

  constructor(versions: number) {
    this.#versions = versions;
    this.#nodes = versions;
    this.#out = Array.from({ length: versions }, () => []);
  }

  group(): number {
    this.#out.push([]);
    this.#nodes += 1;
    return this.#nodes - 1;
  }

  /** `from` is not later than `to`. */
  notLater(from: number, to: number, reason: Reason | null): void {
    this.#out[from]!.push({ from, to, strict: false, reason });
  }

  /** `from` is earlier than `to`. */
  earlier(from: number, to: number, reason: Reason | null): void {
    this.#out[from]!.push({ from, to, strict: true, reason });
  }

  /**
   * For each strongly connected component with a contradiction: a short cycle, beginning at a version. If all
   * steps connect versions of the same object, so does each cycle.
   */
  contradictions(): readonly (readonly Step<Reason>[])[] {
    const knots = this.#knots();
    const found: (readonly Step<Reason>[])[] = [];
    for (const knot of knots) {
      const members = new Set(knot);
      const versions = knot.filter((node) => node < this.#versions).sort((a, b) => a - b);
      const strict = knot.some((node) => this.#out[node]!.some((s) => s.strict && members.has(s.to)));
      if (versions.length < 2 && !strict) continue;
      let best: readonly Step<Reason>[] | null = null;
      for (const start of versions.slice(0, startsMax)) {
        const cycle = this.#cycleFrom(start, members);
        if (cycle !== null && (best === null || lengthOf(cycle) < lengthOf(best))) best = cycle;
      }
      if (best !== null) found.push(best);
    }
    return found;
  }

  /**
   * The strongly connected components with more than one node, or with a step from a node to itself (Tarjan
   * 1972, without recursion).
   */
  #knots(): readonly (readonly number[])[] {
    const order = new Int32Array(this.#nodes).fill(-1);
    const low = new Int32Array(this.#nodes);
    const onStack = new Uint8Array(this.#nodes);
    const next = new Int32Array(this.#nodes);
    const stack: number[] = [];
    const knots: number[][] = [];
    let count = 0;
    for (let root = 0; root < this.#nodes; root += 1) {
      if (order[root] !== -1) continue;
      const path = [root];
      while (path.length > 0) {
        const node = path.at(-1)!;
        if (order[node] === -1) {
          order[node] = low[node] = count;
          count += 1;
          stack.push(node);
          onStack[node] = 1;
        }
        const steps = this.#out[node]!;
        if (next[node]! < steps.length) {
          const { to } = steps[next[node]!]!;
          next[node]! += 1;
          if (order[to] === -1) path.push(to);
          else if (onStack[to] === 1) low[node] = Math.min(low[node]!, order[to]!);
          continue;
        }
        path.pop();
        const parent = path.at(-1);
        if (parent !== undefined) low[parent] = Math.min(low[parent]!, low[node]!);
        if (low[node] !== order[node]) continue;
        const knot = stack.splice(stack.lastIndexOf(node));
        for (const member of knot) onStack[member] = 0;
        if (knot.length > 1 || steps.some((s) => s.to === node)) knots.push(knot);
      }
    }
    return knots;
  }

  /**
   * The cycle through `start` with the fewest steps that have a reason, and that contains another version or
   * a strict step. Breadth-first; steps within a chain cost nothing. Each node is visited at most twice:
   * before such a version or step, and after it.
   */
  #cycleFrom(start: number, members: ReadonlySet<number>): readonly Step<Reason>[] | null {
    const cameBy = new Map<number, { step: Step<Reason>; before: number }>();
    let layer = [2 * start];
    const seen = new Set(layer);
    while (layer.length > 0) {
      const following: number[] = [];
      for (let i = 0; i < layer.length; i += 1) {
        const at = layer[i]!;
        for (const step of this.#out[at >>> 1]!) {
          if (!members.has(step.to)) continue;
          const passed = (at & 1) === 1 || step.strict || (step.to < this.#versions && step.to !== start);
          const to = 2 * step.to + (passed ? 1 : 0);
          if (seen.has(to)) continue;
          seen.add(to);
          cameBy.set(to, { step, before: at });
          if (to === 2 * start + 1) return pathTo(to, 2 * start, cameBy);
          if (step.reason === null) layer.push(to);
          else following.push(to);
        }
      }
      layer = following;
    }
    return null;
  }
}

function pathTo<Reason>(
  end: number,
  start: number,
  cameBy: ReadonlyMap<number, { step: Step<Reason>; before: number }>,
): readonly Step<Reason>[] {
  const path: Step<Reason>[] = [];
  for (let at = end; at !== start || path.length === 0;) {
    const { step, before } = cameBy.get(at)!;
    path.push(step);
    at = before;
  }
  return path.reverse();
}

function lengthOf<Reason>(cycle: readonly Step<Reason>[]): number {
  return cycle.filter((s) => s.reason !== null).length;
}
