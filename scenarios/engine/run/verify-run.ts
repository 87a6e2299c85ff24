/** Checks that a run is deterministic. */
import { heartbeat } from '../../../sim/heartbeat.ts';
import { lockstep, type Divergence } from '../../../sim/lockstep.ts';
import type { World } from '../../../sim/world.ts';
import { checkSeed } from '../author/check-numbers.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { settlesFromUs } from '../author/settle-plan.ts';
import { silently } from './console-lines.ts';
import { isolated } from './leak-detector.ts';
import { makeWorld } from './make-world.ts';
import type { RunOptions } from './run-contract.ts';
import type { Run } from './system-runtime.ts';
import { kindOf } from '../author/system-kind.ts';

/**
 * Whether two worlds of a seed did the same, event by event; else the first event that differs. `divergence`
 * is null if the two agree with each other, but not with the run that was checked.
 */
export type Verification =
  | { readonly same: true }
  | { readonly same: false; readonly message: string; readonly divergence: Divergence | null };

/** These choices decide a run, as in a repro. */
export type RunChoices = Pick<RunOptions, 'decisions' | 'resolutions'> & { readonly plan: ScenarioPlan };

/**
 * Steps two worlds of the same run in lockstep, to find code that depends on anything but the seed. State
 * that outlives a run (a counter in a module) may affect both worlds alike, so they are also compared with
 * the run that was checked. A run with native addons has no such promise, and is not checked.
 * @param onProgress called now and then with the virtual time, so that a worker can show that it is alive
 * @param checked hash of that run if it reached its end, else null
 * @param events of that run. One that settles has ended there; by default, it ends with its load
 */
export function verifyRun(
  scenario: Scenario,
  { plan, ...choices }: RunChoices,
  onProgress?: (virtualUs: number) => void,
  checked: string | null = null,
  events?: number,
): Verification {
  if ((scenario.system.addons ?? []).length > 0) return { same: true };
  const run = { scenario, seed: plan.world.seed, plan, options: choices };
  const options = { onProgress, checkedHash: checked, events, heartbeat };
  return silently(
    () =>
      kindOf(scenario.system).runtime?.verify(run, options) ??
      isolated(() => runTwice(run, options, makeWorld)),
  );
}

/** The parameters of `verifyRun`, as it hands them to a runtime. */
export interface VerifyOptions {
  readonly onProgress: ((virtualUs: number) => void) | undefined;
  readonly checkedHash: string | null;
  readonly events: number | undefined;
  /** A runtime may come from another installation, whose own heartbeat reaches no worker. */
  readonly heartbeat: () => void;
}

/** Makes two worlds of the run. @param compare runs them, and returns their first difference */
export function runTwice(
  run: Run,
  options: VerifyOptions,
  build: typeof makeWorld,
  compare = (make: () => World): Divergence | null => lockstep(make, make, options.onProgress),
): Verification {
  const { events, heartbeat } = options;
  const checked = options.checkedHash;
  const settles = settlesFromUs(run.plan) !== null;
  let twin!: World;
  const divergence = compare(() => {
    const onEntering = (seq: number): void => {
      // `onProgress` comes only every few thousand events, which may take longer than one event may.
      heartbeat();
      if (settles && (events === undefined ? clients.loadIsOver : seq >= events)) world.stop();
    };
    const { world, clients } = build({ ...run, options: { ...run.options, onEntering } }, () => {});
    twin = world;
    return world;
  });
  if (divergence !== null) return { same: false, message: divergence.message, divergence };
  if (checked === null || checked === twin.hash) return { same: true };
  const message = `the first run in this worker had hash ${checked}, two later runs had ${twin.hash}: the code keeps state outside its processes.`;
  return { same: false, message, divergence: null };
}

/** Runs a seed twice and compares the events, to detect nondeterminism. */
export function verifySeed(
  scenario: Scenario,
  seed: number,
  checked: string | null = null,
  onProgress?: (virtualUs: number) => void,
  events?: number,
): Verification {
  seed = checkSeed('verifySeed()', seed);
  return verifyRun(scenario, { plan: scenario.plan(seed) }, onProgress, checked, events);
}
