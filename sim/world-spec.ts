/** What a world is made of, and what it counts. */
import type { Codec, Ports, Process } from '../core/ports.ts';
import type { Scout } from './explore/steered-order.ts';
import type { Fault, Selectors } from './faults/faults.ts';
import type { HeldBack } from './faults/held-back.ts';
import type { Detail, Probe } from './faults/steering.ts';
import type { Observer } from './observer.ts';
import type { Decision, Resolution, WorldPlan } from './plan.ts';
import type { Runtime } from './runtime.ts';
import { hashBuiltIn } from './built-in-hash.ts';

/**
 * Another future for the same past: the run is the same up to event `seq`, and later random numbers also
 * depend on `salt`.
 */
export interface ReseedAt {
  /** The first event, from 1, that uses the other random numbers. */
  readonly seq: number;
  /** An integer from 0 on. */
  readonly salt: number;
}

/** The parts of a world. */
export interface WorldSpec {
  readonly plan: WorldPlan;
  /**
   * Creates the process of one boot; called for every boot of every host, clients (`node >= servers.length`)
   * included.
   */
  readonly factory: (ports: Ports) => Process;
  readonly codec: Codec;
  /** Adds what a process emits to the hash. Default: all its data. @internal */
  readonly hashEmitted?: typeof hashBuiltIn;
  /** The observations of its processes show which servers are members, as those of Raft do. @internal */
  readonly followsMembers?: boolean;
  /** No process changes a message that it has sent or received, so none needs a copy. @internal */
  readonly sharesMessages?: boolean;
  /** The fault classes that the plan's episodes name. */
  readonly faults: readonly Fault[];
  readonly selectors?: Selectors | undefined;
  /** They are called in this order. */
  readonly observers: readonly Observer[];
  /** By fault: how many servers may be down or not ready once it has struck. @internal */
  readonly awayMax?: ReadonlyMap<string, number> | undefined;
  /** Frozen outcomes of single messages. */
  readonly decisions?: readonly Decision[] | undefined;
  /** One message that arrives later. @internal */
  readonly heldBack?: HeldBack | undefined;
  /** Recorded results of triggers and selectors. */
  readonly resolutions?: readonly Resolution[] | undefined;
  /** From this event on, all random numbers are different ones. */
  readonly reseedAt?: ReseedAt | undefined;
  /** Whether people will read this run. Default: no. */
  readonly isRecorded?: boolean;
  /** Finds work that handlers leave for later. Without it, only a returned promise is noticed. */
  readonly runtime?: Runtime | undefined;
  /** Looks at a run that follows a schedule. @internal */
  readonly scout?: Scout | undefined;
  /** The script that steers this world. @internal */
  readonly probe?: Probe | undefined;
  /** @internal */
  readonly detail?: Detail | undefined;
}

/** Counts of a run so far. */
export interface WorldStats {
  readonly messagesSent: number;
  /** Lost on the way, cut off, or sent to a host that was down. */
  readonly messagesLost: number;
  readonly duplicated: number;
  readonly crashes: number;
  /** Crashes of hosts that had an fsync in flight. */
  readonly crashesInFsync: number;
  /** How often a one-way link was cut. */
  readonly cuts: number;
  readonly bytesWritten: number;
}

/**
 * For processes that Stormglass has written. It knows what they emit, and they leave messages alone.
 * @internal
 */
export const trustingProcesses = { hashEmitted: hashBuiltIn, followsMembers: true, sharesMessages: true };
