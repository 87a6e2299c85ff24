/**
 * Searches for an order of the writes that the history leaves open, such that no forbidden cycle remains.
 * That is NP-complete, but a database commits a transaction shortly before it responds, so a guess by time is
 * nearly right. Each round adds the dependencies of the guess, and corrects it for the cycles that they make.
 */
import type { Cycle, Dependency } from './anomaly.ts';
import { Cycles, type Hop } from './cycles.ts';
import { lastOrdered, type Dependencies } from './dependencies.ts';
import { RW, WW } from './graph.ts';
import { levelsAllowing, type Level } from './levels.ts';
import { PairOrders, type Ordered } from './pair-orders.ts';
import { dependenciesOf } from './short-cycle.ts';
import { NONE } from './transaction-table.ts';

/** How far a round looks for the cycle of each wrong guess. A later round finds the longer ones. */
const WORK_PER_CYCLE = 2_000;

export interface Budget {
  left: number;
  readonly onProgress?: ((states?: number) => void) | undefined;
}

/**
 * A _run_ is a write, followed by those of transactions that have each read the one before. Nothing can stand
 * between these, so only whole runs are ordered. A run is named by its first version.
 */
interface OpenKey {
  /** The run that continues the known order, if there is one. */
  readonly leading: number[];
  /** The others, by the time of their commits. */
  readonly runs: readonly number[];
}

export class OrderSearch {
  readonly #known: Dependencies;
  readonly #level: Level;
  readonly #budget: Budget;
  readonly #keys: OpenKey[] = [];
  /** By run: its last version, and the run before it in the present guess. */
  readonly #lasts = new Map<number, number>();
  readonly #previous = new Map<number, number>();
  readonly #leading = new Set<number>();
  /** By version. */
  readonly #readers = new Map<number, number[]>();
  /** The reason of a demand is its cycle. Null: the decisions about one key contradicted each other. */
  readonly #pairs = new PairOrders<readonly Dependency[] | null>();

  constructor(known: Dependencies, level: Level, budget: Budget) {
    this.#known = known;
    this.#level = level;
    this.#budget = budget;
    const { table, reads } = known;
    // Appends that nobody has read can follow any order of the transactions. Only a snapshot depends on it.
    if (
      level.forbids === 'cycles without a miss' ||
      (table.kind === 'list-append' && level.forbids === 'all cycles')
    )
      return;
    const committedBy = Float64Array.from(table.completedAt);
    reads.versions.forEach((version, i) => {
      const [reader, writer] = [reads.readers[i]!, table.writers[version]!];
      if (writer === NONE) return;
      committedBy[writer] = Math.min(committedBy[writer]!, table.completedAt[reader]!);
      if (reads.isListed[version] === 0) this.#readers.getOrInsertComputed(version, () => []).push(reader);
    });
    for (const [key, versions] of known.unordered)
      if (versions.length > 1) this.#addKey(key, versions, committedBy);
  }

