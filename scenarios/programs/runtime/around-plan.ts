/** Sets up the thread for worlds with programs, and cleans up after them. */
import { countingListeners, placingEmitters, withPrograms } from '../../../sim/guest/index.ts';
import { inUtc } from '../../../sim/platform/utc.ts';
import { protocols, withServers } from '../../../sim/servers/index.ts';
import type { Refusal } from '../../../sim/guest/index.ts';
import { runtimeOf } from '../../engine/author/runtime-of.ts';
import type { System } from '../../engine/author/scenario.ts';
import type { Run, SystemRuntime } from '../../engine/run/system-runtime.ts';
import { hasRounds } from '../load/afterwards.ts';
import { checkNode } from './check-node.ts';
import { collectEndedWorlds } from './ended-worlds.ts';

/** The work that comes before all runs of a system: starting its servers, and the jobs of its set-up. */
export interface Preparation {
  /** Does that work, unless it is done. @throws CannotRun */
  ensure(): void;
  /** The features that those jobs have used, and that are not simulated. */
  refusals(): readonly Refusal[];
  warnings(): readonly string[];
}

export const nothingToPrepare: Preparation = { ensure() {}, refusals: () => [], warnings: () => [] };

export interface ProgramRuntime extends SystemRuntime {
  readonly preparation: Preparation;
}

export function preparationOf(system: System): Preparation {
  return (runtimeOf(system) as ProgramRuntime | undefined)?.preparation ?? nothingToPrepare;
}

/** Every world with programs must be made and run inside `work`. */
export function aroundPlan<T>({ scenario, plan }: Pick<Run, 'scenario' | 'plan'>, work: () => T): T {
  const run = (): T => {
    preparationOf(scenario.system).ensure();
    return inUtc(() => {
      checkNode();
      collectEndedWorlds();
      return withServers(() => placingEmitters(() => withPrograms(work, protocols)));
    });
  };
  return hasRounds(plan) ? countingListeners(run) : run();
}
