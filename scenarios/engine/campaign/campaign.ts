/**
 * A campaign runs every seed of every scenario in long-lived workers. Results are added up in the order of
 * the tasks, not in the order of their arrival, so that the outcome does not depend on the number of workers.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { hasNoWorkingCall } from '../../../reports/result/idle-baseline.ts';
import { skippedSeedsOf } from '../../../reports/result/selection.ts';
import type { CampaignTally } from '../../../reports/result/tally.ts';
import { defined } from '../../../core/assert.ts';
import { statusTo, type CampaignOptions, type CampaignWatch } from './campaign-options.ts';
import { ReportRuns } from './report-runs.ts';
import { failureIn, loadingFactor, orLost, planNeverEnded } from './replies.ts';
import { TaskQueue } from './task-queue.ts';
import { TaskRunner, type Arrival } from './task-runner.ts';
import { Tasks, type Task } from './tasks.ts';
import { Totals } from './totals.ts';
import { WorkerLost, type AcquireWorker, type RunWorker } from './worker-thread.ts';

/** In fewer seeds, a scenario of the catalogue may by chance leave a property with nothing to check. */
const FEW_SEEDS = 5;

/** A campaign that is over by then needs one worker only. */
const helpAfterMs = 300;

/**
 * Runs a campaign to its end, its time limit, its first violation, or the signal.
 * @throws InputError where a worker cannot load a scenario.
 */
export async function runCampaign(
  options: CampaignOptions,
  acquire: AcquireWorker,
  watch: CampaignWatch = {},
  signal?: AbortSignal,
): Promise<CampaignTally> {
  return new Campaign(options, acquire, watch).run(signal);
}

class Campaign {
  readonly #options: CampaignOptions;
  readonly #acquire: AcquireWorker;
  readonly #watch: CampaignWatch;
  readonly #tasks: Tasks;
  readonly #queue: TaskQueue;
  readonly #runner: TaskRunner;
  readonly #totals: Totals;
  readonly #reportRuns: ReportRuns;
  readonly #workers = new Set<RunWorker>();
  /** Results that wait for those of earlier tasks. */
  readonly #arrived = new Map<number, Arrival>();
  /** The first task that was not added up yet. */
  #added = 0;
  /** With `failFast`, the task after the lowest violation. Tasks from there on do not count. */
  #failedBefore = Infinity;
  /** Scenarios in which no call works. Their later seeds do not count, even if they have run. */
  readonly #givenUp = new Set<number>();
  /** With `untilCovered`: one worker finds the number of seeds, when no first seed is left to start. */
  #counting: Promise<void> | null = null;
  /** No further task is started. */
  #stopped = false;
  /** The campaign is stopping its workers: a lost worker says nothing about its seed. */
  #leaving = false;

  constructor(options: CampaignOptions, acquire: AcquireWorker, watch: CampaignWatch) {
    this.#options = options;
    this.#acquire = acquire;
    this.#watch = watch;
    this.#tasks = new Tasks(options);
    // With `failFast` the lowest violation ends the campaign, so all seeds before it must run anyway.
    this.#queue = new TaskQueue(this.#tasks.isOpenEnded && !options.failFast);
    this.#runner = new TaskRunner(options, watch);
    this.#totals = new Totals(options, watch);
    this.#reportRuns = new ReportRuns(options, watch, this.#totals);
  }

