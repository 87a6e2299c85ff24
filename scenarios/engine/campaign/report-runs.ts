/**
 * Repeats seeds for the reports: a violation that they show needs its timeline, and a warning its line of
 * code. Workers do that before they take the next task, so that the first violation is shown early.
 */
import { kindOfWarning, requestsIn, type WarningLines } from '../../../properties/finding.ts';
import { placesOf } from '../../../reports/result/places.ts';
import type { WarningKind } from '../../../reports/result/warnings.ts';
import { addLedTo, type ScenarioTally, type ViolationKind } from '../../../reports/result/tally.ts';
import { defined } from '../../../core/assert.ts';
import type { SeedResult } from '../run/run-contract.ts';
import { statusTo, type CampaignOptions, type CampaignWatch } from './campaign-options.ts';
import { failureIn, orLost } from './replies.ts';
import type { Task } from './tasks.ts';
import type { Totals } from './totals.ts';
import type { Reply, Request } from './worker-messages.ts';
import { WorkerLost, type RunWorker } from './worker-thread.ts';

/** A violation without a timeline, or a seed whose warnings have no lines. */
interface Unexplained {
  readonly task: Task;
  readonly kind?: ViolationKind;
}

export class ReportRuns {
  readonly #options: CampaignOptions;
  readonly #watch: CampaignWatch;
  readonly #totals: Totals;
  readonly #timelines: Unexplained[] = [];
  readonly #warnings: Unexplained[] = [];
  /** The first violation, while it waits for its timeline. Undefined: there is none yet. Null: it has one. */
  #first: ViolationKind | null | undefined;
  /** Scenarios that have ended meanwhile. */
  readonly #ended: ScenarioTally[] = [];

  constructor(options: CampaignOptions, watch: CampaignWatch, totals: Totals) {
    this.#options = options;
    this.#watch = watch;
    this.#totals = totals;
  }

  get isEmpty(): boolean {
    return this.#timelines.length + this.#warnings.length === 0;
  }

  /** Call it when a result was added. Seeds are added in order, so no later one takes the place of this. */
  addFor(task: Task, { findings, runs }: SeedResult): void {
    const tally = this.#totals.of(task.scenario);
    for (const kind of tally.kinds.filter(({ example }) => example.seed === task.seed)) {
      const at = findings.indexOf(kind.example.finding);
      const own = runs?.[at];
      // A trial tells all in its details, and a run that has ended tells only its first finding.
      if (own === undefined ? at !== 0 : own.plan.trials !== undefined || own.isEndless === true) continue;
      if (own !== undefined)
        kind.example = { ...kind.example, seeks: own.plan.seeks, inForce: own.result.inForce };
      this.#timelines.push({ task, kind });
      if (this.#first === undefined) this.#first = kind;
    }
    if (unplacedWarnings(tally, task.seed).length > 0) this.#warnings.push({ task });
  }

  /** Announces the end of a scenario, but not before the timeline of an earlier violation. */
  endScenario(tally: ScenarioTally): void {
    if (this.#first == null) this.#watch.onScenario?.(tally);
    else this.#ended.push(tally);
  }

  /** Returns false if the worker was lost. The finding then stays as it is. */
  async makeNext(worker: RunWorker): Promise<boolean> {
    const { task, kind } = defined(this.#timelines.shift() ?? this.#warnings.shift(), 'a run is waiting');
    if (kind === undefined) return this.#placeWarnings(worker, task);
    const hasTimeline = await this.#addTimeline(worker, task, kind);
    if (kind === this.#first) {
      if (hasTimeline) this.#watch.onFirstTimeline?.(kind);
      this.#first = null;
      for (const ended of this.#ended.splice(0)) this.#watch.onScenario?.(ended);
    }
    return hasTimeline;
  }

  async #addTimeline(worker: RunWorker, task: Task, kind: ViolationKind): Promise<boolean> {
    const { seed, finding, seeks, secondWorld } = kind.example;
    // The test of isolation takes less time in the smallest run.
    const findIsolation = this.#options.willShrink !== true;
    const { ref } = task.description;
    const reply = await this.#ask(worker, task, {
      type: 'tell-seed',
      ref,
      seed,
      finding,
      findIsolation,
      seeks,
      secondWorld,
    });
    if (reply instanceof WorkerLost) return false;
    if (reply.type === 'seed-explained') addLedTo(this.#totals.of(task.scenario), kind, reply.ledTo);
    else this.#totals.fail(task.scenario, seed, failureIn(reply));
    this.#watch.onFinding?.(task.scenario, kind.example, true);
    return true;
  }

  async #placeWarnings(worker: RunWorker, task: Task): Promise<boolean> {
    const {
      scenario,
      seed,
      description: { ref },
    } = task;
    const tally = this.#totals.of(scenario);
    const kinds = unplacedWarnings(tally, seed);
    const warnings = kinds.map(({ finding }) => finding);
    const reply = await this.#ask(worker, task, { type: 'place-warnings', ref, seed, warnings });
    if (reply instanceof WorkerLost) return false;
    if (reply.type === 'warnings-placed') addPlaces(tally, kinds, reply.places);
    else this.#totals.fail(scenario, seed, failureIn(reply));
    return true;
  }

  #ask(worker: RunWorker, { scenario }: Task, request: Request): Promise<Reply | WorkerLost> {
    return orLost(worker.ask(request, this.#options.watchdogMs, statusTo(this.#watch, scenario)));
  }
}

/** The warnings of this seed that no lower one has, and whose lines only stack traces can tell. */
function unplacedWarnings(tally: ScenarioTally, seed: number): readonly WarningKind[] {
  const warnings = tally.warnings ?? [];
  return warnings.filter(
    (one) =>
      one.seed === seed &&
      one.finding.subject === undefined &&
      placesOf(one).length === 0 &&
      requestsIn(one.finding).length > 0,
  );
}

/** @param places for each warning */
function addPlaces(
  tally: ScenarioTally,
  warnings: readonly WarningKind[],
  places: readonly WarningLines[],
): void {
  const kinds = warnings.map(kindOfWarning);
  tally.warnings = tally.warnings?.map((warning) => ({
    ...warning,
    finding: { ...warning.finding, ...places[kinds.indexOf(kindOfWarning(warning))] },
  }));
}
