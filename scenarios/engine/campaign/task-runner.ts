/** Runs the tasks of a campaign in workers. A task whose worker is lost is run again, to find out why. */
import type { Finding } from '../../../properties/finding.ts';
import { hadAddons } from '../../../reports/result/counts/counters.ts';
import type { ScenarioPlan } from '../author/scenario.ts';
import { inputError } from '../input/input-error.ts';
import type { CampaignOptions, CampaignWatch } from './campaign-options.ts';
import { lifelessResult, withEndless } from './lost-run.ts';
import { failureIn, loadingFactor, orLost, planNeverEnded, type Failure } from './replies.ts';
import type { Task } from './tasks.ts';
import type { Part, Reply } from './worker-messages.ts';
import { WorkerLost, type RunWorker } from './worker-thread.ts';

/** The outcome of a task that is still to be added up. */
export type Arrival =
  /** The scenario had ended before this seed, or the seed has no selected experiment. */
  | { readonly type: 'skipped' }
  | {
      readonly type: 'ran';
      readonly reply: Reply & { type: 'ran' };
      readonly ended: boolean;
      readonly verified: boolean;
      readonly laterFailure?: Failure;
    }
  | (Failure & { readonly type: 'failed' });

export class TaskRunner {
  /** The results so far of the tasks that are still running, by their numbers. */
  readonly unfinished = new Map<number, Arrival>();
  /** By the number of a task that is run again: the plan of the second run that it has last begun. */
  readonly #secondPlans = new Map<number, ScenarioPlan>();
  readonly #options: CampaignOptions;
  readonly #watch: CampaignWatch;
  /** A run that ended at a known finding would hide a new one behind it. */
  readonly #mayGoOn: boolean;

  constructor(options: CampaignOptions, watch: CampaignWatch) {
    this.#options = options;
    this.#watch = watch;
    this.#mayGoOn = !options.failFast || (options.known?.size ?? 0) > 0;
  }

  /**
   * @param locate report each event, to find the one that does not end; the run is otherwise the same
   * @throws WorkerLost
   */
  async run(worker: RunWorker, task: Task, locate = false, mayGoOn = this.#mayGoOn): Promise<Arrival> {
    const { watchdogMs, verifyEvery } = this.#options;
    const { seed, ordinal, description } = task;
    const verify = verifyEvery > 0 && ordinal % verifyEvery === 0;
    const request = {
      type: 'run',
      ref: description.ref,
      seed,
      verify,
      mayGoOn,
      ...(locate && { locate }),
    } as const;
    const reply = await worker.ask(request, watchdogMs, (part) => this.#hear(task, part));
    if (reply.type === 'skipped') return reply;
    if (reply.type !== 'ran') return { type: 'failed', ...failureIn(reply) };
    return { type: 'ran', reply, ended: true, verified: verify && !hadAddons(reply.result.counters) };
  }

  /** A seed without trials sends its findings when its run has ended. Only smaller runs follow. */
  endedRunOf(task: Task): Arrival | undefined {
    const soFar = this.unfinished.get(task.number);
    return soFar?.type === 'ran' && soFar.reply.plan?.trials === undefined ? soFar : undefined;
  }

  /**
   * Runs the seed of a lost worker again in a new one. If the run ends this time, the machine was only slow.
   * Else `process-alive` is violated, at the last event that the second run reported.
   */
  async runLostAgain(worker: RunWorker, task: Task, lost: WorkerLost): Promise<Arrival> {
    const {
      seed,
      description: { ref },
    } = task;
    const { watchdogMs } = this.#options;
    // A new worker loads the scenario first.
    const planned = await orLost(worker.ask({ type: 'plan', ref, seed }, watchdogMs * loadingFactor));
    if (planned instanceof WorkerLost) return { type: 'failed', ...planNeverEnded(planned) };
    if (planned.type === 'refused') throw inputError(planned.problem);
    if (planned.type !== 'planned')
      return { type: 'failed', message: 'its plan cannot be generated', trace: null };
    // The worker takes all that it has found with it, so the first finding gets a run of its own.
    const first = await orLost(this.run(worker, task, true, false));
    const early = first instanceof WorkerLost || first.type !== 'ran' ? null : first;
    const goesFurther = this.#mayGoOn && early !== null && early.reply.result.findings.length > 0;
    const again = goesFurther ? await orLost(this.run(worker, task, true)) : first;
    if (!(again instanceof WorkerLost)) return again;
    const { seedEpoch } = planned;
    const plan = this.#secondPlans.get(task.number) ?? planned.plan;
    const result = lifelessResult(ref, seed, again.event === null ? lost : again, watchdogMs, plan.world);
    if (early !== null)
      return { ...early, reply: { ...early.reply, result: withEndless(early.reply.result, result, plan) } };
    const reply = { type: 'ran', result, plan, seedEpoch, difference: null } as const;
    return { type: 'ran', reply, ended: false, verified: false };
  }

  /** Ends a task. One that hung or failed keeps the findings that it had sent. */
  finish(task: Task, arrival: Arrival): Arrival {
    const soFar = this.unfinished.get(task.number);
    this.unfinished.delete(task.number);
    this.#secondPlans.delete(task.number);
    if (soFar?.type !== 'ran' || arrival.type === 'skipped') return arrival;
    if (arrival.type === 'failed') return { ...soFar, laterFailure: arrival };
    const { plan, result: endless } = arrival.reply;
    if (arrival.ended || plan === null) return arrival;
    const { findings, runs = [], ...rest } = soFar.reply.result;
    const result = {
      ...rest,
      findings: [...findings, ...endless.findings],
      runs: [...runs, { plan, result: endless, isEndless: true } as const],
    };
    return { ...soFar, reply: { ...soFar.reply, result } };
  }

  showFindings({ scenario, description }: Task, findings: readonly Finding[]): void {
    for (const finding of findings) {
      // A trial, which has a subject, names its lines without a timeline.
      const hasLines = finding.subject !== undefined;
      this.#watch.onFinding?.(scenario, { scenario: description.name, finding, servers: 0 }, hasLines);
    }
  }

  #hear(task: Task, part: Part): void {
    if (part.type === 'status') this.#watch.onStatus?.(task.scenario, part.status);
    if (part.type === 'second-run-begins') this.#secondPlans.set(task.number, part.plan);
    if (part.type !== 'found') return;
    const { soFar: result, seedEpoch } = part;
    const plan = result.runs?.[0]?.plan ?? null;
    const reply = { type: 'ran', result, plan, seedEpoch, difference: null } as const;
    this.unfinished.set(task.number, { type: 'ran', reply, ended: true, verified: false });
    this.showFindings(task, result.findings);
  }
}
