/**
 * The simulated world, for systems other than the built-in replica: plans, faults, random streams, worlds.
 *
 * @module stormglass/sim
 */
export { World } from './exported-world.ts';
export { EVENTS_PER_INSTANT_MAX } from './world.ts';
export type {
  DeliveredMessage,
  RecordedEvent,
  ReseedAt,
  SentMessage,
  WorldSpec,
  WorldStats,
} from './world.ts';
export type { HandledEvent, Runtime } from './runtime.ts';
export type { FileView, HostView } from './inspect.ts';
export { lockstep } from './lockstep.ts';
export type { Divergence, DivergingEvent } from './lockstep.ts';
export { planLengthUs } from './plan.ts';
export type * from './plan.ts';
export type { Deviation, Schedule } from './explore/schedule.ts';
export type { DamageKind } from './disk/damage.ts';
export type * from './faults/faults.ts';
export type { LinkQuality as LinkWeather } from './faults/faults.ts';
export { degradeLink, faultPhaseUsOf } from './released-names.ts';
export { Stream, streamOf } from './random/random.ts';
export type { StreamState } from './random/random.ts';
export { drawDelay, drawExponential } from './random/distributions.ts';
export type { Words } from './random/distributions.ts';
export { digestOfData, plainCodec } from './digest.ts';
export { NoSuchNodeError } from './host.ts';
export { runBareLoop } from './bare-loop.ts';