  async run(signal: AbortSignal | undefined): Promise<CampaignTally> {
    const began = performance.now();
    const { tally } = this.#totals;
    const { timeLimitMs, graceMs = Infinity } = this.#options;
    const cutOff = (): void => {
      this.#stopped = true;
      this.#leaving = true;
      for (const worker of this.#workers) void worker.stop();
    };
    const interrupt = (): void => {
      tally.interrupted = true;
      cutOff();
    };
    signal?.addEventListener('abort', interrupt, { once: true });
    if (signal?.aborted === true) interrupt();
    const after = (ms: number, work: () => void): NodeJS.Timeout | undefined =>
      Number.isFinite(ms) ? setTimeout(work, ms) : undefined;
    const limits = [after(timeLimitMs, () => (this.#stopped = true)), after(timeLimitMs + graceMs, cutOff)];
    try {
      const workers = Math.max(
        1,
        Math.min(this.#options.workers, this.#tasks.isOpenEnded ? Infinity : this.#tasks.count),
      );
      const first = this.#work();
      await Promise.all([first, this.#help(first, workers - 1)]);
      // The workers have loaded the scenarios, which a search for smaller runs needs, too.
      if (!this.#leaving) for (const worker of this.#workers) worker.release();
      this.#workers.clear();
    } finally {
      limits.forEach(clearTimeout);
      signal?.removeEventListener('abort', interrupt);
      this.#stopped = true;
      this.#leaving = true;
      await Promise.all([...this.#workers].map((worker) => worker.stop()));
    }
    this.#addRest();
    if (this.#options.paces !== undefined && Number.isFinite(timeLimitMs)) this.#markCutShort();
    const lacksSeeds = this.#givenUp.size > 0 || this.#tasks.isOpenEnded;
    tally.complete = this.#added === this.#tasks.count && !lacksSeeds && !tally.interrupted;
    tally.wallMs = performance.now() - began;
    return tally;
  }

  /**
   * Starts the other workers, unless the campaign is over by then: each takes about half a second of a core
   * to load.
   */
  async #help(first: Promise<void>, workers: number): Promise<void> {
    await Promise.race([first, sleep(helpAfterMs, undefined, { ref: false })]);
    if (this.#stopped || (!this.#hasTask && !this.#tasks.isOpenEnded)) return;
    await Promise.all(Array.from({ length: workers }, () => this.#work()));
  }

  /** Gives one worker task after task. A worker that was lost is replaced. */
  async #work(): Promise<void> {
    let worker = this.#newWorker();
    for (;;) {
      let isAlive = true;
      if (!this.#reportRuns.isEmpty && !this.#leaving) isAlive = await this.#reportRuns.makeNext(worker);
      else if (this.#stopped) return;
      else if (this.#hasTask) isAlive = await this.#runNext(worker);
      else if (!this.#tasks.isOpenEnded || this.#failedBefore !== Infinity) return;
      else await (this.#counting ??= this.#countSeeds(worker));
      if (isAlive) continue;
      this.#workers.delete(worker);
      if (this.#leaving) return;
      worker = this.#newWorker();
    }
  }

  /** Returns false if the worker was lost. */
  async #runNext(worker: RunWorker): Promise<boolean> {
    const task = this.#tasks.at(this.#queue.take(this.#end));
    const isSkipped = this.#givenUp.has(task.scenario) || task.ordinal >= this.#tasks.seedsOf(task.scenario);
    const first = isSkipped ? ({ type: 'skipped' } as const) : await orLost(this.#runner.run(worker, task));
    const arrival = first instanceof WorkerLost ? await this.#afterLoss(task, first) : first;
    if (arrival !== null) this.#arrive(task, this.#runner.finish(task, arrival));
    return arrival === first;
  }

  /** Null if the campaign is stopping. */
  async #afterLoss(task: Task, lost: WorkerLost): Promise<Arrival | null> {
    if (this.#leaving) return null;
    const ended = this.#runner.endedRunOf(task);
    if (ended !== undefined) return ended;
    const worker = this.#newWorker();
    try {
      const arrival = await this.#runner.runLostAgain(worker, task, lost);
      return this.#leaving ? null : arrival;
    } finally {
      this.#workers.delete(worker);
      await worker.stop();
    }
  }

  /** Asks how many seeds try all experiments. The first seed does not wait for that. */
  async #countSeeds(worker: RunWorker): Promise<void> {
    const { scenarios, untilCovered, first, seeds, watchdogMs } = this.#options;
    const lastSeeds: number[] = [];
    const trials: number[] = [];
    const usual = untilCovered?.seedsWithoutPairs ?? 0;
    for (const [scenario, { ref, traits }] of scenarios.entries()) {
      if (untilCovered?.onlyOwnCounts === true && !traits.hasOwnSeedCount) {
        lastSeeds.push(usual);
        continue;
      }
      const onPart = statusTo(this.#watch, scenario);
      const reply = await orLost(worker.ask({ type: 'last-seed', ref }, watchdogMs * loadingFactor, onPart));
      if (reply instanceof WorkerLost || reply.type !== 'last-seed') {
        this.#stopped = true;
        if (!this.#leaving)
          this.#totals.fail(
            scenario,
            first,
            reply instanceof WorkerLost ? planNeverEnded(reply) : failureIn(reply),
          );
        return;
      }
      lastSeeds.push(reply.seed);
      trials.push(...this.#tasks.numbersOf(scenario, reply.ofTrials));
    }
    const { tally } = this.#totals;
    tally.seeds = Math.max(seeds, Math.max(...lastSeeds) || usual);
    const own = lastSeeds.map((last) => Math.max(seeds, last));
    this.#tasks.endAt(tally.seeds, untilCovered?.onlyOwnCounts === true ? own : []);
    this.#queue.setTrials(trials);
    for (const [i, one] of tally.scenarios.entries())
      one.planned = this.#tasks.seedsOf(i) - skippedSeedsOf(one);
    this.#watch.onSeedCount?.(this.#tasks.seedsOfShard);
  }

  #arrive(task: Task, arrival: Arrival): void {
    const findings = arrival.type === 'ran' ? this.#totals.findingsOf(task, arrival.reply.result) : [];
    const violated = findings.some(({ id = '' }) => this.#options.known?.has(id) !== true);
    this.#queue.ended(task.number);
    this.#arrived.set(task.number, arrival);
    this.#runner.showFindings(task, findings);
    this.#watch.onSeed?.(task.scenario, violated);
    // Such a seed may not count. Whether it has run at all depends on the number of workers.
    const mayBeDropped =
      task.ordinal > 0 && arrival.type === 'ran' && arrival.reply.result.isBaselineIdle === true;
    if (violated && this.#options.failFast && !mayBeDropped)
      this.#failedBefore = Math.min(this.#failedBefore, task.number + 1);
    for (; this.#added < this.#end && this.#arrived.has(this.#added); this.#added += 1)
      this.#add(this.#added);
  }

  /** After an interruption: adds up the results behind a gap, and the findings of seeds that were cut off. */
  #addRest(): void {
    for (const [number, arrival] of this.#runner.unfinished) this.#arrived.set(number, arrival);
    const rest = [...this.#arrived.keys()].filter((number) => number < this.#end);
    for (const number of rest.sort((a, b) => a - b)) this.#add(number);
  }

  /** A rare scenario may get one seed, in which a property has nothing to check. That is not its failure. */
  #markCutShort(): void {
    for (const one of this.#totals.tally.scenarios)
      if (one.seeds < Math.min(one.planned, FEW_SEEDS)) one.part ??= 'cut-short';
  }

  #add(number: number): void {
    const task = this.#tasks.at(number);
    const arrival = defined(this.#arrived.get(number), 'only a result that has arrived is added');
    this.#arrived.delete(number);
    if (this.#givenUp.has(task.scenario)) return;
    const isSurplus = task.ordinal >= this.#tasks.seedsOf(task.scenario);
    const result = isSurplus ? undefined : this.#totals.add(task, arrival);
    if (result !== undefined) this.#reportRuns.addFor(task, result);
    const tally = this.#totals.of(task.scenario);
    const isLast = !this.#tasks.isOpenEnded && task.ordinal === this.#tasks.seedsOfShard - 1;
    if (!isLast && hasNoWorkingCall(tally)) this.#givenUp.add(task.scenario);
    if (isLast || this.#givenUp.has(task.scenario)) this.#reportRuns.endScenario(tally);
  }

  get #end(): number {
    return Math.min(this.#tasks.count, this.#failedBefore);
  }

  get #hasTask(): boolean {
    return this.#queue.hasTaskBefore(this.#end);
  }

  #newWorker(): RunWorker {
    const worker = this.#acquire();
    this.#workers.add(worker);
    return worker;
  }
}
