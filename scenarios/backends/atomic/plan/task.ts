/** The part of a plan that tells a simulation of `atomicCalls()` its task, such as to run one trial. */
import type { Roles } from '../../../../properties/backends/atomic/roles.ts';
import type { ScenarioPlan } from '../../../engine/author/scenario.ts';
import type { LeftOutEntry } from './caps.ts';
import type { PlannedCall, Subject, Trial } from './trial.ts';

/**
 * The value of `ScenarioPlan.trials`. Each world first makes the calls of the walk, as far as it needs them.
 */
export type Task = {
  readonly walk: readonly PlannedCall[];
  /** Warnings count as violations, so that they get a repro. */
  readonly isRule?: true;
} &
  /** The folders that make these worlds add their fields. */
  (
    | { readonly type: 'survey' | 'schema' | 'limits' | 'ladder' | 'fix' | 'script' }
    | {
        readonly type: 'subjects';
        readonly roles: Roles;
        readonly subjects: readonly Subject[];
        /** The world ends at its first harmful suspect, so that the user sees a finding early. */
        readonly stopsAtSuspect?: boolean;
        /** It takes only so many subjects, which need little of the walk. Further worlds take the rest. */
        readonly head?: number | undefined;
        /** By the search for limits. */
        readonly leftOut?: readonly LeftOutEntry[];
        /** As in `Survey`. */
        readonly whyNone?: string | undefined;
      }
    | {
        readonly type: 'trial';
        readonly roles: Roles;
        readonly trial: Trial;
        /** Whether the run records stack traces, for a finding. */
        // Repro files store this key. The rest of the source calls it `needsLines`.
        readonly isTold: boolean;
        /** After the trial, the same world runs its references on restored data. */
        readonly hasReferences?: boolean;
        /** Names the crash that this repro shows. Its trial may have other findings, too. */
        readonly crash?: string;
        /** Set in a test: these routes must still work, all steps are tried, and `except` accepts nothing. */
        readonly mustWork?: readonly WorkingRoute[];
      }
    | { readonly type: 'alone'; readonly roles: Roles; readonly trial: Trial }
  );

/** A route that succeeds alone. */
export interface WorkingRoute {
  readonly route: string;
  readonly writes: boolean;
}

export type TaskOf<Type extends Task['type']> = Extract<Task, { readonly type: Type }>;

/** The script stops the world, so this is only a limit. */
const LENGTH_US = 24 * 3_600_000_000;
/** A program that a trial has killed, or that dies of one, comes back after this long. */
export const RESTART_MS = 1_000;

/** A world without faults or chance delays. All trials of a pass have it, and so the same ids. */
export function quietPlan({ world, clients }: ScenarioPlan): ScenarioPlan {
  const delay = { minUs: 100, maxUs: 300, tailPpm: 0, tailMaxUs: 0 };
  return {
    world: {
      ...world,
      network: { ...world.network, delay, lossPpm: 0, duplicationPpm: 0, reorderPpm: 0 },
      episodes: [],
      phases: { faultPhaseUs: LENGTH_US, quorumUs: 0, allUs: 0, quorum: [] },
    },
    configuration: { restartMs: RESTART_MS },
    clients: clients.map(() => ({ mode: 'closed', operations: [] })),
  };
}

export function withTask<T extends Task>(plan: ScenarioPlan, task: T): ScenarioPlan {
  const { world, clients, harmlessRefusals } = plan;
  const isBeforeSetUp = task.type === 'trial' && task.trial.case.isBeforeSetUp === true;
  const configuration = { restartMs: RESTART_MS, ...(isBeforeSetUp && { isBeforeSetUp }) };
  return { world, configuration, clients, ...(harmlessRefusals && { harmlessRefusals }), trials: task };
}

export function taskOf(plan: ScenarioPlan): Task {
  return plan.trials as Task;
}

export const ID = 'atomic-calls';
