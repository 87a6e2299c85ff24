/**
 * Shrinks a run that violates a property to the few faults, operations and hosts that the violation needs.
 *
 * Each step proposes smaller plans, and keeps those that the scenario allows (`FaultModel`) and that still
 * violate the same property in the same way.
 * Without an operation, later messages have other fates, so a smaller plan is also tried with other random
 * numbers. At first only the original ones are tried, because runs are long then.
 *
 * Work is limited by events, which gives the same result on every machine. A command may also limit the
 * processor time (`--shrink-time`). If that ends the search, the result depends on the machine.
 */
import type { TimelineCalls } from '../../../reports/timeline/step.ts';
import { defined } from '../../../sim/defined.ts';
import { calmerRounds } from '../../../sim/rounds/round.ts';
import { calmNetwork } from '../author/exactly.ts';
import { faultModelOf, type FaultModel } from '../author/fault-model.ts';
import { faultsOf, leastOf, startOf, withWorld } from '../author/plan-parts.ts';
import { traitsOf } from '../author/runtime-of.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { withoutHost, withPhases } from '../replay/reduce.ts';
import type { Pinned } from '../replay/repro-fit.ts';
import type { Sought } from '../run/same-violation.ts';
import { hasSecondRuns, isOfLostEntry } from '../run/second-runs.ts';
import { aimedKills } from './aimed-kill.ts';
import { cutAtViolation, checksLast } from './cut.ts';
import { drawnOptions, withOnlyOptions } from './drawn-options.ts';
import { searchExcerpts } from './excerpt-search.ts';
import { isLong, needsTimeline } from './excerpts.ts';
import { fewest } from './fewest.ts';
import { frozen } from './frozen-messages.ts';
import * as later from './later-calls.ts';
import { IDLE_DISCOUNT, standardEventsMax } from './limits.ts';
import { oneName, plainerNames } from './plainer-names.ts';
import { runSize } from './run-size.ts';
import * as smaller from './smaller-plans.ts';
import * as staged from './stages.ts';
import { isShown, tryRun, type Passed, type Shown } from './try-run.ts';
import { hasWay, searchWays } from './way-search.ts';
import { withoutPauses } from './without-pauses.ts';
import { workOf } from './work.ts';

/**
 * Events of the runs with other random numbers, for a step that removes a small part, and for one that
 * removes everything.
 */
const patienceLeast = 10_000;
const patienceMost = 300_000;
/** With little patience, a step ends after this many plans in a row that pass. */
const failuresMax = 24;
/** From this many operations on, a few of the last ones are tried before each is checked. */
const manyOperations = 32;
/** Single messages are looked at in runs with at most so many. */
const messagesMax = 4_000;
const messagesKept = 12;
/** So many operations are tried alone before others are removed one by one. */
const fewOperations = [1, 2, 4, 8, 16, 32];
/** The same for the operations of each client that have the largest numbers. */
const largeOperations = [1, 2];
/** Runs with few operations are short, so many random numbers can be tried. */
const patienceWithFew = 3;
/** Most violations of a sync engine do need a fault, so few other random numbers are tried without any. */
const patienceWithoutFaults = 0.03;
/** So many crashes of the timeline are tried alone. */
const killsMax = 2;
/** Idle times are cut down to one of these, in microseconds. */
const pausesUs = [10_000, 300_000, 1_500_000];

/** The standard limit of work grows to that of so many long runs. */
const longRuns = 60;
/** The search for a short way needs about 200 short runs, however short the first run is. */
const wayFactor = 12;
/** As `failuresMax`, between two excerpts. */
const trimFailuresMax = 8;
const otherSeedsMax = 12;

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

/** @param shown the run as it was found, from `tryRun` */
export function shrinkRun(
  scenario: Scenario,
  sought: Sought,
  shown: Shown,
  options: ShrinkOptions = {},
): Shrunk {
  return new Shrinking(scenario, sought, shown, options).run();
}

