import { shown } from '../../../core/text/bad-option.ts';
import { checkNames } from '../author/check-options.ts';
import { traitsOf } from '../author/system-kind.ts';
import type { Scenario } from '../author/scenario.ts';
import { ScenarioError } from '../input/scenario-error.ts';

/** The bounds limit the schedules that an exploration covers. */
export interface Bounds {
  /** The number of servers. Default: 3, or the nearest that the scenario allows. */
  readonly servers: number;
  /** Operations of clients in all. Default: 2. */
  readonly operations: number;
  /** Most crashes in a run. Default: 1. */
  readonly crashes: number;
  /** Most other deviations from the baseline order in a run. Default: 1. */
  readonly deviations: number;
  /**
   * The most steps for which a message is held back in a run that also has a crash or another deviation. A
   * step is an event of the receiver, or an advance of the clock. Default: 3 for each of the `deviations`.
   */
  readonly hold?: number;
  /** How many events a run goes on after its last deviation. Default: 80. */
  readonly events: number;
  /**
   * Decides everything else: the configuration, the operations, the random numbers of processes. The first
   * seed from this one on that has `servers` servers is used. Default: 1.
   */
  readonly seed: number;
}

/** Most servers, operations, crashes and deviations: more could not be searched in a lifetime. */
const SMALL = 9;
const EVENTS_MAX = 100_000;
/** With the default bounds, each step adds about a third to the schedules of the built-in Raft. */
const HOLD_PER_DEVIATION = 3;
const most: Required<Bounds> = {
  servers: SMALL,
  operations: SMALL,
  crashes: SMALL,
  deviations: SMALL,
  hold: EVENTS_MAX,
  events: EVENTS_MAX,
  seed: Number.MAX_SAFE_INTEGER,
};

/** Completes and checks bounds. @throws ScenarioError with the field, its value, and what to write instead */
export function boundsFor(scenario: Scenario, given: Partial<Bounds>): Required<Bounds> {
  const { system, nodes } = scenario;
  const name = `exploring "${scenario.name}"`;
  if (traitsOf(system).isAsynchronous)
    throw new ScenarioError(
      `${name}: it runs programs, whose single steps cannot be ordered.`,
      `npx stormglass run ${scenario.name}, or explore a system of synchronous processes.`,
    );
  checkNames(name, given, Object.keys(most));
  const [fewest, largest] = typeof nodes === 'number' ? [nodes, nodes] : nodes;
  const standard = {
    servers: Math.min(Math.max(3, fewest), largest),
    operations: 2,
    crashes: 1,
    deviations: 1,
    hold: HOLD_PER_DEVIATION * (given.deviations ?? 1),
    events: 80,
    seed: 1,
  };
  const bounds = { ...standard, ...given };
  for (const field of Object.keys(most) as (keyof Bounds)[]) {
    const least = ['servers', 'events', 'seed'].includes(field) ? 1 : 0;
    const value = bounds[field];
    if (Number.isSafeInteger(value) && value >= least && value <= most[field]) continue;
    throw new ScenarioError(
      `${name}: ${field} takes a whole number from ${least} to ${most[field]}; got ${shown(value)}.`,
      `${field}: ${standard[field]}.`,
    );
  }
  if (bounds.servers < fewest || bounds.servers > largest)
    throw new ScenarioError(
      `${name}: it has ${fewest === largest ? fewest : `${fewest} to ${largest}`} servers, not ${bounds.servers}.`,
      `servers: ${standard.servers}.`,
    );
  return bounds;
}
