/**
 * Decides, for pairs of writes, which came first. Each cycle that a guess has led to demands that one of its
 * pairs be the other way round. That is a problem of satisfiability, but nearly all demands stand alone, so a
 * plain backtracking search that starts from the last solution is enough.
 */

/** `first` is before `second`. */
export type Ordered = readonly [first: number, second: number];

interface Pair<Reason> {
  readonly low: number;
  readonly high: number;
  isLowFirst: boolean;
  /** The present search has already tried both orders, or is trying one. */
  isFixed: boolean;
  readonly demands: Demand<Reason>[];
}

interface Demand<Reason> {
  /** At least one of these must hold. */
  readonly choices: readonly { readonly pair: Pair<Reason>; readonly isLowFirst: boolean }[];
  readonly reason: Reason;
}

/** Deeper searches would overflow the stack, and are too slow anyway. */
const DEPTH_MAX = 1_000;

export class PairOrders<Reason> {
  work = 0;
  /** The reasons of the demands that the last search has met. */
  readonly involved = new Set<Reason>();
  /** By each of the two. */
  readonly #pairs = new Map<number, Map<number, Pair<Reason>>>();

  /** The writes that are decided to come before this one. */
  before(write: number): number[] {
    const pairs = [...(this.#pairs.get(write) ?? [])];
    return pairs
      .filter(([other, { low, isLowFirst }]) => (other === low) === isLowFirst)
      .map(([other]) => other);
  }

  /**
   * Changes the decisions so that not all of `ordered` hold, and all earlier demands are still met.
   * @returns `impossible` if no decisions do that
   */
  forbid(ordered: readonly Ordered[], reason: Reason, workMax: number): 'met' | 'impossible' | 'given up' {
    const choices = ordered.map((one) => ({ pair: this.#pair(one), isLowFirst: one[0] > one[1] }));
    const demand = { choices, reason };
    for (const { pair } of choices) pair.demands.push(demand);
    this.involved.clear();
    return this.#meet([demand], this.work + workMax, 0);
  }

  #meet(
    doubtful: readonly Demand<Reason>[],
    workLimit: number,
    depth: number,
  ): 'met' | 'impossible' | 'given up' {
    this.work += doubtful.length;
    const [unmet, ...others] = doubtful.filter(({ choices }) =>
      choices.every(({ pair, isLowFirst }) => pair.isLowFirst !== isLowFirst),
    );
    if (unmet === undefined) return 'met';
    if (this.work > workLimit || depth > DEPTH_MAX) return 'given up';
    this.involved.add(unmet.reason);
    const open = unmet.choices.filter(({ pair }) => !pair.isFixed);
    let outcome: 'met' | 'impossible' | 'given up' = 'impossible';
    for (const { pair, isLowFirst } of open) {
      pair.isFixed = true;
      pair.isLowFirst = isLowFirst;
      outcome = this.#meet([...others, ...pair.demands], workLimit, depth + 1);
      if (outcome !== 'impossible') break;
      pair.isLowFirst = !isLowFirst;
    }
    for (const { pair } of open) pair.isFixed = false;
    return outcome;
  }

  #pair([first, second]: Ordered): Pair<Reason> {
    const known = this.#pairs.get(first)?.get(second);
    if (known !== undefined) return known;
    const [low, high] = first < second ? [first, second] : [second, first];
    const pair = { low, high, isLowFirst: first === low, isFixed: false, demands: [] };
    this.#pairs.getOrInsertComputed(low, () => new Map()).set(high, pair);
    this.#pairs.getOrInsertComputed(high, () => new Map()).set(low, pair);
    return pair;
  }
}
