/**
 * Ends a run as soon as its system has settled: the clients' calls are over, the `atEnd` functions have
 * ended, and no watch waits. It looks between events, so it changes nothing but the length of the run.
 */
import type { Watchers } from '../../../properties/watchers.ts';
import type { World } from '../../../sim/world.ts';
import { isAtEnd } from '../author/at-end.ts';
import type { ScenarioPlan } from '../author/scenario.ts';
import { AT_END_US } from '../author/settle-plan.ts';
import type { Checkers } from './checkers.ts';
import type { Simulation } from './make-world.ts';

const LOOK_US = 100_000;

export class Settling {
  readonly #simulation: Simulation;
  readonly #watchers: Watchers;
  readonly #healedAtUs: number;
  readonly #atEndUs: number;
  #restsSinceUs = Infinity;

  constructor(simulation: Simulation, plan: ScenarioPlan, { watchers, properties }: Checkers) {
    this.#simulation = simulation;
    this.#watchers = watchers;
    this.#healedAtUs = plan.world.phases.faultPhaseUs + plan.world.phases.quorumUs;
    this.#atEndUs = properties.on
      .filter(isAtEnd)
      .reduce((us, one) => us + (one.settleMs ?? 0) * 1_000, AT_END_US);
  }

  /** As `World.run`, but stops the world once it has settled. */
  run(untilUs: number): void {
    const { world } = this.#simulation;
    while (!world.isStopped && world.nowUs < untilUs) {
      const lookUs = (Math.floor(Math.max(world.nowUs, this.#healedAtUs) / LOOK_US) + 1) * LOOK_US;
      world.run(Math.min(lookUs, untilUs));
      if (!world.isStopped && lookUs <= untilUs && this.#hasSettled(world)) world.stop();
    }
  }

  #hasSettled({ nowUs: at, events: seq }: World): boolean {
    const { loadIsOver, finalCalls } = this.#simulation.clients;
    if (this.#restsSinceUs === Infinity && loadIsOver) this.#restsSinceUs = at;
    const restedUs = at - this.#restsSinceUs;
    const waits = this.#watchers.waits(
      { at, node: 0, group: 0, boot: 0, seq },
      Math.max(0, restedUs),
      restedUs >= 0,
    );
    const checks = finalCalls?.haveEnded === false && restedUs < this.#atEndUs;
    return restedUs >= 0 && !waits && !checks;
  }
}
