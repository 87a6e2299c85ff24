/** Drives a world through its plan, and then lets the checkers look at the whole run. */
import { heartbeat } from '../../../sim/heartbeat.ts';
import { planLengthUs } from '../../../sim/plan.ts';
import type { World } from '../../../sim/world.ts';
import { settlesFromUs } from '../author/settle-plan.ts';
import type { Checkers } from './checkers.ts';
import type { Simulation } from './make-world.ts';
import type { RunOptions } from './run-contract.ts';
import { Settling } from './settling.ts';
import type { Run } from './system-runtime.ts';

/** Steps between two signs of life. */
const STEPS_PER_SIGN = 4_096;
/** The default of the option `eachSecond`, for runs that report their progress. */
export const eachSecondOfAllRuns: { guard?: RunOptions['eachSecond'] } = {};

export function runToEnd({ plan, options }: Run, simulation: Simulation, checkers: Checkers): void {
  const { world } = simulation;
  checkers.watch(world);
  const runner = settlesFromUs(plan) === null ? world : new Settling(simulation, plan, checkers);
  advance(world, runner, Math.min(planLengthUs(plan.world), options.untilUs ?? Infinity), options);
  options.onEntering?.(0, world.nowUs, 0);
  if (options.until === undefined) checkers.end(world);
}

/** Runs the world until `lengthUs`, the first violation, or until it has settled. */
function advance(world: World, runner: Pick<Settling, 'run'>, lengthUs: number, options: RunOptions): void {
  if (options.until !== undefined) runUntil(world, options.until, options);
  else if (options.onProgress === undefined && options.eachSecond === undefined) runner.run(lengthUs);
  else {
    const { eachSecond = eachSecondOfAllRuns.guard ?? ((run) => run()) } = options;
    for (let untilUs = 1_000_000; ; untilUs += 1_000_000) {
      eachSecond(() => runner.run(Math.min(untilUs, lengthUs)));
      options.onProgress?.(world.nowUs);
      if (untilUs >= lengthUs || world.isStopped) break;
    }
  }
}

/** Steps to event `until` or to the end of the run. A violation ends the run. */
function runUntil(world: World, until: number, { onProgress, onBeforeLast }: RunOptions): void {
  stepWhile(world, () => world.events < until - 1, onProgress);
  if (world.isStopped || world.events >= until) return;
  onBeforeLast?.();
  world.step();
}

/** Handles events one by one, and shows meanwhile that the thread is alive. */
export function stepWhile(world: World, goesOn: () => boolean, onProgress: RunOptions['onProgress']): void {
  while (goesOn() && world.step()) {
    heartbeat();
    if (world.events % STEPS_PER_SIGN === 0) onProgress?.(world.nowUs);
  }
}
