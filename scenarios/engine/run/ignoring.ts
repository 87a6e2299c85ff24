/** Lets runs go on past known findings. The texts are part of the plan, so repros keep them. */
import type { Envelope, Observation } from '../../../core/observe.ts';
import type { World } from '../../../sim/world.ts';
import type { Scenario } from '../author/scenario.ts';
import { usualPlanOf } from '../author/plan-parts.ts';

const RESTART_US = 1_000_000;

export function ignoring(scenario: Scenario, texts: readonly string[] = []): Scenario {
  if (texts.length === 0) return scenario;
  const ignore = [...new Set(texts)];
  return {
    ...scenario,
    plan: (seed) => ({ ...scenario.plan(seed), ignore }),
    usualPlan: () => ({ ...usualPlanOf(scenario), ignore }),
  };
}

/**
 * A process that throws ends its run, unless that is ignored. Then it is started again: otherwise all later
 * findings would only say that it is gone.
 */
export class Revival {
  /** The time at which each host is started again. */
  readonly #dueUs = new Map<number, number>();
  readonly #world: () => World;

  constructor(world: () => World) {
    this.#world = world;
  }

  observe({ kind }: Observation, { node, at }: Envelope): void {
    if (kind === 'threw') this.#dueUs.set(node, at + RESTART_US);
  }

  /** Call it before each event. */
  readonly look = (): void => {
    for (const [host, dueUs] of this.#dueUs) {
      if (this.#world().nowUs >= dueUs && this.#dueUs.delete(host)) this.#world().startAgain(host);
    }
  };
}
