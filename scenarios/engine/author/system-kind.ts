/**
 * The contract for a kind of system, such as the built-in Raft, a user's protocol, or ordinary programs. The
 * engine calls it, and never asks which kind it has. A kind whose findings or sums need reports of their own
 * also registers those (`reports/layer.ts`), because `stormglass report` loads no scenario.
 */
import { protocolTraits, type Traits } from '../../../properties/data/traits.ts';
import type { DiskPlan } from '../../../sim/plan.ts';
/* eslint-disable import-x/no-restricted-paths -- the contract names the parts of the later steps */
import type { FollowUp } from '../run/second-runs/follow-up.ts';
import type { SystemRuntime } from '../run/system-runtime.ts';
import type { Step } from '../shrink/step.ts';
/* eslint-enable import-x/no-restricted-paths */

export interface SystemKind {
  readonly traits: Traits;
  readonly conditions: Conditions;
  /** The cost of a run, in events of the built-in Raft, which handles about 1,200 in a millisecond. */
  workOf(hosts: number, events: number): number;
  /** Its processes change no message after they have sent it, so the world need not copy messages. */
  readonly isTrusted?: boolean;
  /** Makes its runs. Default: the engine does, which needs synchronous processes. */
  readonly runtime?: SystemRuntime;
  /** The questions that may need a second run of a seed. They come after the general ones. */
  readonly followUps?: readonly FollowUp[];
  /** Its own steps of shrinking. They come before the general ones. */
  readonly shrinkSteps?: readonly Step[];
  /** All kinds of observation that its runs can have. Default: its processes may emit any. */
  readonly observations?: readonly string[];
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

export interface OfKind {
  /** Default: a user's protocol. @internal */
  readonly kind?: SystemKind;
}

/** The cost of setting up a world. */
const WORK_PER_WORLD = 500;

const protocolKind: SystemKind = {
  traits: protocolTraits,
  // Protocols must tolerate worse networks and clocks than usual.
  conditions: { ratePpm: 20_000, offsetUs: 500_000_000, driftPpm: 10_000 },
  workOf: (_hosts, events) => WORK_PER_WORLD + events,
};

/** The built-in Raft emits all that checkers and reports need. */
export const replicaKind: SystemKind = { ...protocolKind, traits: {}, isTrusted: true };

export function kindOf(system: OfKind): SystemKind {
  return system.kind ?? protocolKind;
}

export function traitsOf(system: OfKind): Traits {
  return kindOf(system).traits;
}
