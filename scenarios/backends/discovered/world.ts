/** Runs a generator that controls the clients, in a simulation without faults, for the search of requests. */
import type { Property } from '../../../properties/property.ts';
import { heartbeat } from '../../../sim/heartbeat.ts';
import { scenario } from '../../programs/scenario.ts';
import type { ScenarioPlan, System } from '../../engine/author/scenario.ts';
import { listening } from '../../programs/runtime/listening.ts';
import { runSteered } from '../../programs/runtime/run-once.ts';
import type { Steerer } from '../../programs/runtime/steerer.ts';
import { quietPlan } from '../atomic/plan/task.ts';
import { Hosts } from '../atomic/world/hosts.ts';
import { TrialHarness, type Script } from '../atomic/world/harness.ts';
import { Obstacle } from '../atomic/world/starts.ts';
import { waitForStart } from '../atomic/world/walk.ts';

export interface Setting {
  readonly clients: number;
  /** Default: a plan with a fixed seed. */
  readonly plan?: ScenarioPlan;
  /** These hosts do not start. */
  readonly keptDown?: readonly number[];
  /** A program has failed. It is started again. */
  onCrash?(message: string): void;
}

const SEED = 1;
/** A finding is ignored if it contains a given text, and every finding contains the empty one. */
const EVERY_FINDING = '';

/**
 * The script begins when the system has started. It must keep its results itself, because a world may end at
 * any time.
 * @returns why the data could not be put back, if that has ended it
 * @throws CannotRun
 */
export function runScript(
  system: System,
  setting: Setting,
  script: (harness: TrialHarness) => Script,
): string | undefined {
  const { clients, keptDown = [], onCrash } = setting;
  let obstacle: string | undefined;
  function* whole(harness: TrialHarness): Script {
    harness.endAtCrashLoop(undefined);
    yield* waitForStart(harness);
    try {
      yield* script(harness);
    } catch (error) {
      if (!(error instanceof Obstacle)) throw error;
      obstacle = error.message;
    }
  }
  const steerer: Property & Pick<Steerer, 'steer'> = {
    ...listening({ exited: ({ code, message }) => code !== 0 && onCrash?.(message ?? '') }),
    steer: (_, { world: plan }, world) =>
      new TrialHarness(
        new Hosts(system.services ?? [], plan),
        world,
        { needsLines: false, watchesTimers: false, keptDown },
        whole,
      ),
  };
  const world = scenario({
    name: 'discovered',
    process: system,
    clients,
    workload: { draw: () => ({ mode: 'closed', operations: [] }) },
    properties: [steerer],
  });
  const plan = { ...(setting.plan ?? quietPlan(world.plan(SEED))), trials: {}, ignore: [EVERY_FINDING] };
  runSteered(world, plan.world.seed, plan, { onProgress: heartbeat });
  return obstacle;
}