class Shrinking {
  readonly #scenario: Scenario;
  readonly #model: FaultModel;
  readonly #sought: Sought;
  readonly #options: ShrinkOptions;
  readonly #tried = new Set<string>();
  readonly #isLong: boolean;
  readonly #hasWay: boolean;
  readonly #needsTimeline: boolean;
  #best: Shown;
  #eventsLeft: number;
  #runs = 0;
  #limit: ShrinkLimit | null;
  #patience = 0;
  /** Plans in a row that passed, and how many end a step. */
  #failures = 0;
  #failuresMax = 0;

  constructor(scenario: Scenario, sought: Sought, shown: Shown, options: ShrinkOptions) {
    this.#scenario = scenario;
    this.#model = faultModelOf(scenario);
    this.#sought = sought;
    this.#options = options;
    this.#best = shown;
    this.#isLong = isLong(scenario, shown);
    this.#hasWay = hasWay(scenario, shown);
    this.#needsTimeline = needsTimeline(scenario, shown);
    const work = workOf(scenario, shown.run.plan, shown.result.events);
    const least = this.#hasWay ? wayFactor : shown.finding.lastsToEnd === true ? IDLE_DISCOUNT : 1;
    const factor = Math.max(least, this.#isLong ? (longRuns * work) / standardEventsMax : 1);
    this.#eventsLeft = factor * (options.eventsMax ?? standardEventsMax);
    this.#limit = this.#eventsLeft > 0 ? null : 'work';
  }

  run(): Shrunk {
    if (this.#hasWay) return this.#shrinkWay();
    this.#simplifySync();
    const hasStages = this.#plan.stages !== undefined;
    // A run of programs is slow, so it gets large cuts first. A run of Raft skips those steps.
    const { isSlow } = traitsOf(this.#scenario.system);
    if (hasStages) this.#fewerStages();
    else if (isSlow) this.#cut();
    if (!isSlow) this.#shrinkWhileAimed();
    this.#pinFaults(isSlow);
    this.#step(0, failuresMax, () => this.#fewerLaterCalls());
    // Without their stages, the calls have other ids than in the timeline.
    const triesFew = isSlow && (hasStages || !this.#needsTimeline || !this.#keepCallsOfTimeline());
    if (this.#isLong) this.#keepExcerpt();
    if (triesFew) this.#keepFewOperations();

    this.#repeat(0, failuresMax);
    if (triesFew) this.#keepFewOperations();
    if (isSlow) this.#fewerServices();
    if (smaller.operationsOf(this.#best).length > manyOperations) {
      this.#step(1, Infinity, () => this.#keepLastOperations());
      this.#repeat(0, failuresMax);
    }

    // The run is short by now, so each smaller plan can be tried with more and more other seeds.
    this.#repeat(0.1, failuresMax);
    this.#repeat(1, Infinity);
    this.#step(0, Infinity, () => this.#calmMessages());
    return this.#shrunk;
  }

  get #shrunk(): Shrunk {
    return { shown: this.#best, isSmallest: this.#limit === null, limit: this.#limit, runs: this.#runs };
  }

  /** The search tries many seeds, so the later steps keep the random numbers that it has found. */
  #shrinkWay(): Shrunk {
    const forTrimming = this.#eventsLeft / 5;
    searchWays({
      model: this.#model,
      best: () => this.#best,
      run: (plan, withSecondRuns) =>
        this.#eventsLeft > forTrimming
          ? this.#run({ plan, decisions: [], resolutions: [] }, withSecondRuns)
          : null,
      take: (shown) => this.#take(shown),
      otherPlans: (this.#options.otherSeeds ?? [])
        .slice(0, otherSeedsMax)
        .map((seed) => () => this.#scenario.plan(seed)),
    });
    this.#cut();
    // Most faults that wait for an election never strike, and removing them one by one would take long.
    const struck = new Set(this.#best.course.strikes.map(({ episode }) => episode));
    const plan = smaller.withFaults(
      this.#plan,
      faultsOf(this.#plan).filter(({ id }) => struck.has(id)),
    );
    this.#step(0, trimFailuresMax, () => this.#changes(plan));
    this.#pinFaults(true);
    this.#repeat(0, trimFailuresMax);
    return this.#shrunk;
  }

  /** Two replicas may merge concurrent edits differently without any fault, so that is tried first. */
  #simplifySync(): void {
    const { run, course, finding } = this.#best;
    if (course.pauses.length > 0) this.#try({ ...run, plan: withoutPauses(this.#best), resolutions: [] });
    if (finding.stuck === undefined || faultsOf(this.#plan).length === 0) return;
    this.#step(patienceWithoutFaults, failuresMax, () => {
      this.#keeps(smaller.withFaults(this.#plan, []), 1);
    });
  }

  /**
   * Losing a committed entry takes a chain of certain leaders, which almost any change breaks. Faults that
   * still aim at leaders may find such a chain with other random numbers, and a second run finishes it.
   */
  #shrinkWhileAimed(): void {
    const { run, result } = this.#best;
    const isAimed = result.resolutions.length > 0 && run.decisions.length === 0;
    if (!isAimed || !isOfLostEntry(this.#sought.property) || !hasSecondRuns(this.#scenario)) return;
    const keeps = (plan: ScenarioPlan, share: number): boolean => this.#keepsRun({ ...run, plan }, share);
    const keepsFirst = (client: number, count: number): boolean =>
      keeps(smaller.withFirstOperations(this.#plan, client, count), 0.1);
    // Without its last operations, a client leaves all that came before them as it was.
    const fewerLastOperations = (): void => {
      for (const client of run.plan.clients.keys()) {
        const begun = (): number => defined(this.#best.taken[client], 'each client has a record').size;
        keepsFirst(client, begun());
        for (let less = begun(); less >= 1; less >>>= 1)
          if (less <= begun()) keepsFirst(client, begun() - less);
      }
    };
    this.#step(0, Infinity, fewerLastOperations);
    this.#step(1, failuresMax, () => {
      fewest(faultsOf(this.#plan), (rest, share) => keeps(smaller.withFaults(this.#plan, rest), share));
    });
    this.#step(0, Infinity, fewerLastOperations);
  }

  /**
   * Replaces a triggered fault, such as "crash the leader after its election", by the host and the time that
   * it hit. Otherwise it would hit something else in each smaller run.
   */
  #pinFaults(isSlow: boolean): void {
    const { run, result } = this.#best;
    if (isSlow && result.resolutions.length === 0) return;
    const pin = (laterUs: number): boolean => {
      const resolutions = result.resolutions.map((one) => ({ ...one, atUs: one.atUs + laterUs }));
      return this.#try({
        ...run,
        plan: smaller.plainFaults(run.plan, resolutions, this.#model),
        resolutions: [],
      });
    };
    // A planned fault comes before the other events of its instant, a triggered one after its trigger.
    if (!pin(0)) pin(1);
  }

  /** Repeats all steps until none of them removes anything. */
  #repeat(patience: number, most: number): void {
    for (let before: Shown | null = null; before !== this.#best && this.#eventsLeft > 0;) {
      before = this.#best;
      this.#step(patience, most, () => this.#endSooner());
      this.#step(patience, most, () => this.#calm());
      this.#step(patience, most, () => this.#fewerOperations());
      this.#step(patience, most, () => this.#fewerFaults());
      this.#step(0, Infinity, () => this.#calmerRounds());
      // Only now, because with the defaults the violation may need far more operations.
      this.#step(patience, most, () => this.#fewerOptions());
      this.#step(patience, most, () => this.#fewerHosts());
      this.#step(patience, most, () => this.#shorterPauses());
      this.#step(patience, most, () => this.#plainerNames());
    }
  }

  /**
   * @param patience from 0, which tries a smaller plan only with its own seed, to 1
   * @param most the step gives up after so many plans in a row without the violation
   */
  #step(patience: number, most: number, work: () => void): void {
    this.#patience = patience;
    this.#failuresMax = most;
    this.#failures = 0;
    work();
  }

  get #plan(): ScenarioPlan {
    return this.#best.run.plan;
  }

  /**
   * Keeps a smaller plan if it shows the violation, perhaps with other random numbers.
   * @param share how much it removes of what is left: a larger step is worth more runs
   */
  #keeps(plan: ScenarioPlan, share: number): boolean {
    return this.#keepsRun({ ...this.#best.run, plan }, share);
  }

  #keepsRun(run: Pinned, share: number): boolean {
    if (this.#failures >= this.#failuresMax || !this.#model.allows(this.#plan, run.plan)) return false;
    const until = this.#eventsLeft - this.#patience * (patienceLeast + share * patienceMost);
    const own = run.plan.world.seed;
    let seed = own;
    let next = 1;
    do {
      // The recorded times and hosts of aimed faults belong to another run, so each aims anew.
      if (this.#try({ ...run, plan: withWorld(run.plan, { seed }), resolutions: [] })) return true;
      if (next === own) next += 1;
      seed = next;
      next += 1;
    } while (this.#eventsLeft > Math.max(0, until));
    this.#failures += 1;
    return false;
  }

  #try(run: Pinned): boolean {
    if (this.#eventsLeft <= 0 || this.#wasTried(run)) return false;
    const tried = this.#run(run, true);
    if (tried === null || !isShown(tried) || this.#undoesStep(run, tried)) return false;
    this.#take(tried);
    return true;
  }

  /** Whether a second run has added as many faults as the step had removed, or more. */
  #undoesStep(proposed: Pinned, shown: Shown): boolean {
    const { run } = shown;
    if (this.#hasWay && runSize(shown).faults > runSize(this.#best).faults) return true;
    const before = faultsOf(this.#plan).length;
    return faultsOf(proposed.plan).length < before && faultsOf(run.plan).length >= before;
  }

  #take(shown: Shown): void {
    this.#best = shown;
    this.#failures = 0;
    this.#options.onSmaller?.(shown);
  }

  /**
   * Null: a limit has ended the search.
   * @param mayFinish the faults that finish a near miss fit only one run, so a smaller run may get its own
   */
  #run(run: Pinned, mayFinish = false): Shown | Passed | null {
    if (this.#eventsLeft <= 0) return null;
    if (this.#options.isLate?.() === true) {
      this.#limit = 'time';
      this.#eventsLeft = 0;
      return null;
    }
    // The second run for `progress` adds a client, so it is never a smaller run.
    const mayShrink = this.#sought.property !== 'progress';
    const secondRuns = mayFinish && mayShrink && run.decisions.length + run.resolutions.length === 0;
    const tried = tryRun(
      this.#scenario,
      this.#sought,
      run,
      this.#options.onProgress ?? (() => {}),
      secondRuns,
    );
    this.#runs += 1;
    this.#eventsLeft -= workOf(this.#scenario, run.plan, isShown(tried) ? tried.result.events : tried.events);
    if (this.#eventsLeft <= 0) this.#limit = 'work';
    return tried;
  }

  /** Steps that are repeated propose the same runs again, and those of ordinary programs take long. */
  #wasTried(run: Pinned): boolean {
    if (!traitsOf(this.#scenario.system).isSlow) return false;
    const text = JSON.stringify(run);
    if (this.#tried.has(text)) return true;
    this.#tried.add(text);
    return false;
  }

  #cut(): void {
    const { run } = this.#best;
    const plan = cutAtViolation(this.#best, this.#model);
    const resolutions = run.resolutions.filter((one) =>
      plan.world.episodes.some(({ id }) => id === one.episode),
    );
    if (plan !== run.plan) this.#try({ ...run, plan, resolutions });
  }

  #keepExcerpt(): void {
    searchExcerpts({
      model: this.#model,
      best: () => this.#best,
      run: (plan) => this.#run({ ...this.#best.run, plan, resolutions: [] }, true),
      take: (shown) => this.#take(shown),
      trim: () => {
        this.#cut();
        this.#step(0, trimFailuresMax, () => this.#fewerFaults());
        this.#step(0, trimFailuresMax, () => this.#fewerOperations());
      },
      isOver: () => this.#eventsLeft <= 0,
    });
  }

  #endSooner(): void {
    const { finding, result } = this.#best;
    const { phases } = this.#plan.world;
    if (checksLast(this.#plan) && finding.at > phases.weatherUs) return this.#healSooner();
    const endUs = phases.weatherUs + phases.quorumUs + phases.allUs;
    // A finding made after the run is about its evidence.
    const happenedUs = finding.seq < result.events ? finding.at : (finding.evidence.at(-1)?.at ?? finding.at);
    for (const untilUs of [happenedUs + 1_000, happenedUs + 500_000]) {
      if (untilUs < endUs && this.#keeps(smaller.endingAt(this.#plan, untilUs), 0)) return;
    }
  }

  /** A check at the end of a run needs the time in which all is healed. */
  #healSooner(): void {
    const last = smaller.lastOperationUs(this.#best);
    const leastUs = this.#model.leastFaultPhaseUs(this.#plan);
    for (const faultPhaseUs of new Set([100_000, 2_000_000].map((us) => Math.max(leastUs, last + us)))) {
      const isSooner = faultPhaseUs < this.#plan.world.phases.weatherUs - 500_000;
      if (isSooner && this.#keeps(withPhases(this.#plan, { weatherUs: faultPhaseUs }), 0)) return;
    }
  }

  /** Keeps the few stages that the violation needs. Later steps need ordinary plans, so it takes no other. */
  #fewerStages(): void {
    const from = this.#best;
    const takes = (shown: Shown): boolean =>
      this.#try({ ...shown.run, plan: staged.withoutStages(shown), resolutions: shown.result.resolutions });
    const keeps = (parts: readonly staged.Part[]): boolean => {
      const tried = this.#run({ ...from.run, plan: staged.withParts(from.run.plan, parts), resolutions: [] });
      return tried !== null && isShown(tried) && takes(tried);
    };
    const all = staged.partsOf(from);
    const likely = staged.likelyParts(all, this.#options.calls?.ids ?? []).find(keeps);
    if (likely === undefined) takes(from);
    fewest(likely ?? all, keeps);
  }

  /** Runs that pass are much shorter without rounds. */
  #fewerLaterCalls(): void {
    const names = later.laterFunctions(this.#plan);
    if (names.length === 0) return;
    if (!this.#changes(later.withoutRounds(this.#plan))) this.#keeps(later.onlyLaterCalls(this.#plan), 1);
    fewest(names, (rest, share) => this.#keeps(later.withLaterFunctions(this.#plan, rest), share));
  }

  #calm(): void {
    const { world } = this.#plan;
    if (this.#changes(withWorld(this.#plan, smaller.calm(world)))) return;
    for (const change of smaller.calmer) this.#changes(withWorld(this.#plan, change(this.#plan.world)));
  }

  /** A round that must stay, because the later ones count their steps from it, may still do less. */
  #calmerRounds(): void {
    if (!this.#scenario.faults.some(({ beginsAtSteps }) => beginsAtSteps)) return;
    for (const { id } of faultsOf(this.#plan))
      for (const args of calmerRounds) this.#changes(smaller.withArgs(this.#plan, id, args));
  }

  /** Keeps a plan that is as large, but simpler. */
  #changes(plan: ScenarioPlan): boolean {
    return JSON.stringify(plan) === JSON.stringify(this.#plan) || this.#keeps(plan, 0.1);
  }

  #keepLastOperations(): void {
    const from = this.#best;
    const all = smaller.operationsOf(from);
    for (let count = 4; count < all.length; count *= 4) {
      const few = smaller.withOperations(from.run.plan, from, all.slice(-count));
      if (this.#keeps(withWorld(few, smaller.calm(few.world)), 0.5) || this.#keeps(few, 0.5)) return;
    }
  }

  /**
   * The calls that the timeline is about are often all that the violation needs. Otherwise it may have taken
   * many to come that far: then a few with large numbers may do.
   */
  #keepCallsOfTimeline(): boolean {
    const from = this.#best;
    const { ids = [], beside = [], fromUs = 0 } = this.#options.calls ?? {};
    const reported = smaller.operationsNamed(from, ids);
    this.#keepOneKill(from);
    this.#keepTogether(from, reported, 0, fromUs);
    if (beside.length > 0)
      this.#keepTogether(from, smaller.operationsNamed(from, [...ids, ...beside]), 0, fromUs);
    this.#keepTogether(from, reported, patienceWithFew, fromUs);
    for (const count of largeOperations) {
      if (this.#best !== from || count * from.taken.length > smaller.operationsOf(from).length / 2) break;
      this.#keepTogether(from, smaller.largestOperations(from, count), 0, 0);
    }
    return this.#best !== from;
  }

  /**
   * Keeps a crash and the call that it hit; if need be, with an earlier call that leaves something to lose.
   */
  #keepOneKill(from: Shown): void {
    for (const kill of this.#options.calls?.kills.slice(0, killsMax) ?? []) {
      const fault = faultsOf(from.run.plan).find(({ id }) => id === kill.episode);
      const [hit] = smaller.operationsNamed(from, [kill.call]);
      if (fault === undefined || hit === undefined) continue;
      const before = smaller.lastAlikeBefore(from, hit);
      for (const kept of before === null ? [[hit]] : [[hit], [before, hit]]) {
        if (this.#best !== from || this.#eventsLeft <= 0) return;
        const few = smaller.withOperations(from.run.plan, from, kept);
        const calm = withWorld(few, smaller.calm(few.world));
        const plans = aimedKills(this.#scenario, calm, fault, kill, hit.fromUs);
        const keepsOne = (some: readonly ScenarioPlan[]) => () =>
          void some.some((plan) => this.#keeps(plan, 1));
        this.#step(0, failuresMax, keepsOne(plans));
        // Chance decides what a power cut leaves of a file.
        if (this.#best === from && fault.fault.startsWith('power-cut'))
          this.#step(1, failuresMax, keepsOne(plans.slice(0, 4)));
      }
    }
  }

  /**
   * Keeps only these operations. Without the others, two of them may no longer meet, and a queue is empty. So
   * they are also tried at once, no sooner than `earliestUs`.
   */
  #keepTogether(
    from: Shown,
    operations: readonly smaller.BegunOperation[],
    patience: number,
    earliestUs: number,
  ): void {
    if (operations.length === 0) return;
    const lastUs = Math.max(earliestUs, ...operations.map(({ fromUs }) => fromUs));
    const plans = [undefined, () => lastUs].map((atUs) =>
      smaller.withOperations(from.run.plan, from, operations, atUs),
    );
    for (const most of [0, patience]) {
      if (this.#best !== from) return;
      this.#step(most, failuresMax, () => void plans.some((plan) => this.#keeps(plan, 1)));
    }
  }

  /**
   * Leaves a few of hundreds of operations at once, because a run of ordinary programs takes long. With few
   * operations the programs may be in another state when a fault comes, so some are tried with other random
   * numbers.
   */
  #keepFewOperations(): void {
    const from = this.#best;
    const all = smaller.operationsOf(from).length;
    for (const count of fewOperations) {
      if (count > all / 2) return;
      const few = smaller.withOperations(from.run.plan, from, smaller.operationsNear(from, count));
      this.#step(patienceWithFew, failuresMax, () => void this.#keeps(few, 1));
      if (this.#best !== from) return;
    }
  }

  #fewerOperations(): void {
    const from = this.#best;
    fewest(smaller.operationsOf(from), (rest, share) =>
      this.#keeps(smaller.withOperations(this.#plan, from, rest), share),
    );
  }

  #fewerFaults(): void {
    fewest(faultsOf(this.#plan), (rest, share) => this.#keeps(smaller.withFaults(this.#plan, rest), share));
  }

  #fewerOptions(): void {
    fewest(drawnOptions(this.#scenario, this.#plan), (rest) => {
      const plan = withOnlyOptions(this.#scenario, this.#plan, rest);
      return plan !== null && this.#keeps(plan, 0.1);
    });
  }

  #fewerHosts(): void {
    const { nodes, clients } = this.#scenario;
    const { world } = this.#plan;
    for (let host = world.servers + world.clients - 1; host >= 0; host -= 1) {
      const now = this.#plan.world;
      const isClient = host >= now.servers;
      if (isClient ? now.clients <= Math.min(1, leastOf(clients)) : now.servers <= leastOf(nodes)) continue;
      const fewer = withoutHost(this.#plan, host);
      if (fewer !== null) this.#keeps(fewer, 0.2);
    }
  }

  /**
   * Leaves out whole services and replicas. The programs know a fixed set of hosts, so the others keep their
   * numbers.
   */
  #fewerServices(): void {
    // The members of a Raft keep calling one that is left out, which would look like one more fault.
    if (this.#scenario.properties.some(({ hearsMessages }) => hearsMessages === true)) return;
    if (this.#scenario.system.keepsAllHosts === true) return;
    const { servers, absent = [] } = this.#plan.world;
    const all = Array.from({ length: servers }, (_, host) => host);
    // If replicas are equal, the first one is kept.
    const present = all.filter((host) => !absent.includes(host)).reverse();
    fewest(present, (rest) => {
      if (rest.length === 0) return false;
      const missing = all.filter((host) => !rest.includes(host));
      const { run } = this.#best;
      const plan = smaller.withoutServers(run.plan, missing);
      const tried = this.#model.allows(run.plan, plan) ? this.#run({ ...run, plan }) : null;
      if (tried === null || !isShown(tried) || !this.#hasSameReason(tried)) return false;
      this.#take(tried);
      return true;
    });
  }

  /**
   * Without a service, a check may fail only because nobody did the work. Then it also fails where the
   * violation cannot occur: without one of the faults or operations that it needs, or with random numbers
   * with which all goes well.
   */
  #hasSameReason(fewer: Shown): boolean {
    const { run } = this.#best;
    for (const lacking of smaller.lackingOne(run.plan, this.#best)) {
      const whole = this.#run({ ...run, plan: lacking(run.plan) });
      if (whole === null) return false;
      if (isShown(whole) || whole.hasOther) continue;
      const same = this.#run({ ...fewer.run, plan: lacking(fewer.run.plan) });
      return same !== null && !isShown(same) && !same.hasOther;
    }
    return false;
  }

  #shorterPauses(): void {
    const instants = (): readonly number[] =>
      [...smaller.operationsOf(this.#best).map(({ fromUs }) => fromUs), ...faultsOf(this.#plan).map(startOf)]
        .filter((instant) => instant < this.#plan.world.phases.weatherUs)
        .sort((a, b) => b - a);
    // From the last one on, because what is earlier then stays where it is.
    for (let i = 0; i < instants().length; i += 1) {
      const [at = 0, before = 0] = instants().slice(i, i + 2);
      const idleUs = at - Math.max(before, smaller.freeSince(this.#best, at));
      const pausesThatFit = pausesUs.filter((pauseUs) => idleUs > 1.5 * pauseUs);
      const roomUs = pausesThatFit.length === 0 ? 0 : this.#model.roomUs(this.#plan, at);
      for (const lessUs of new Set(pausesThatFit.map((pauseUs) => Math.min(roomUs, idleUs - pauseUs))))
        if (lessUs > 0 && this.#keeps(smaller.sooner(this.#best, at, lessUs), 0.1)) break;
    }
  }

  /** Once little is left: finds the messages whose loss, copy or delay the violation needs. */
  #calmMessages(): void {
    const { run, result } = this.#best;
    if (result.counts.messagesSent > messagesMax) return;
    const { network } = run.plan.world;
    if (JSON.stringify(network) === JSON.stringify(calmNetwork(network))) return;
    const noisy = this.#best;
    if (!this.#try(frozen(this.#scenario, run))) return;
    fewest(this.#best.run.decisions, (decisions, share) =>
      this.#keepsRun({ ...this.#best.run, decisions }, share),
    );
    // A long list of messages explains less than the rates of a noisy network.
    if (this.#best.run.decisions.length > messagesKept) this.#best = noisy;
  }

  #plainerNames(): void {
    this.#changes(plainerNames(this.#plan));
    this.#changes(oneName(this.#plan));
  }
}
