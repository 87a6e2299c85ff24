/**
 * Numbers the tasks of a campaign. A task is one seed of one scenario. Tasks go seed by seed through all
 * scenarios, or else scenario by scenario. Under a time limit they always go by seed, so that no scenario is
 * left out.
 */
import { defined } from '../../../sim/defined.ts';
import type { ScenarioDescription } from '../project/scenario-ref.ts';
import type { CampaignOptions } from './campaign-options.ts';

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
  #seeds: ReturnType<typeof shardSeeds>;
  #own: readonly number[] = [];

  constructor(options: CampaignOptions) {
    this.#options = options;
    this.#seeds = shardSeeds(options.first, options.seeds, options.shard);
    this.isOpenEnded = options.untilCovered !== undefined;
    this.#bySeed = options.isBySeed === true || Number.isFinite(options.timeLimitMs) || this.isOpenEnded;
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
    const { scenarios } = this.#options;
    const seeds = this.#seeds;
    const scenario = this.#bySeed ? number % scenarios.length : Math.floor(number / seeds.count);
    const ordinal = this.#bySeed ? Math.floor(number / scenarios.length) : number % seeds.count;
    const description = defined(scenarios[scenario], 'the number is that of a task');
    return { number, scenario, description, ordinal, seed: seeds.seed(ordinal) };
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
