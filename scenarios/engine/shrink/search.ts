/**
 * The state of shrinking one run: the smallest run so far, and the work that is left. A pass proposes smaller
 * plans. The search keeps one if the scenario allows it (`FaultModel`), and if it still violates the same
 * property in the same way.
 *
 * Work is limited by events, which gives the same result on every machine. A command may also limit the
 * processor time (`--shrink-time`). If that ends the search, the result depends on the machine.
 */
import type { TimelineCalls } from '../../../reports/timeline/step.ts';
import { faultModelOf, type FaultModel } from '../author/fault-model.ts';
import { faultsOf, withWorld } from '../author/plan-parts.ts';
import { traitsOf } from '../author/traits.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import type { Pinned } from '../replay/repro-fit.ts';
import type { Sought } from '../run/same-violation.ts';
import { isLong } from './excerpts.ts';
import { IDLE_DISCOUNT, standardEventsMax } from './limits.ts';
import { runSize } from './run-size.ts';
import { isShown, tryRun, type Passed, type Shown } from './try-run.ts';
import { hasWay } from './way-search.ts';
import { workOf } from './work.ts';

export interface ShrinkOptions {
  /** Most events of all runs together, as `workOf` counts them. A long run of programs gets more. */
  readonly eventsMax?: number;
  /** The operations of clients that the timeline of the violation is about, by id. They are tried first. */
  readonly calls?: TimelineCalls | undefined;
  /**
   * Further seeds of the campaign with this violation. In a Raft, one of them may have a shorter way to it.
   */
  readonly otherSeeds?: readonly number[] | undefined;
  readonly onSmaller?: (shown: Shown) => void;
  /** Whether the time for the search is over. It is asked before each run. */
  readonly isLate?: () => boolean;
  /** Called now and then, so that a worker can show that it is alive. */
  readonly onProgress?: () => void;
}

/** The limit that ended a search before nothing more could be removed: its limit of events, or of time. */
export type ShrinkLimit = 'work' | 'time';

export interface Shrunk {
  readonly shown: Shown;
  /** Nothing more can be removed; else a limit ended the search. */
  readonly isSmallest: boolean;
  readonly limit: ShrinkLimit | null;
  readonly runs: number;
}

/**
 * How hard a pass tries. Without one operation, all later messages get other delays, so a smaller plan may
 * pass by luck. It is then worth running with other seeds.
 */
export interface Effort {
  /** Scales the events that one plan may use for other seeds. With 0, it runs only with its own seed. */
  readonly patience: number;
  /** The pass gives up after so many plans in a row that do not show the violation. */
  readonly missesMax: number;
}

/** With a patience of 1, each plan gets so many events for other seeds. */
const EVENTS_PER_PLAN = 10_000;
/** A plan that removes everything gets so many more, and one that removes half gets half of them. */
const EVENTS_PER_SHARE = 300_000;

export class Search {
  readonly scenario: Scenario;
  readonly model: FaultModel;
  readonly sought: Sought;
  readonly options: ShrinkOptions;
  /** The run as it was found. */
  readonly original: Shown;
  /** Whether the calls that the timeline is about were enough, so that no others need to be guessed. */
  hasCallsOfTimeline = false;

  #best: Shown;
  #eventsLeft: number;
  #limit: ShrinkLimit | null;
  #runs = 0;
  #effort: Effort = { patience: 0, missesMax: 0 };
  /** Plans in a row that have not shown the violation. */
  #misses = 0;
  /** Repeated passes propose the same runs again. Null for a fast system, which simply repeats them. */
  readonly #tried: Set<string> | null;
  /** A program's Raft is shrunk for few faults, so a run with more of them is never better. */
  readonly #refusesMoreFaults: boolean;

  constructor(scenario: Scenario, sought: Sought, original: Shown, options: ShrinkOptions) {
    this.scenario = scenario;
    this.model = faultModelOf(scenario);
    this.sought = sought;
    this.options = options;
    this.original = original;
    this.#best = original;
    this.#eventsLeft = budgetFactor(scenario, original) * (options.eventsMax ?? standardEventsMax);
    this.#limit = this.#eventsLeft > 0 ? null : 'work';
    this.#tried = traitsOf(scenario.system).isSlow ? new Set() : null;
    this.#refusesMoreFaults = hasWay(scenario, original);
  }

  /** The smallest run so far that shows the violation. */
  get best(): Shown {
    return this.#best;
  }

  /** The plan of the best run. */
  get plan(): ScenarioPlan {
    return this.#best.run.plan;
  }

  get eventsLeft(): number {
    return this.#eventsLeft;
  }

  /** Whether a limit has ended the search. */
  get isOver(): boolean {
    return this.#eventsLeft <= 0;
  }

