/**
 * Shrinks the findings of a campaign, the worst first, each in the run of its lowest seed. They share a limit
 * of processor time. A violation for which no smaller run is found in its share is reported as it was found.
 * Experiments on runs of programs follow when all are shrunk, with the time that is left.
 */
import type { Repro } from '../../../reports/result/repro.ts';
import type { CampaignTally, ScenarioTally, ViolationKind } from '../../../reports/result/tally.ts';
import { endOf, type Search } from '../../../reports/terminal/smaller-run.ts';
import { isWhole, type ShrinkProgress } from '../../../reports/words/shrunk-words.ts';
import { defined } from '../../../core/assert.ts';
import { InputError } from '../input/input-error.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';
import { shrunkRepro, shrunkViolation, type FoundIn, type ShrunkRun } from '../replay/shrunk-repro.ts';
import { processMs } from '../run/thread-time.ts';
import { standardEventsMax } from '../shrink/limits.ts';
import type { CpuBudget } from './cpu-budget.ts';
import { loadingFactor, orLost, unexpected } from './replies.ts';
import { shrinkViolation } from './shrink-violation.ts';
import { WorkerLost, type AcquireWorker } from './worker-thread.ts';
import { newFindingsOf } from '../../../reports/result/findings.ts';
import { treatmentOf } from '../../../reports/layer.ts';
import type { Explained } from '../../../reports/timeline/explanation.ts';

export interface ShrinkKindsOptions {
  /** The scenarios of the campaign by name. */
  readonly refs: ReadonlyMap<string, ScenarioRef>;
  readonly workers: number;
  readonly watchdogMs: number;
  /**
   * Processor time for the searches of all violations together. On a busy machine, little can be done in a
   * given wall time.
   */
  readonly cpuMs: number;
  /** When it is spent, all ends, also in the middle of a run. Unlike the signal, that is no interruption. */
  readonly budget: CpuBudget;
  readonly onProgress: (kind: ViolationKind, progress: ShrinkProgress) => void;
  /** The most runs of the experiments on each. Undefined: a number that suits the size of its run. */
  readonly experiments?: number | undefined;
  /** Makes the experiments on a shrunk run, and returns it with what they have shown. */
  readonly explain?: (shrunk: ShrunkRun, of: Explaining) => Promise<ShrunkRun>;
  /** Writes the repro of a shrunk run, and returns its path. */
  readonly keep: (repro: Repro, found: FoundIn) => string;
}

export interface Explaining {
  readonly kind: ViolationKind;
  readonly ref: ScenarioRef;
  readonly end: AbortSignal;
}

/** Many findings would each get too little time. So a search may take this share of what is left. */
const SHARES_MAX = 3;

interface Task {
  /** As in `FoundIn`. */
  readonly nth: number;
  readonly scenario: ScenarioTally;
  readonly kind: ViolationKind;
}

/**
 * A finding without a rule is an event that never ended: each smaller run might lose another worker. One with
 * a subject is a trial of one or two requests already.
 */
function canShrink({ example }: ViolationKind): boolean {
  const { rule, subject } = example.finding;
  return rule !== undefined && subject === undefined && !treatmentOf(example.finding).isSmallest;
}

/** One for each finding that can be shrunk, the worst first. */
export function tasksOf(tally: CampaignTally): readonly Task[] {
  const counts = new Map<string, number>();
  return newFindingsOf(tally)
    .filter(({ kind }) => canShrink(kind))
    .map(({ scenario, kind }) => {
      const run = kind.example.repro ?? `${scenario.about.name} ${kind.example.seed}`;
      const nth = (counts.get(run) ?? 0) + 1;
      counts.set(run, nth);
      return { scenario, kind, nth };
    });
}

/**
 * Adds the smallest run to each kind of violation for which one is found. Returns what came of each search,
 * in the order of the kinds.
 */
export async function shrinkKinds(
  tally: CampaignTally,
  options: ShrinkKindsOptions,
  acquire: AcquireWorker,
  signal: AbortSignal,
): Promise<ReadonlyMap<ViolationKind, Search>> {
  const tasks = tasksOf(tally);
  const searches = new Map<ViolationKind, Search>();
  const lanes = Math.min(options.workers, tasks.length);
  const { signal: spent, beganMs } = options.budget;
  const untilProcessMs = beganMs + options.cpuMs;
  const smallest = new Map<Task, ShrunkRun>();
  let ended = 0;
  await inLanes(tasks, lanes, async (task) => {
    const leftMs = untilProcessMs - processMs();
    if (signal.aborted || spent.aborted || leftMs <= 0) return;
    const cpuMs = leftMs / Math.min(SHARES_MAX, tasks.length - ended);
    const { search, shrunk } = await shrinkKind(task, { ...options, cpuMs, untilProcessMs }, acquire, signal);
    searches.set(task.kind, search);
    if (shrunk !== undefined) smallest.set(task, shrunk);
    ended += 1;
  });
  // A number of experiments that the user has given takes as long as it takes.
  const end = options.experiments === undefined ? AbortSignal.any([signal, spent]) : signal;
  await inLanes(
    tasks.filter((task) => smallest.has(task)),
    lanes,
    async (task) => {
      const shrunk = defined(smallest.get(task), 'only tasks that were shrunk are explained');
      const ref = refOf(task, options);
      const explained = (await options.explain?.(shrunk, { kind: task.kind, ref, end })) ?? shrunk;
      if (explained !== shrunk) addSmallest(task, explained, options);
    },
  );
  const untried: Search = { ended: signal.aborted ? 'interrupted' : 'time', runs: 0 };
  const all = new Map(tasks.map(({ kind }) => [kind, searches.get(kind) ?? untried]));
  for (const [kind, search] of all)
    if (kind.smallest === undefined) kind.example = { ...kind.example, whyNotShrunk: endOf(search) };
  for (const task of tasks) if (all.get(task.kind)?.ended === 'not-shown') noteNondeterminism(tally, task);
  return all;
}

