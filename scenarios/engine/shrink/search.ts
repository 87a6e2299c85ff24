/**
 * The state of shrinking one run: the smallest run so far, and the work that is left. A step proposes smaller
 * plans. The search keeps one if the scenario allows it (`FaultModel`), if it still violates the same
 * property in the same way, and if no more faults and operations have begun in it.
 *
 * Work is limited by events, which gives the same result on every machine. A command may also limit the
 * processor time (`--shrink-time`). If that ends the search, the result depends on the machine.
 */
import { hash } from 'node:crypto';
import type { TimelineCalls } from '../../../reports/timeline/step.ts';
import { faultModelOf, type FaultModel } from '../author/fault-model.ts';
import { withWorld } from '../author/plan-parts.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import type { Pinned } from '../replay/repro-fit.ts';
import type { Sought } from '../run/same-violation.ts';
import { standardEventsMax } from './limits.ts';
import { isWithin, runSize, weightOf } from './run-size.ts';
import type { Step } from './step.ts';
import { isShown, tryRun, type Passed, type Shown } from './try-run.ts';
import { patienceFor, workLimitFor, workOf } from './work.ts';

export interface ShrinkOptions {
  /** Most events of all runs together, as `workOf` counts them. A long run gets more (`workLimitFor`). */
  readonly eventsMax?: number;
  /** The operations of clients that the timeline of the violation is about, by id. They are tried first. */
  readonly calls?: TimelineCalls | undefined;
  /** Further seeds of the campaign with this violation. One of them may reach it sooner. */
  readonly otherSeeds?: readonly number[] | undefined;
  readonly onSmaller?: (smaller: Smaller) => void;
  /** Called with the name of each step before its turn makes a run. */
  readonly onStep?: (name: string) => void;
  /** Whether the time for the search is over. It is asked before each run. */
  readonly isLate?: () => boolean;
  /** Called now and then, so that a worker can show that it is alive. */
  readonly onProgress?: () => void;
}

/** The limit that ended a search before its steps had stopped gaining: its limit of events, or of time. */
export type ShrinkLimit = 'work' | 'time';

export interface Smaller {
  readonly shown: Shown;
  /** Set if the run was made from the plan of this seed, and not from the plan that was found. */
  readonly otherSeed: number | undefined;
}

export interface Shrunk extends Smaller {
  /** No step gains any more; else a limit ended the search. */
  readonly isSmallest: boolean;
  readonly limit: ShrinkLimit | null;
  readonly runs: number;
}

export interface Turn {
  /** Counts the turns of the step from 0, so that a step which draws its plans can draw new ones. */
  readonly number: number;
  /**
   * 0: each plan runs with its own seed. Without one operation, all later messages get other delays, so a
   * plan may pass by luck. With more effort, it therefore also runs with other seeds.
   */
  readonly effort: number;
  /** After this much work without a gain, `keeps` refuses all plans. The first run is always made. */
  readonly work: number;
}

export interface TurnOutcome {
  readonly hasGained: boolean;
  /** The work since the start of the turn, or since its last gain. */
  readonly wasted: number;
  /** The work of its last run. Undefined: it has made none. */
  readonly runCost: number | undefined;
  /** Its work ran out before it had proposed all its plans. */
  readonly wasCut: boolean;
}

/** Without any effort, a turn ends after so many plans in a row that do not show the violation. */
const MISSES_MAX = 12;
/** A run that is this much shorter counts as a gain, even if it has as many faults and operations. */
const SHORTER = 0.8;
const SEEDS_FOR_LUCK = [1, 2, 3, 4];

export class Search {
  readonly scenario: Scenario;
  readonly model: FaultModel;
  readonly sought: Sought;
  readonly options: ShrinkOptions;
  /** The run as it was found. */
  readonly original: Shown;

  /** The run that the steps work on. */
  #present: Smaller;
  /** The smallest run of the earlier attempts. */
  #earlier: Smaller | undefined;
  readonly #workMax: number;
  #work = 0;
  #limit: ShrinkLimit | null;
  #runs = 0;
  /** The work of all steps since the last gain. */
  #wasted = 0;
  /** By the digest of a run: with how many seeds it has failed to show the violation. */
  readonly #seedsTried = new Map<string, number>();
  #turn: Turn = { number: 0, effort: 0, work: 0 };
  #step = '';
  #outcome = { hasGained: false, wasted: 0, runCost: undefined as number | undefined, wasCut: false };
  /** Plans in a row that have not shown the violation. */
  #misses = 0;
  #luck: { readonly of: Shown; readonly share: number } | undefined;