  get result(): Shrunk {
    return { shown: this.#best, isSmallest: this.#limit === null, limit: this.#limit, runs: this.#runs };
  }

  /** Sets the effort of `keeps`, `keepsRun` and `keepsSimpler`, and counts their misses anew. */
  setEffort(effort: Effort): void {
    this.#effort = effort;
    this.#misses = 0;
  }

  /**
   * Keeps a smaller plan if it shows the violation, perhaps with another seed.
   * @param share how much it removes of what is left, from 0 to 1: a larger step is worth more runs
   */
  keeps(plan: ScenarioPlan, share: number): boolean {
    return this.keepsRun({ ...this.#best.run, plan }, share);
  }

  /** As `keeps`, for a plan that is as large, but simpler. A plan that changes nothing counts as kept. */
  keepsSimpler(plan: ScenarioPlan): boolean {
    return JSON.stringify(plan) === JSON.stringify(this.plan) || this.keeps(plan, 0.1);
  }

  /** As `keeps`, for a plan with its own decisions about single messages. */
  keepsRun(run: Pinned, share: number): boolean {
    const { patience, missesMax } = this.#effort;
    if (this.#misses >= missesMax || !this.model.allows(this.plan, run.plan)) return false;
    const until = this.#eventsLeft - patience * (EVENTS_PER_PLAN + share * EVENTS_PER_SHARE);
    for (const seed of seedsFrom(run.plan.world.seed)) {
      // The recorded times and hosts of aimed faults belong to another run, so each aims anew.
      if (this.keepsExactly({ ...run, plan: withWorld(run.plan, { seed }), resolutions: [] })) return true;
      if (this.#eventsLeft <= Math.max(0, until)) break;
    }
    this.#misses += 1;
    return false;
  }

  /** Makes this one run, whatever the effort, and keeps it if it shows the violation. */
  keepsExactly(run: Pinned): boolean {
    if (this.isOver || !this.#markTried(run)) return false;
    const tried = this.run(run, true);
    if (tried === null || !isShown(tried) || this.#hasFaultsAgain(run, tried)) return false;
    this.take(tried);
    return true;
  }

  /**
   * Makes a run and pays for it, without keeping it.
   * @param mayFinish whether a near miss gets second runs. The faults that finished the original fit only it
   * @returns null if a limit has ended the search
   */
  run(run: Pinned, mayFinish = false): Shown | Passed | null {
    if (this.isOver) return null;
    const { isLate, onProgress = () => {} } = this.options;
    if (isLate?.() === true) {
      this.#limit = 'time';
      this.#eventsLeft = 0;
      return null;
    }
    // The second run for `progress` adds a client, so it is never a smaller run.
    const mayShrink = this.sought.property !== 'progress';
    const secondRuns = mayFinish && mayShrink && run.decisions.length + run.resolutions.length === 0;
    const tried = tryRun(this.scenario, this.sought, run, onProgress, secondRuns);
    this.#runs += 1;
    this.#eventsLeft -= workOf(this.scenario, run.plan, isShown(tried) ? tried.result.events : tried.events);
    if (this.isOver) this.#limit = 'work';
    return tried;
  }

  /** Makes this run the best one. */
  take(shown: Shown): void {
    this.#best = shown;
    this.#misses = 0;
    this.options.onSmaller?.(shown);
  }

  /** Drops what was kept since this run was the best one. */
  returnTo(earlier: Shown): void {
    this.#best = earlier;
  }

  /** @returns false if the run was marked before */
  #markTried(run: Pinned): boolean {
    if (this.#tried === null) return true;
    const text = JSON.stringify(run);
    if (this.#tried.has(text)) return false;
    this.#tried.add(text);
    return true;
  }

  /** Whether a second run has added as many faults as the proposed plan had removed, or more. */
  #hasFaultsAgain(proposed: Pinned, shown: Shown): boolean {
    if (this.#refusesMoreFaults && runSize(shown).faults > runSize(this.#best).faults) return true;
    const before = faultsOf(this.plan).length;
    return faultsOf(proposed.plan).length < before && faultsOf(shown.run.plan).length >= before;
  }
}

/** A plan's own seed, and then all others from 1 on. */
function* seedsFrom(own: number): Generator<number> {
  yield own;
  for (let seed = 1; ; seed += 1) if (seed !== own) yield seed;
}

/** If the original run is long, the standard limit of work grows to that of so many such runs. */
const LONG_RUNS = 60;
/** The search for a short way needs about 200 short runs, however short the original run is. */
const WAY_FACTOR = 12;

/** By how much this search may exceed the limit of events that its command has set. */
function budgetFactor(scenario: Scenario, original: Shown): number {
  const ofIdleRun = original.finding.lastsToEnd === true ? IDLE_DISCOUNT : 1;
  const least = hasWay(scenario, original) ? WAY_FACTOR : ofIdleRun;
  if (!isLong(scenario, original)) return least;
  const work = workOf(scenario, original.run.plan, original.result.events);
  return Math.max(least, (LONG_RUNS * work) / standardEventsMax);
}
