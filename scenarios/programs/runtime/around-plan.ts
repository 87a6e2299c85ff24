/** Sets up the thread for worlds with programs, and cleans up after them. */
import { countingListeners } from '../../../sim/programs/index.ts';
import type { World } from '../../../sim/world.ts';
import type { System } from '../../engine/author/scenario.ts';
import type { Run, SystemRuntime } from '../../engine/run/system-runtime.ts';
import { hasRounds } from '../load/afterwards.ts';
import { thisInstallation, type Installation } from './installation.ts';
import { kindOf } from '../../engine/author/system-kind.ts';

export interface ProgramRuntime extends SystemRuntime, Installation {
  /** Makes a world without checkers. A job calls this, because the system may be of another installation. */
  withWorld(run: Run, work: (world: World) => void): void;
}

export function installationOf(system: System): Installation {
  return (kindOf(system).runtime as ProgramRuntime | undefined) ?? thisInstallation;
}

/** Every world with programs must be made and run inside `work`. */
export function aroundPlan<T>({ scenario, plan }: Pick<Run, 'scenario' | 'plan'>, work: () => T): T {
  const run = (): T => installationOf(scenario.system).aroundRun(work);
  return hasRounds(plan) ? countingListeners(run) : run();
}
