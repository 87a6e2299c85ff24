/** The class that `stormglass/sim` exports. It takes the options that the manual shows. */
import type { Observer } from './observer.ts';
import type { PhasePlan, WorldPlan } from './plan.ts';
import type { WorldSpec as Parts } from './world-spec.ts';
import { World as EventLoop } from './world.ts';

/** A plan whose phases give the length of the fault phase as `weatherUs`. */
type WeatherPlan = Omit<WorldPlan, 'phases'> & {
  readonly phases: Omit<PhasePlan, 'faultPhaseUs'> & { readonly weatherUs: number };
};

/** The parts of a world. */
export interface WorldSpec extends Omit<Parts, 'plan' | 'observers'> {
  readonly plan: WorldPlan | WeatherPlan;
  /** Receives every observation of processes and of the world. The envelope is reused. */
  readonly observe: NonNullable<Observer['observe']>;
  /** Receives every event as text. This costs time. */
  readonly onEvent?: Observer['ended'];
  /** Further listeners, for example of each message that is sent. */
  readonly observers?: readonly Observer[];
}

/** A run in progress: create it from a plan, drive it with `run` or `step`, and read its fields. */
export class World extends EventLoop {
  constructor({ plan, observe, onEvent, observers = [], ...parts }: WorldSpec) {
    const { phases } = plan;
    const faultPhaseUs = 'weatherUs' in phases ? phases.weatherUs : phases.faultPhaseUs;
    super({
      ...parts,
      plan: { ...plan, phases: { ...phases, faultPhaseUs } },
      observers: [{ observe, ended: onEvent }, ...observers],
    });
  }
}
