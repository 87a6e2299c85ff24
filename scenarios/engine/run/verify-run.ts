/** Checks that a run is deterministic. */
import { heartbeat } from '../../../sim/heartbeat.ts';
import { lockstep, type Divergence } from '../../../sim/lockstep.ts';
import type { World } from '../../../sim/world.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { settlesFromUs } from '../author/settle-plan.ts';
import { runtimeOf } from '../runtimes/runtime-of.ts';
import type { SystemRuntime } from '../runtimes/system-runtime.ts';
import { aroundPlan } from './around-plan.ts';
import { makeWorldAndLoad } from './make-world.ts';
import type { RunOptions } from './run-contract.ts';

/**
 * Whether two worlds of a seed did the same, event by event; else the first event that differs. `divergence`
 * is null if the two agree with each other, but not with the run that was judged.
 */
export type Verification =
  | { readonly same: true }
  | { readonly same: false; readonly message: string; readonly divergence: Divergence | null };

/** These choices decide a run, as in a repro. */
export type RunChoices = Pick<RunOptions, 'decisions' | 'resolutions'> & { readonly plan: ScenarioPlan };

/**
 * Steps two worlds of the same run in lockstep, to find code that depends on anything but the seed. State
 * that outlives a run (a counter in a module) may affect both worlds alike, so they are also compared with
 * the run that was judged. A run with native addons has no such promise, and is not checked.
 * @param onProgress called now and then with the virtual time, so that a worker can show that it is alive
 * @param judged hash of that run if it reached its end, else null
 * @param events of that run. One that settles has ended there; by default, it ends with its load
 */
export function verifyRun(
  scenario: Scenario,
  { plan, ...choices }: RunChoices,
  onProgress?: (virtualUs: number) => void,
  judged: string | null = null,
  events?: number,
): Verification {
  if ((scenario.system.addons ?? []).length > 0) return { same: true };
  const settles = settlesFromUs(plan) !== null;
  let twin: World | null = null;
  const make = (): World => {
    const onEntering = (seq: number): void => {
      // `onProgress` comes only every few thousand events, which may take longer than one event may.
      heartbeat();
      if (settles && (events === undefined ? clients.loadIsOver : seq >= events)) world.stop();
    };
    const { world, clients } = makeWorldAndLoad(scenario, plan, { ...choices, onEntering }, () => {});
    return (twin = world);
  };
  const runtime = runtimeOf(scenario.system);
  const divergence = aroundPlan(scenario, plan, () => {
    const found = lockstep(make, make, onProgress);
    // Two worlds at once disturb one another if they leave state in the thread. One after the other, they do
    // not.
    return found !== null && runtime.reset() ? oneByOne(runtime, make) : found;
  });
  if (divergence !== null) return { same: false, message: divergence.message, divergence };
  const { hash } = twin as unknown as World;
  if (judged === null || judged === hash) return { same: true };
  const message = `the first run in this worker had hash ${judged}, two later runs had ${hash}: the code keeps state outside its processes.`;
  return { same: false, message, divergence: null };
}

/** Runs two worlds, and compares how they end. */
function oneByOne(runtime: SystemRuntime, make: () => World): Divergence | null {
  const [first, second] = [1, 2].map(() => {
    const world = make();
    while (world.step());
    runtime.reset();
    return world;
  });
  if (first!.agreesWith(second!)) return null;
  const message = 'Two runs of the seed ended differently.';
  return { seq: Math.min(first!.events, second!.events), a: null, b: null, message };
}

/** `verifyRun` for the plan of a seed. */
export function verifySeed(
  scenario: Scenario,
  seed: number,
  judged: string | null = null,
  onProgress?: (virtualUs: number) => void,
  events?: number,
): Verification {
  return verifyRun(scenario, { plan: scenario.plan(seed) }, onProgress, judged, events);
}