/** Programs may load native addons, with which a seed has several runs. All other systems must repeat. */
function noteNondeterminism({ nondeterminism }: CampaignTally, { scenario: { about }, kind }: Task): void {
  const { scenario, seed, finding } = kind.example;
  if (
    about.traits?.mayLoadNativeCode === true ||
    nondeterminism.some((one) => one.scenario === scenario && one.seed === seed)
  )
    return;
  const message = `It violated ${finding.property}, and did not when it was repeated.`;
  nondeterminism.push({ scenario, file: about.file, seed, message, trace: null });
}

async function inLanes<T>(
  items: readonly T[],
  lanes: number,
  work: (item: T) => Promise<void>,
): Promise<void> {
  // The lanes share one iterator, so each item goes to one of them.
  const queue = items.values();
  const lane = async (): Promise<void> => {
    for (const item of queue) await work(item);
  };
  await Promise.all(Array.from({ length: lanes }, lane));
}

async function shrinkKind(
  task: Task,
  options: ShrinkKindsOptions & { readonly untilProcessMs: number },
  acquire: AcquireWorker,
  signal: AbortSignal,
): Promise<{ readonly search: Search; readonly shrunk?: ShrunkRun }> {
  const { kind } = task;
  const { watchdogMs, cpuMs, untilProcessMs, budget, onProgress } = options;
  const { example } = kind;
  const ref = refOf(task, options);
  const { seed, seeks, secondWorld } = example;
  const planner = acquire();
  const planned = await orLost(
    planner.ask({ type: 'plan', ref, seed, seeks, secondWorld }, watchdogMs * loadingFactor),
  );
  // The violation is still reported, as it was found.
  if (planned instanceof WorkerLost) return { search: { ended: 'lost' } };
  planner.release();
  if (planned.type !== 'planned') throw unexpected(planned);
  const outcome = await shrinkViolation(
    {
      ref,
      pinned: { plan: planned.plan, decisions: [], resolutions: [] },
      found: example.finding,
      eventsMax: standardEventsMax,
      cpuMs,
      untilProcessMs,
      spent: budget.signal,
      deadline: budget.deadline,
      isNew: true,
      calls: example.calls,
      otherSeeds: kind.seeds.filter((other) => other !== seed),
      watchdogMs,
      onProgress: (progress) => onProgress(kind, progress),
    },
    acquire,
    signal,
  );
  if (outcome.answer === 'none') return { search: { ended: outcome.reason } };
  if (outcome.answer !== 'shrunk') return { search: { ended: 'not-shown' } };
  const { stopped, limit, runs } = outcome;
  const search: Search = stopped === undefined ? { ended: limit ?? 'complete', runs } : { ended: stopped };
  // A limit was reached before a smaller run was found.
  if (isWhole(outcome.smallest) && !outcome.isSmallest)
    kind.example = { ...example, isolation: outcome.result.isolation, size: outcome.smallest.before };
  else addSmallest(task, outcome, options);
  return { search, shrunk: outcome };
}

function refOf({ scenario }: Task, { refs }: ShrinkKindsOptions): ScenarioRef {
  return defined(refs.get(scenario.about.name), 'each scenario of the campaign has a reference');
}

function addSmallest(task: Task, shrunk: ShrunkRun, options: ShrinkKindsOptions): void {
  const { kind, nth } = task;
  const { example } = kind;
  const found = { seed: example.seed, repro: example.repro, nth };
  const path = keptAt(() => options.keep(shrunkRepro(refOf(task, options), shrunk, found), found));
  kind.smallest = shrunkViolation(example, shrunk, found, path);
}

/** Null if the file cannot be written: the violation is reported all the same. */
function keptAt(keep: () => string): string | null {
  try {
    return keep();
  } catch (error) {
    if (error instanceof InputError) return null;
    throw error;
  }
}

/** A search for the cause of a shrunk run. */
export interface ExplainTask {
  readonly ref: ScenarioRef;
  /** Undefined: a number that suits the size of the run. */
  readonly runsMax: number | undefined;
  readonly watchdogMs: number;
  readonly onKnown?: ((known: Explained) => void) | undefined;
}