  constructor(scenario: Scenario, sought: Sought, original: Shown, options: ShrinkOptions) {
    this.scenario = scenario;
    this.model = faultModelOf(scenario);
    this.sought = sought;
    this.options = options;
    this.original = original;
    this.#present = { shown: original, otherSeed: undefined };
    this.#workMax = workLimitFor(scenario, original, options.eventsMax ?? standardEventsMax);
    this.#limit = this.#workMax > 0 ? null : 'work';
  }

  /** The smallest run of the present attempt. */
  get best(): Shown {
    return this.#present.shown;
  }

  /** The plan of the best run. */
  get plan(): ScenarioPlan {
    return this.best.run.plan;
  }

  /** The work of the best run. */
  get runCost(): number {
    return workOf(this.scenario, this.plan, this.best.result.events);
  }

  get turn(): Turn {
    return this.#turn;
  }

  /** Whether a limit has ended the search. */
  get isOver(): boolean {
    return this.#limit !== null;
  }

  /** Whether the best run is worth more work than has been wasted since the last gain. */
  hasPatience(): boolean {
    const { eventsMax = standardEventsMax } = this.options;
    const isBelow = (luck: number): boolean =>
      this.#wasted < patienceFor(runSize(this.best), this.runCost, { eventsMax, luck });
    // Measuring the luck takes runs, so it waits until the answer depends on it.
    return isBelow(0) || (isBelow(1) && isBelow(this.#luckOfBest()));
  }

  /** The share of other seeds with which the plan of the best run passes. */
  #luckOfBest(): number {
    if (this.#luck?.of === this.best) return this.#luck.share;
    const run = { ...this.best.run, resolutions: [] };
    const others = SEEDS_FOR_LUCK.map((nth) => this.run(withNthSeed(run, nth)));
    const share = others.filter((tried) => tried === null || !isShown(tried)).length / others.length;
    this.#luck = { of: this.best, share };
    return share;
  }

  /** Whether so little work is done that another attempt is likely to end in time. */
  get canStartOver(): boolean {
    return !this.isOver && this.#work < (this.options.eventsMax ?? standardEventsMax) / 2;
  }

  /** Whether `keeps` refuses all further plans of this turn, so that a step need not make them. */
  get isTurnOver(): boolean {
    return this.isOver || this.#outcome.wasCut || this.#misses >= MISSES_MAX * 2 ** this.#turn.effort;
  }

  get #smallest(): Smaller {
    const earlier = this.#earlier ?? this.#present;
    return weightOf(runSize(earlier.shown)) < weightOf(runSize(this.best)) ? earlier : this.#present;
  }

  get result(): Shrunk {
    return { ...this.#smallest, isSmallest: this.#limit === null, limit: this.#limit, runs: this.#runs };
  }

  /** Begins a new attempt at the original run. It takes another way, because no plan is kept twice. */
  startOver(): void {
    this.#earlier = this.#smallest;
    this.#present = { shown: this.original, otherSeed: undefined };
    this.#wasted = 0;
  }

  /** Goes on with the smallest run of all attempts. */
  returnToSmallest(): void {
    this.#present = this.#smallest;
  }

  giveTurn(step: Step, turn: Turn): TurnOutcome {
    this.#turn = turn;
    this.#step = step.name;
    this.#misses = 0;
    this.#outcome = { hasGained: false, wasted: 0, runCost: undefined, wasCut: false };
    step.propose(this);
    return this.#outcome;
  }

  /**
   * Keeps a smaller plan if it shows the violation, perhaps with another seed.
   * @param share how much it removes of what is left, from 0 to 1: a larger step is worth more seeds
   */
  keeps(plan: ScenarioPlan, share: number): boolean {
    if (this.isTurnOver || !this.model.allows(this.plan, plan)) return false;
    const seeds = 1 + Math.floor((share + 0.1) * (4 ** this.#turn.effort - 1));
    // The recorded times and hosts of aimed faults belong to another run, so each aims anew.
    return this.#keepsOneOf({ ...this.best.run, plan, resolutions: [] }, seeds);
  }

  /** As `keeps`, for a plan that is as large, but simpler. A plan that changes nothing counts as kept. */
  keepsSimpler(plan: ScenarioPlan): boolean {
    return JSON.stringify(plan) === JSON.stringify(this.plan) || this.keeps(plan, 0);
  }

  /** Makes this one run, whatever the effort, and keeps it if it shows the violation. */
  keepsExactly(run: Pinned): boolean {
    const isKept = !this.isTurnOver && this.#keepsOneOf(run, 1);
    // Such a run only writes the best one in another way, which a later attempt needs, too.
    if (isKept) this.#seedsTried.delete(keyOf(run));
    return isKept;
  }

  /** Whether no step has asked this about the run before. */
  isNew(run: Pinned): boolean {
    const key = keyOf(run);
    return !this.#seedsTried.has(key) && this.#seedsTried.set(key, 1).has(key);
  }

  #keepsOneOf(run: Pinned, seeds: number): boolean {
    const key = keyOf(run);
    for (let nth = this.#seedsTried.get(key) ?? 0; nth < seeds; nth += 1) {
      this.#outcome.wasCut = this.#outcome.wasted > this.#turn.work;
      const tried = this.#outcome.wasCut ? null : this.run(withNthSeed(run, nth), true);
      if (tried === null) return false;
      this.#seedsTried.set(key, nth + 1);
      if (this.takeIfNoLarger(tried)) return true;
    }
    this.#misses += 1;
    return false;
  }

  /**
   * Makes a run and pays for it, without keeping it.
   * @param mayFinish whether a near miss gets second runs. The faults that finished the original fit only it
   * @returns null if a limit has ended the search
   */
  run(run: Pinned, mayFinish = false): Shown | Passed | null {
    const { isLate, onStep, onProgress = () => {} } = this.options;
    if (this.#limit === null && isLate?.() === true) this.#limit = 'time';
    if (this.isOver) return null;
    if (this.#outcome.runCost === undefined) onStep?.(this.#step);
    // The second run for `progress` adds a client, so it is never a smaller run.
    const mayShrink = this.sought.property !== 'progress';
    const secondRuns = mayFinish && mayShrink && run.decisions.length + run.resolutions.length === 0;
    const tried = tryRun(this.scenario, this.sought, run, onProgress, secondRuns);
    const work = workOf(this.scenario, run.plan, isShown(tried) ? tried.result.events : tried.events);
    this.#runs += 1;
    this.#work += work;
    this.#wasted += work;
    this.#outcome.wasted += work;
    this.#outcome.runCost = work;
    if (this.#work >= this.#workMax) this.#limit = 'work';
    return tried;
  }

  /**
   * Keeps a run that a step has made from another plan than the best one, if fewer things have begun in it.
   * @param otherSeed the seed that has drawn that plan, unless the best run has led to it
   */
  takeIfSmaller(tried: Shown | Passed | null, otherSeed?: number): boolean {
    const isSmaller =
      tried !== null && isShown(tried) && weightOf(runSize(tried)) < weightOf(runSize(this.best));
    return isSmaller && this.takeIfNoLarger(tried, otherSeed);
  }

  /** With other random numbers, or after a second run, more may have begun in a smaller plan. */
  takeIfNoLarger(tried: Shown | Passed | null, otherSeed?: number): boolean {
    if (tried === null || !isShown(tried)) return false;
    const size = runSize(tried);
    if (weightOf(size) > weightOf(runSize(this.best)) || !isWithin(size, runSize(this.original)))
      return false;
    this.take(tried, otherSeed);
    return true;
  }

  /** Makes this run the best one. */
  take(shown: Shown, otherSeed = this.#present.otherSeed): void {
    const { best, runCost } = this;
    this.#present = { shown, otherSeed };
    this.#misses = 0;
    this.#outcome.wasted = 0;
    if (weightOf(runSize(shown)) < weightOf(runSize(best)) || this.runCost < SHORTER * runCost) {
      this.#wasted = 0;
      this.#outcome.hasGained = true;
    }
    if (this.#smallest === this.#present) this.options.onSmaller?.(this.#present);
  }
}

function keyOf(run: Pinned): string {
  return hash('sha1', JSON.stringify(run));
}

/** A plan's own seed comes first, and then all others from 1 on. */
function withNthSeed(run: Pinned, nth: number): Pinned {
  if (nth === 0) return run;
  const seed = nth < run.plan.world.seed ? nth : nth + 1;
  return { ...run, plan: withWorld(run.plan, { seed }) };
}
