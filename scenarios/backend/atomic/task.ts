/** The plans of the worlds that `atomicCalls()` steers. */
import type { Roles } from '../../../properties/atomic/roles.ts';
import type { ScenarioPlan } from '../../engine/author/scenario.ts';
import type { Ladder } from './baseline/ladders.ts';
import type { PlannedCall, Start, Subject, Trial } from './trial.ts';

/**
 * The value of `ScenarioPlan.trials`. Each world first makes the calls of the walk, as far as it needs them.
 */
export type Task = { readonly walk: readonly PlannedCall[] } & (
  | { readonly type: 'routes' }
  | { readonly type: 'survey' }
  | { readonly type: 'ladder'; readonly start: Start; readonly ladder: Ladder }
  | {
      readonly type: 'subjects';
      readonly roles: Roles;
      readonly subjects: readonly Subject[];
      /** As in `Baseline`. */
      readonly whyNone?: string | undefined;
    }
  | {
      readonly type: 'trial';
      readonly roles: Roles;
      readonly trial: Trial;
      /** As in `Subject`. */
      readonly usual?: readonly string[] | undefined;
      /** Whether the run notes lines of code, for a finding. */
      readonly isTold: boolean;
    }
);

export type TaskOf<Type extends Task['type']> = Extract<Task, { readonly type: Type }>;

/** The script stops the world, so this is only a limit. */
const LENGTH_US = 24 * 3_600_000_000;
/** A program that a trial has killed, or that dies of one, comes back after this long. */
export const RESTART_MS = 1_000;

/** A world without faults or chance delays. All trials of a scenario have it, and so the same ids. */
export function quietPlan({ world, clients }: ScenarioPlan): ScenarioPlan {
  const delay = { minUs: 100, maxUs: 300, tailPpm: 0, tailMaxUs: 0 };
  return {
    world: {
      ...world,
      network: { ...world.network, delay, lossPpm: 0, duplicationPpm: 0, reorderPpm: 0 },
      episodes: [],
      phases: { weatherUs: LENGTH_US, quorumUs: 0, allUs: 0, quorum: [] },
    },
    configuration: { restartMs: RESTART_MS },
    clients: clients.map(() => ({ mode: 'closed', operations: [] })),
  };
}

export function withTask({ world, configuration, clients }: ScenarioPlan, task: Task): ScenarioPlan {
  return { world, configuration, clients, trials: task };
}

export function taskOf(plan: ScenarioPlan): Task {
  return plan.trials as Task;
}
