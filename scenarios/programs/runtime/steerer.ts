/**
 * A plan with `trials` has no load and no episodes. A property steers its world with a script, and checks it
 * by further runs. `atomicCalls()` is such a property.
 */
import type { Envelope, Observation } from '../../../core/observe.ts';
import type { Process } from '../../../core/ports.ts';
import type { Fixes } from '../../../properties/programs/data/fixes.ts';
import type { Property } from '../../../properties/property.ts';
import type { Probe } from '../../../sim/faults/steering.ts';
import type { World } from '../../../sim/world.ts';
import type { Scenario, ScenarioPlan } from '../../engine/author/scenario.ts';
import { misfit, type Pinned } from '../../engine/replay/repro-fit.ts';
import type { Caller } from '../../engine/run/clients.ts';
import type { SeedResult } from '../types.ts';

export interface Steerer {
  steer(scenario: Scenario, plan: ScenarioPlan, world: () => World): SteeredWorld;
  /** @param first the run of the plan itself */
  check(scenario: Scenario, plan: ScenarioPlan, first: SteeredRun, checking: Checking): SeedResult;
  /** @returns the same fixes, with their verdicts */
  tryFixes?(scenario: Scenario, asked: FixesToTry): Fixes;
}

export interface FixesToTry {
  readonly fixes: Fixes;
  /** The plan of the finding's repro, and the seed that has found it. */
  readonly plan: ScenarioPlan;
  readonly seed: number;
  readonly run: RunSteered;
}

export interface Checking {
  /** Makes a further run. */
  readonly run: RunSteered;
  /** Takes the result so far, each time that it has a new finding. */
  readonly onFinding: (soFar: SeedResult) => void;
}

/** The script of one world. */
export interface SteeredWorld {
  readonly probe: Probe;
  /** Whether the notes of its run must have lines of code. */
  readonly needsLines: boolean;
  /** Set if a recorder takes all notes, and needs their lines to the end. */
  isRecorded: boolean;
  /** Takes all observations and notes of the world. */
  hear(observation: Observation, envelope: Envelope): void;
  /** Wraps the process of a client, so that the script can make its calls. */
  drive(caller: Caller, process: Process): Process;
}

export interface SteeredRun {
  readonly result: SeedResult;
  readonly steered: SteeredWorld;
}

export type RunSteered = (plan: ScenarioPlan) => SteeredRun;

export function steererOf({ properties }: Pick<Scenario, 'properties'>): (Property & Steerer) | undefined {
  return properties.find((one): one is Property & Steerer => 'steer' in one);
}

/** As `misfit`, for a plan that may have trials. */
export function misfitOfTrial(scenario: Scenario, pinned: Pinned): string | null {
  const lacksSteerer = pinned.plan.trials !== undefined && steererOf(scenario) === undefined;
  return lacksSteerer
    ? 'it is a trial of atomicCalls(), which the scenario no longer has'
    : misfit(scenario, pinned);
}
