/**
 * A runtime decides all that depends on how the processes of a system run: synchronously on ports, or as
 * ordinary programs.
 */
import type { Count } from '../../../properties/counters.ts';
import type { Finding } from '../../../properties/finding.ts';
import type { Handlers } from '../../../properties/property.ts';
import type { SeedOutcome } from '../../../reports/result/tally.ts';
import type { FileDigests } from '../../../reports/terminal/replay-answer.ts';
import type { Refusal } from '../../../sim/guest/index.ts';
import type { DiskPlan, WorldPlan } from '../../../sim/plan.ts';
import type { World } from '../../../sim/world.ts';

export interface SystemRuntime {
  readonly conditions: Conditions;
  /**
   * Whether its processes use promises. Then an event may never end, and its schedules cannot be explored.
   */
  readonly isAsynchronous: boolean;
  /** Whether a recorded run says which request led to which. */
  readonly tracesRequests: boolean;
  /** Of the files that the programs of the latest world have used. It reads them all. */
  readonly digestsOfFiles?: () => FileDigests;
  /** Whether a run costs far more than judging it. Then searches avoid runs, not checks. */
  readonly isSlow: boolean;
  /**
   * The cost of a run, in events of the built-in Raft, which handles about 1,200 of them in a millisecond.
   */
  workOf(hosts: number, events: number): number;
  /** Sets up the thread, calls `work`, and cleans up. Every world of the system runs inside it. */
  aroundRun<T>(work: () => T): T;
  /**
   * Wraps an observer that the world calls during an event, so that it is not taken for a part of a process.
   */
  observer<A extends unknown[]>(call: (...args: A) => void): (...args: A) => void;
  /** Call it before each world that is judged. @param listener the user's */
  beginWorld(listener: Handlers | undefined): WorldReview;
  /** Runs the set-up now, and not before the first run. @throws CannotRun */
  prepare?(): void;
  /** The refusals that came before all runs, in the jobs of a set-up. Call it after a run. */
  refusalsBefore?(): readonly Refusal[];
  /** The warnings about those jobs. Call it within a run. */
  warningsBefore?(): readonly string[];
  /** Undoes what earlier worlds have left in the thread. @returns whether that may have disturbed a world */
  reset(): boolean;
}

/** The limits within which a seed draws. */
export interface Conditions {
  /** Messages that are lost, duplicated and reordered, each. */
  readonly ratePpm: number;
  /** How wrong a wall clock is at the start. */
  readonly offsetUs: number;
  /** How wrong the rate of a clock is, if the scenario does not say. */
  readonly driftPpm: number;
  /** How its disks differ from the strictest ones. */
  readonly disk?: Pick<DiskPlan, 'tears' | 'writeBackUs' | 'freesSpace'>;
}

export interface WorldReview {
  /** The run uses this in place of the user's listener. */
  readonly listener: Handlers | undefined;
  /**
   * Decides which findings stand.
   * @throws CannotRun if the run has no verdict
   */
  end(run: EndedRun): Reviewed;
}

export interface EndedRun {
  readonly world: World;
  readonly plan: PlannedRun;
  readonly findings: readonly Finding[];
  /** The number of operations of clients that succeeded. */
  readonly succeeded: number;
  /** Adds to the counters of the run. */
  readonly count: Count;
}

export interface PlannedRun {
  readonly world: WorldPlan;
  readonly clients: readonly { readonly operations: readonly { readonly op: unknown }[] }[];
}

export interface Reviewed {
  readonly findings: readonly Finding[];
  /** In place of findings that may be no mistake of the system. */
  readonly undecided: SeedOutcome['undecided'];
  /** Why no operation succeeded; null: one did, or the reason is unknown. */
  readonly unserved: string | null;
  /** The programs used these features, which are not simulated. */
  readonly refusals?: readonly Refusal[];
}
