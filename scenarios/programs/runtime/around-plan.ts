/** Sets up the thread for worlds with programs, and cleans up after them. */
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { countingListeners, placingEmitters, withPrograms } from '../../../sim/guest/index.ts';
import type { Refusal } from '../../../sim/guest/index.ts';
import { collectGarbage } from '../../../sim/guest/index.ts';
import { inUtc } from '../../../sim/platform/utc.ts';
import { protocols, withServers } from '../../../sim/servers/index.ts';
import type { World } from '../../../sim/world.ts';
import { runtimeOf } from '../../engine/author/runtime-of.ts';
import type { System } from '../../engine/author/scenario.ts';
import type { Run, SystemRuntime } from '../../engine/run/system-runtime.ts';
import { hasRounds } from '../load/afterwards.ts';
import { checkNode } from './check-node.ts';

/** A collection also drops optimized code. Small worlds would run a quarter slower, and never need one. */
const GROWTH_BYTES_MIN = 320 << 20;

/** The least that the heap has had since the last collection. */
let liveBytes = Infinity;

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
  /** Makes a world without checkers. A job calls this, because the system may be of another installation. */
  withWorld(run: Run, work: (world: World) => void): void;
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

/**
 * Collects the garbage of ended worlds before the next one begins. The engine would do it in the middle of a
 * run: then it has to mark that world, too, and lets the heap grow to four times its size.
 */
function collectEndedWorlds(): void {
  const usedBytes = getHeapStatistics().used_heap_size;
  liveBytes = Math.min(liveBytes, usedBytes);
  // A collection costs as much as is alive, so it waits for as much garbage.
  if (usedBytes - liveBytes < Math.max(GROWTH_BYTES_MIN, liveBytes)) return;
  // By default, the classes that optimized code has seen outlive two collections, and with them their worlds.
  setFlagsFromString('--retain-maps-for-n-gc=0');
  collectGarbage();
  setFlagsFromString('--retain-maps-for-n-gc=2');
  liveBytes = getHeapStatistics().used_heap_size;
}
