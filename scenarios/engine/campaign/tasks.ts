/**
 * Numbers the tasks of a campaign. A task is one seed of one scenario. Tasks follow the paces of their
 * scenarios, or go seed by seed through all scenarios, or else scenario by scenario. Under a time limit they
 * never go by scenario, so that none is left out.
 */
import { defined } from '../../../core/assert.ts';
import type { ScenarioDescription } from '../project/scenario-ref.ts';
import type { CampaignOptions } from './campaign-options.ts';
import { PacedOrder, type Turn } from './paced-order.ts';

export interface Task {
  readonly number: number;
  /** The position of its scenario in the options. */
  readonly scenario: number;
  readonly description: ScenarioDescription;
  /** The position of its seed among those of the shard. */
  readonly ordinal: number;
  readonly seed: number;
}

export class Tasks {
  /** True while `untilCovered` has not found the number of seeds. */
  isOpenEnded: boolean;
  readonly #options: CampaignOptions;
  readonly #bySeed: boolean;
  readonly #paced: PacedOrder | null;
  #seeds: ReturnType<typeof shardSeeds>;
  #own: readonly number[] = [];

  constructor(options: CampaignOptions) {
    this.#options = options;
    this.#seeds = shardSeeds(options.first, options.seeds, options.shard);
    this.isOpenEnded = options.untilCovered !== undefined;
    this.#bySeed = options.isBySeed === true || Number.isFinite(options.timeLimitMs) || this.isOpenEnded;
    const { paces, timeLimitMs, failFast } = options;
    // A campaign that has left out a scenario cannot pass. Only `failFast` gains by an early violation.
    const beginsWithRound = Number.isFinite(timeLimitMs) && !failFast;
    const isPaced = paces !== undefined && !this.isOpenEnded;
    this.#paced = isPaced ? new PacedOrder(paces, this.#seeds.count, beginsWithRound) : null;
  }

  get seedsOfShard(): number {
    return this.#seeds.count;
  }

  /** The seeds of this shard that a scenario gets. Its other tasks are skipped. */
  seedsOf(scenario: number): number {
    return this.#own[scenario] ?? this.#seeds.count;
  }

  get count(): number {
    return this.#options.scenarios.length * this.#seeds.count;
  }

  at(number: number): Task {
    const { scenario, ordinal } = this.#turnAt(number);
    const description = defined(this.#options.scenarios[scenario], 'the number is that of a task');
    return { number, scenario, description, ordinal, seed: this.#seeds.seed(ordinal) };
  }

  #turnAt(number: number): Turn {
    if (this.#paced !== null) return this.#paced.at(number);
    const scenarios = this.#options.scenarios.length;
    const seeds = this.#seeds.count;
    return this.#bySeed
      ? { scenario: number % scenarios, ordinal: Math.floor(number / scenarios) }
      : { scenario: Math.floor(number / seeds), ordinal: number % seeds };
  }

  /** The numbers of the tasks for those of these seeds that the shard has, in an open-ended campaign. */
  numbersOf(scenario: number, seeds: readonly number[]): number[] {
    const ordinals = seeds.map((seed) => (seed - this.#seeds.seed(0)) / this.#options.shard.of);
    return ordinals.filter(Number.isInteger).map((one) => one * this.#options.scenarios.length + scenario);
  }

  /**
   * @param seeds of each scenario, over all shards
   * @param own the same by scenario, if some need fewer
   */
  endAt(seeds: number, own: readonly number[] = []): void {
    const { first, shard } = this.#options;
    this.#seeds = shardSeeds(first, seeds, shard);
    this.#own = own.map((count) => shardSeeds(first, count, shard).count);
    this.isOpenEnded = false;
  }
}

export function shardSeeds(
  first: number,
  seeds: number,
  shard: { readonly index: number; readonly of: number },
): { readonly count: number; seed(i: number): number } {
  const count = Math.max(0, Math.ceil((seeds - (shard.index - 1)) / shard.of));
  return { count, seed: (i) => first + i * shard.of + (shard.index - 1) };
}
