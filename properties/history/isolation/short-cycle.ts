/** Chooses the cycle that a report shows. */
import type { Dependency } from './anomaly.ts';
import type { Cycles, Hop } from './cycles.ts';
import { ON, PROCESS, REAL_TIME, RW, WR, WW, type Graph } from './graph.ts';

/** The edges that the search for a shorter cycle may look at. The first cycle is always found. */
const WORK_MAX = 1_000_000;

const typeNames: { readonly [type: number]: Dependency['type'] } = {
  [WW]: 'ww',
  [WR]: 'wr',
  [RW]: 'rw',
  [PROCESS]: 'process',
  [REAL_TIME]: 'realtime',
};

/**
 * A cycle with a single anti-dependency comes first, because it is the easiest to follow.
 * @param types of the edges that count for `cycles`, which has some
 */
export function shortCycle(graph: Graph, cycles: Cycles, types: number): readonly Dependency[] {
  const shortest = (isSingle: boolean): readonly Dependency[] | null => {
    const limit = cycles.work + WORK_MAX;
    let best: readonly Dependency[] | null = null;
    for (const [state, edge] of cycles.starts()) {
      if (isSingle && graph.types[edge] !== RW) continue;
      const workMax = best === null && !isSingle ? Infinity : limit - cycles.work;
      if (workMax <= 0 || best?.length === 2) break;
      const hops = cycles.through(
        state,
        edge,
        (best?.length ?? Infinity) - 1,
        workMax,
        isSingle ? types & ~RW : types,
      );
      if (hops !== null) best = dependenciesOf(graph, hops);
    }
    return best;
  };
  return shortest(true) ?? shortest(false)!;
}

/** Joins the edges through junctions, and lets no transaction occur twice. */
export function dependenciesOf(graph: Graph, hops: readonly Hop[]): readonly Dependency[] {
  const all: Dependency[] = [];
  for (const [from, edge] of hops) {
    const onward = { to: graph.targets[edge]!, version: graph.versions[edge]! };
    const type = graph.types[edge]!;
    all.push(type === ON ? { ...all.pop()!, ...onward } : { type: typeNames[type]!, from, ...onward });
  }
  return withoutRepeats(all);
}

/**
 * A cycle of states may pass a transaction twice. It then consists of two cycles, of which at least one has
 * no two anti-dependencies in a row either.
 */
function withoutRepeats(cycle: readonly Dependency[]): readonly Dependency[] {
  const places = new Map<number, number>();
  for (const [again, { from }] of cycle.entries()) {
    const first = places.get(from);
    if (first !== undefined) {
      const inner = cycle.slice(first, again);
      const isInRow = inner[0]?.type === 'rw' && inner.at(-1)?.type === 'rw';
      return withoutRepeats(isInRow ? cycle.toSpliced(first, again - first) : inner);
    }
    places.set(from, again);
  }
  return cycle;
}
