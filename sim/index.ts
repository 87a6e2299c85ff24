/**
 * The simulated world by itself, for a harness of your own: plans, faults and the event loop.
 *
 * @module stormglass/sim
 */
export { plainCodec } from './digest.ts';
export type { DamageKind } from './disk/damage.ts';
export type { DrawContext, EpisodeDraft, Fault, FaultControl, Nemesis, Selectors } from './faults/faults.ts';
export { lockstep } from './lockstep.ts';
export type { When, WorldPlan } from './plan.ts';
export { faultPhaseUsOf } from './plan.ts';
export { World, type WorldSpec } from './exported-world.ts';

/* The signatures of this entry and of the others need these types. */
export type { Deviation, Schedule } from './explore/schedule.ts';
export type { LinkQuality, ServiceFacts } from './faults/faults.ts';
export type { FileView, HostView } from './inspect.ts';
export type { Divergence, DivergingEvent } from './lockstep.ts';
export type {
  ClockPlan,
  Decision,
  DelaySpec,
  DiskPlan,
  Episode,
  NetworkPlan,
  Pattern,
  PhasePlan,
  Resolution,
  Target,
} from './plan.ts';
export type { Words } from './random/distributions.ts';
export type { HandledEvent, Runtime } from './runtime.ts';
export type { ConnectionFacts } from './streams/connection-faults.ts';
export type { NetworkFault } from './streams/lan.ts';
export type {
  DeliveredMessage,
  MissedMessage,
  Observer,
  RecordedEvent,
  SentMessage,
  Transit,
} from './observer.ts';
export type { ReseedAt, WorldStats } from './world-spec.ts';
