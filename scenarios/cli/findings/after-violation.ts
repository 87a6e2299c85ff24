/**
 * What `run` does after a campaign has found violations: it shrinks them, looks for their causes, tries
 * fixes, and makes their pages. One budget of processor time covers all of that, in this order. The findings
 * and their repros exist before, and the pages are written even if the budget is spent.
 */
import type { Repro } from '../../../reports/result/repro.ts';
import type { CampaignTally, ViolationKind } from '../../../reports/result/tally.ts';
import { columns, wrap } from '../../../reports/words/figures.ts';
import { interruptedSearch, shrinkingWords } from '../../../reports/words/shrunk-words.ts';
import type { CampaignOptions } from '../../engine/campaign/campaign-options.ts';
import { cpuBudget, type CpuBudget } from '../../engine/campaign/cpu-budget.ts';
import type * as Shrinking from '../../engine/campaign/shrink-kinds.ts';
import { acquireWorker } from '../../engine/campaign/worker-thread.ts';
import type { ReportPlan } from '../../engine/output/reporters.ts';
import type { RunPages } from '../../engine/page/run-pages.ts';
import { writeShrunkRepro, type FoundIn, type ShrunkRun } from '../../engine/replay/shrunk-repro.ts';
import { withEventLimit } from '../event-limit.ts';
import type { Printer, ShrinkBudget } from './printer.ts';
import { partOf, partIfAny } from '../parts.ts';
import type { ExplainTask } from '../../engine/campaign/shrink-kinds.ts';
import { kindOfDetail } from '../../../reports/layer.ts';
import { newFindingsOf } from '../../../reports/result/findings.ts';

/** What the user has asked for. Undefined: the default. */
export interface Asked {
  readonly shrinkMs: number | undefined;
  readonly experiments: number | undefined;
}

/** The default of `--shrink-time`, unless the traits of a system have one. */
const STANDARD_MS = 20_000;
/** A run of programs takes seconds, and their experiments need more time than the search. */
const TOTAL_PER_SEARCH = 4;
/** The search gets this share of the time for protocols. The rest is for their pages. */
const SEARCH_SHARE = 0.9;

function limitsOf({ scenarios }: CampaignTally, { shrinkMs, experiments }: Asked): ShrinkBudget {
  const failed = scenarios.filter(({ kinds }) => kinds.length > 0).map(({ about }) => about.traits ?? {});
  if (failed.every((traits) => traits.shrinkMs === undefined)) {
    const totalCpuMs = shrinkMs ?? STANDARD_MS;
    return { cpuMs: SEARCH_SHARE * totalCpuMs, totalCpuMs, experiments: 0 };
  }
  const cpuMs = shrinkMs ?? Math.max(...failed.map((traits) => traits.shrinkMs ?? STANDARD_MS));
  return {
    cpuMs,
    totalCpuMs: TOTAL_PER_SEARCH * cpuMs,
    experiments: experiments ?? (failed.some(({ looksForCause }) => looksForCause) ? undefined : 0),
  };
}

interface Campaign {
  readonly tally: CampaignTally;
  readonly options: CampaignOptions;
  readonly plan: ReportPlan;
  readonly printer: Printer;
  /** The user interrupts the command. */
  readonly stop: AbortSignal;
  /** The time limit of the command is over. */
  readonly deadline: AbortSignal | undefined;
}

export class AfterViolation {
  readonly #campaign: Campaign;
  readonly #limits: ShrinkBudget;
  readonly #budget: CpuBudget;

  /** The budget counts from now on. */
  constructor(campaign: Campaign, asked: Asked) {
    this.#campaign = campaign;
    this.#limits = limitsOf(campaign.tally, asked);
    // A time for shrinking that the user has given holds.
    this.#budget = cpuBudget(
      this.#limits.totalCpuMs,
      asked.shrinkMs === undefined ? campaign.deadline : undefined,
    );
  }

  /** Looks for the smallest run of each finding and for its cause, and writes its repro. */
  async shrink({ tasksOf, shrinkKinds }: typeof Shrinking): Promise<void> {
    const { tally, options, plan, printer, stop } = this.#campaign;
    const { workers, watchdogMs } = options;
    const { outlet } = printer;
    const keep = (repro: Repro, found: FoundIn): string =>
      writeShrunkRepro(plan.out, withEventLimit(repro, watchdogMs), found);
    if (tasksOf(tally).length > 0) {
      printer.shrinks(this.#limits);
      const asked: Shrinking.ShrinkKindsOptions = {
        ...this.#limits,
        refs: this.#refs(),
        workers,
        watchdogMs,
        budget: this.#budget,
        onProgress: ({ example }, progress) => this.#show(example, shrinkingWords(progress)),
        explain: (shrunk, of) => this.#explain(shrunk, of),
        keep,
      };
      printer.shrunk(await shrinkKinds(tally, asked, acquireWorker, stop).finally(() => outlet.redraw('')));
    }
    // Only a layer's findings have fixes, so others need not load it.
    const hasAdvice = newFindingsOf(tally).some(({ finding }) => kindOfDetail(finding)?.advice);
    const tryFixes = hasAdvice ? await partIfAny('try fixes') : undefined;
    await tryFixes?.(tally, options, outlet, AbortSignal.any([stop, this.#budget.signal]));
    if (stop.aborted) outlet.say([...wrap(interruptedSearch(String(stop.reason)), columns), '']);
  }

  async #explain(shrunk: ShrunkRun, { kind, ref, end }: Shrinking.Explaining): Promise<ShrunkRun> {
    // Only the timelines of programs know their calls. A run of Raft must not load their layer.
    if (shrunk.result.calls === undefined) return shrunk;
    const task: ExplainTask = {
      ref,
      runsMax: this.#limits.experiments,
      watchdogMs: this.#campaign.options.watchdogMs,
      onKnown: ({ explanation }) => this.#show(kind.example, `experiment ${explanation.runs + 1}`),
    };
    return (await partOf('explain'))(shrunk, task, acquireWorker, end);
  }

  /** Makes the pages of runs; none after an interruption, because the command should end then. */
  async makePages(whatIf: boolean): Promise<RunPages> {
    const { tally, options, plan, printer, stop } = this.#campaign;
    if (tally.interrupted) return { links: [], missing: [], interrupted: false };
    const { writeRunPages } = await import('../../engine/page/run-pages.ts');
    const asked: Parameters<typeof writeRunPages>[1] = {
      refs: this.#refs(),
      out: plan.out,
      workers: options.workers,
      watchdogMs: options.watchdogMs,
      whatIf,
      spent: this.#budget.signal,
      onProgress: (run, doing) => this.#show(run, doing),
    };
    return writeRunPages(tally, asked, acquireWorker, stop).finally(() => printer.outlet.redraw(''));
  }

  #refs(): Shrinking.ShrinkKindsOptions['refs'] {
    return new Map(this.#campaign.options.scenarios.map(({ name, ref }) => [name, ref]));
  }

  #show({ scenario, seed }: Pick<ViolationKind['example'], 'scenario' | 'seed'>, doing: string): void {
    this.#campaign.printer.outlet.redraw(`  ▸ ${scenario}, seed ${seed}: ${doing}`);
  }
}
