/** The traits by which plans and searches adapt to a system. */
import type { SystemKind } from '../../../properties/property.ts';
import type { DiskPlan } from '../../../sim/plan.ts';
// eslint-disable-next-line import-x/no-restricted-paths -- the methods of a runtime take runs
import type { SystemRuntime } from '../run/system-runtime.ts';

export interface Traits {
  readonly kind: SystemKind;
  readonly conditions: Conditions;
  /** Whether processes use promises. Then an event may never end, and schedules cannot be explored. */
  readonly isAsynchronous: boolean;
  /** Whether a recorded run says which request led to which. */
  readonly tracesRequests: boolean;
  /** Whether a run costs far more than checking it. Then searches avoid runs, not checks. */
  readonly isSlow: boolean;
  /** The cost of a run, in events of the built-in Raft, which handles about 1,200 in a millisecond. */
  workOf(hosts: number, events: number): number;
}

/** The limits within which a seed draws. */
export interface Conditions {
  /** Messages that are lost, duplicated and reordered, each. */
  readonly ratePpm: number;
  /** How wrong a wall clock is at the start. */
  readonly offsetUs: number;
  /** How wrong the rate of a clock is, if the scenario does not say. */
  readonly driftPpm: number;
  /** How its disks differ from the strictest ones. */
  readonly disk?: Pick<DiskPlan, 'tears' | 'writeBackUs' | 'freesSpace'>;
}

export interface RuntimeHolder {
  /** Absent for synchronous processes. @internal */
  readonly runtime?: SystemRuntime;
  /** Default: those of its runtime, or else those of a user's protocol. @internal */
  readonly traits?: Traits;
}

/** The cost of setting up a world. */
const WORK_PER_WORLD = 500;

const ofOwnProtocol: Traits = {
  kind: 'protocol',
  // Protocols must tolerate worse networks and clocks than usual.
  conditions: { ratePpm: 20_000, offsetUs: 500_000_000, driftPpm: 10_000 },
  isAsynchronous: false,
  tracesRequests: false,
  isSlow: false,
  workOf: (_hosts, events) => WORK_PER_WORLD + events,
};

export const traitsOfReplica: Traits = { ...ofOwnProtocol, kind: 'core' };

export function traitsOf(system: RuntimeHolder): Traits {
  return system.traits ?? system.runtime?.traits ?? ofOwnProtocol;
}

export function isOwnProtocol(system: RuntimeHolder): boolean {
  return traitsOf(system).kind === 'protocol';
}

export function runsPrograms(system: RuntimeHolder): boolean {
  return traitsOf(system).kind === 'programs';
}