  #addKey(key: number, versions: readonly number[], committedBy: Float64Array): void {
    const { table, reads } = this.#known;
    const byWriter = new Map(versions.map((version) => [table.writers[version], version]));
    const updateOf = (version: number): number | undefined =>
      byWriter.get(table.writers[reads.updates[version]!]);
    const updates = new Set(versions.map(updateOf));
    const all = versions.filter((version) => !updates.has(version));
    for (const run of all) {
      let last = run;
      for (let next = updateOf(run); next !== undefined; next = updateOf(next)) last = next;
      this.#lasts.set(run, last);
    }
    const leader = updateOf(lastOrdered(table.keys[key]!));
    if (leader !== undefined) this.#leading.add(leader);
    const timeOf = (run: number): number => committedBy[table.writers[run]!]!;
    const runs = all.filter((run) => run !== leader).sort((a, b) => timeOf(a) - timeOf(b) || a - b);
    if (all.length > 1) this.#keys.push({ leading: leader === undefined ? [] : [leader], runs });
  }

  /** @param types of the edges that count, of which the known ones make no forbidden cycle */
  decide(types: number): Cycle | 'holds' | 'undecided' {
    if (this.#keys.length === 0) return 'holds';
    const { graph } = this.#known;
    const firstGuess = graph.edges;
    const undo = graph.mark();
    try {
      for (; this.#budget.left > 0; undo()) {
        const problem = this.#addGuess();
        if (problem === 'contradiction') continue;
        if (problem !== null) return problem;
        const cycles = new Cycles(graph, types, this.#level.forbids !== 'all cycles');
        const outcome = cycles.hasAny ? this.#correctGuess(cycles, firstGuess) : 'holds';
        this.#budget.left -= cycles.work;
        this.#budget.onProgress?.(cycles.work);
        if (outcome !== null) return outcome;
      }
      return 'undecided';
    } finally {
      undo();
    }
  }

  #addGuess(): Cycle | 'undecided' | 'contradiction' | null {
    const { graph, table } = this.#known;
    let isContradicted = false;
    for (const { leading, runs } of this.#keys) {
      const sorted = sortedBy(runs, (run) => this.#pairs.before(run));
      this.#budget.left -= runs.length;
      if ('cycle' in sorted) {
        const outcome = this.#forbid(sorted.cycle, null);
        if (outcome !== null) return outcome;
        isContradicted = true;
        continue;
      }
      let [previous] = leading;
      for (const run of sorted.order) {
        if (previous !== undefined) {
          const last = this.#lasts.get(previous)!;
          this.#previous.set(run, previous);
          graph.add(table.writers[last]!, table.writers[run]!, WW, run);
          for (const reader of this.#readers.get(last) ?? []) graph.add(reader, table.writers[run]!, RW, run);
        }
        previous = run;
      }
    }
    return isContradicted ? 'contradiction' : null;
  }

  /** @returns null if another round must follow */
  #correctGuess(cycles: Cycles, firstGuess: number): Cycle | 'undecided' | null {
    const { graph } = this.#known;
    const used = new Set<number>();
    for (const [state, edge] of cycles.starts()) {
      if (edge < firstGuess || used.has(edge)) continue;
      if (cycles.work > this.#budget.left && used.size > 0) break;
      const hops = cycles.through(state, edge, Infinity, used.size === 0 ? Infinity : WORK_PER_CYCLE);
      if (hops === null) continue;
      const guesses = hops.filter(([, one]) => one >= firstGuess);
      for (const [, one] of guesses) used.add(one);
      const outcome = this.#forbid(this.#doubtsIn(guesses), dependenciesOf(graph, hops));
      if (outcome !== null) return outcome;
    }
    return null;
  }

  /** The pairs behind these edges, unless their other order would make a cycle by itself. */
  #doubtsIn(guesses: readonly Hop[]): readonly Ordered[] {
    const { graph, table } = this.#known;
    const runs = new Set(guesses.map(([, edge]) => graph.versions[edge]!));
    const isInTime = ([first, second]: Ordered): boolean =>
      this.#level.order === 'real time' &&
      table.completedAt[table.writers[first]!]! < table.invokedAt[table.writers[second]!]!;
    return [...runs]
      .map((run): Ordered => [this.#previous.get(run)!, run])
      .filter((pair) => !this.#leading.has(pair[0]) && !isInTime(pair));
  }

  #forbid(ordered: readonly Ordered[], cycle: readonly Dependency[] | null): Cycle | 'undecided' | null {
    const before = this.#pairs.work;
    const outcome = this.#pairs.forbid(ordered, cycle, this.#budget.left);
    this.#budget.left -= this.#pairs.work - before;
    if (outcome !== 'impossible') return outcome === 'met' ? null : 'undecided';
    const involved = [...this.#pairs.involved].filter((one) => one !== null);
    // Another order of the writes may avoid the worse cycles, so only the mildest may name the anomaly.
    const mildness = (one: readonly Dependency[]): number =>
      levelsAllowing(one.map(({ type }) => type)).length;
    const [dependencies = []] = involved.sort((a, b) => mildness(b) - mildness(a) || a.length - b.length);
    return { kind: 'cycle', dependencies, isOneOfSeveral: ordered.length > 0 };
  }
}

/** Keeps the order of `all`, but moves before each item those that must precede it. */
function sortedBy(
  all: readonly number[],
  before: (item: number) => number[],
): { readonly order: Iterable<number> } | { readonly cycle: readonly Ordered[] } {
  const order = new Set<number>();
  for (const root of all) {
    const path = order.has(root) ? [] : [{ item: root, waitsFor: before(root) }];
    for (let top = path.at(-1); top !== undefined; top = path.at(-1)) {
      const item = top.waitsFor.pop();
      if (item === undefined) order.add(path.pop()!.item);
      else if (!order.has(item)) {
        const again = path.findIndex((one) => one.item === item);
        if (again >= 0)
          return { cycle: path.slice(again).map((one, i, rest) => [rest[i + 1]?.item ?? item, one.item]) };
        path.push({ item, waitsFor: before(item) });
      }
    }
  }
  return { order };
}
