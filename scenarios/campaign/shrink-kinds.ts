/**
 * Shrinks the violations that a campaign tells: for each kind, the one of the lowest seed. They share a limit
 * of processor time. A violation for which no smaller run is found in its share is told as it was found.
 */
import type { Repro } from '../../reports/result/repro.ts';
import type { CampaignTally, ScenarioTally, ViolationKind } from '../../reports/result/tally.ts';
import type { Explained } from '../../reports/story/explanation.ts';
import type { Search } from '../../reports/terminal/smaller-run.ts';
import { isWhole } from '../../reports/words/shrunk-words.ts';
import { InputError } from '../input/input-error.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';
import { shrunkRepro, shrunkViolation } from '../replay/shrunk-repro.ts';
import { standardEventsMax } from '../shrink/limits.ts';
import type { SmallerRun } from '../shrink/shrink-repro.ts';
import { loadingFactor, orLost, unexpected } from './campaign.ts';
import { shrinkViolation } from './shrink-violation.ts';
import { WorkerLost, type AcquireWorker } from './worker-thread.ts';

export interface ShrinkKindsOptions {
  /** The scenarios of the campaign by name. */
  readonly refs: ReadonlyMap<string, ScenarioRef>;
  readonly workers: number;
  readonly watchdogMs: number;
  /**
   * Processor time for all violations together. On a busy machine, little can be done in a given wall time.
   */
  readonly cpuMs: number;
  /** Called with each smaller run of a violation. */
  readonly onSmaller: (kind: ViolationKind, smaller: SmallerRun) => void;
  /** The most runs of the experiments on each. Undefined: a number that suits the size of its run. */
  readonly experiments?: number | undefined;
  /** Called before each of these runs. */
  readonly onKnown?: (kind: ViolationKind, known: Explained) => void;
  /**
   * Writes the repro of a shrunk run; `seed` is the one in which the violation was found. Returns its path.
   */
  readonly keep: (repro: Repro, seed: number) => string;
}

interface Task {
  readonly scenario: ScenarioTally;
  readonly kind: ViolationKind;
}

/** A finding without a rule is an event that never ended: each smaller run might lose another worker. */
export function canShrink({ told }: ViolationKind): boolean {
  return told.finding.rule !== undefined;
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
  const tasks = tally.scenarios.flatMap((scenario) =>
    scenario.kinds.filter(canShrink).map((kind) => ({ scenario, kind })),
  );
  const searches = new Map<ViolationKind, Search>();
  const lanes = Math.min(options.workers, tasks.length);
  const began = process.cpuUsage();
  const cpuLeftMs = (): number => {
    const { user, system } = process.cpuUsage(began);
    return options.cpuMs - (user + system) / 1_000;
  };
  let next = 0;
  let ended = 0;
  const work = async (): Promise<void> => {
    while (next < tasks.length && !signal.aborted && cpuLeftMs() > 0) {
      const task = tasks[next]!;
      next += 1;
      const cpuMs = cpuLeftMs() / (tasks.length - ended);
      searches.set(task.kind, await shrinkKind(task, { ...options, cpuMs }, acquire, signal));
      ended += 1;
    }
  };
  await Promise.all(Array.from({ length: lanes }, work));
  const untried: Search = { ended: signal.aborted ? 'interrupted' : 'time', runs: 0 };
  return new Map(tasks.map(({ kind }) => [kind, searches.get(kind) ?? untried]));
}

async function shrinkKind(
  { scenario, kind }: Task,
  { refs, watchdogMs, cpuMs, onSmaller, experiments, onKnown, keep }: ShrinkKindsOptions,
  acquire: AcquireWorker,
  signal: AbortSignal,
): Promise<Search> {
  const { told } = kind;
  const ref = refs.get(scenario.about.name)!;
  const planner = acquire();
  const planned = await orLost(
    planner.ask({ type: 'plan', ref, seed: told.seed }, watchdogMs * loadingFactor),
  );
  // The violation is still told, as it was found.
  if (planned instanceof WorkerLost) return { ended: 'lost' };
  planner.release();
  if (planned.type !== 'planned') throw unexpected(planned);
  const outcome = await shrinkViolation(
    {
      ref,
      pinned: { plan: planned.plan, decisions: [], resolutions: [] },
      found: told.finding,
      eventsMax: standardEventsMax,
      cpuMs,
      isNew: true,
      calls: told.calls,
      watchdogMs,
      onSmaller: (smaller) => onSmaller(kind, smaller),
      experiments,
      onKnown: (known) => onKnown?.(kind, known),
    },
    acquire,
    signal,
  );
  if (outcome.answer === 'none') return { ended: outcome.reason };
  if (outcome.answer !== 'shrunk') return { ended: 'not-shown' };
  const { stopped, limit, runs } = outcome;
  const search: Search = stopped === undefined ? { ended: limit ?? 'complete', runs } : { ended: stopped };
  // A limit was reached before a smaller run was found.
  if (isWhole(outcome.smallest) && !outcome.isSmallest && outcome.explained === undefined) {
    kind.told = { ...told, isolation: outcome.result.isolation };
    return search;
  }
  const found = { seed: told.seed, repro: told.repro };
  kind.smallest = shrunkViolation(
    told,
    outcome,
    found,
    keptAt(() => keep(shrunkRepro(ref, outcome, found), told.seed)),
  );
  return search;
}

/** Null if the file cannot be written: the violation is told all the same. */
function keptAt(keep: () => string): string | null {
  try {
    return keep();
  } catch (error) {
    if (error instanceof InputError) return null;
    throw error;
  }
}
