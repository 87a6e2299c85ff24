/** The class that `stormglass/sim` exports. Its manual has also called the fault phase `weatherUs`. */
import type { PhasePlan, WorldPlan } from './plan.ts';
import { World as EventLoop, type WorldSpec } from './world.ts';

/** A plan whose phases give the length of the fault phase as `weatherUs`. */
type WeatherPlan = Omit<WorldPlan, 'phases'> & {
  readonly phases: Omit<PhasePlan, 'faultPhaseUs'> & { readonly weatherUs: number };
};

/** A run in progress: create it from a plan, drive it with `run` or `step`, and read its fields. */
export class World extends EventLoop {
  constructor(spec: Omit<WorldSpec, 'plan'> & { readonly plan: WorldPlan | WeatherPlan }) {
    const { phases } = spec.plan;
    const faultPhaseUs = 'weatherUs' in phases ? phases.weatherUs : phases.faultPhaseUs;
    super({ ...spec, plan: { ...spec.plan, phases: { ...phases, faultPhaseUs } } });
  }
}
