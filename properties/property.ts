/**
 * A property subscribes to kinds of observation, keeps its own state, and reports violations. It must work
 * incrementally and never look back: a run makes hundreds of thousands of observations a second.
 */
import type { FaultExcuse } from '../core/fault-excuse.ts';
import type {
  CustomObservation,
  Envelope,
  KnownObservation,
  ObservationOf,
  MachineLimit,
} from '../core/observe.ts';
import type { About, Evidence, WarningAdvice, Violation, WrongAnswer } from './finding.ts';
import type { Baseline } from './baseline.ts';
import type { Traits } from './data/traits.ts';

/** A condition of the property. If a plan breaks it, the property is switched off. */
export type Assumption = 'drift<=rho' | 'damage<=f' | 'healed-at-end';
/** The system that the property can watch. Recordings of real processes satisfy only `nothing`. */
export type Need = 'nothing' | 'global-order' | 'virtual-time';

/** A replication group of a run: its number, and its voters, ascending. */
export interface GroupFacts {
  readonly id: number;
  readonly voters: readonly number[];
}

/**
 * Facts about an error besides its message. They are not part of the observation `threw`, because stack
 * traces differ between runtimes.
 */
export interface ThrownError {
  /** File and line: `stock.ts:3`. */
  readonly place?: string | undefined;
  /** The innermost frames, and what to do next. */
  readonly details?: readonly string[];
  /** The values that the error names: see `Violation`. */
  readonly about?: About | undefined;
}

/** The parts of the plan of a run of programs that properties may read. */
export interface ProgramsPlan {
  readonly services: readonly {
    readonly name: string;
    readonly hosts: readonly number[];
    readonly kind: string;
    readonly entry?: string;
  }[];
  readonly episodes: readonly {
    readonly id: number;
    readonly durationUs: number;
    readonly args: { readonly [name: string]: unknown };
  }[];
  readonly network: { readonly lossPpm: number; readonly delay: { readonly maxUs: number } };
  /** The functions of clients that are known to work without faults. */
  readonly working: readonly string[];
  readonly rotations: readonly Rotation[];
  /** The wall clock of the first host at the start. The others differ little. */
  readonly wallOffsetUs?: number | undefined;
  readonly baseline?: Baseline | undefined;
  /** By the id of a fault: the failures that it excuses. A fault that is missing excuses all. */
  readonly excuses?: ReadonlyMap<string, FaultExcuse>;
  /** Whether the code that the programs have loaded so far can make this note. */
  readonly canNote?: ((note: 'lock.released' | 'barrier.arrived') => boolean) | undefined;
  /** Whether the replicas of a Raft have so far used gRPC, or an encoding that Stormglass cannot decode. */
  readonly usesEncoding?: ((encoding: 'gRPC' | 'unknown') => boolean) | undefined;
}

/** Without faults, the hosts of `sender` use the replicas of `service` in turn. */
export interface Rotation {
  readonly sender: string;
  readonly service: string;
}

/** How many things a property has checked in one run. */
export interface CheckedCount {
  count: number;
}

/** The timings that the replicas of a run were given, in microseconds. @internal */
export interface ReplicaTimings {
  readonly heartbeatUs: number;
  readonly electionMinUs: number;
  readonly electionMaxUs: number;
  readonly preVoteUs: number;
  readonly checkQuorumUs: number;
  readonly snapshotRetryUs: number;
  /** The longest time between two attempts of a client's request. */
  readonly clientRetryUs?: number;
  /** The drift that the replicas allow for, in ppm. It may be more than the clocks of the run have. */
  readonly rhoPpm?: number;
  /**
   * A leader keeps the entries after a snapshot that it sends, if its log and its snapshots are within these.
   */
  readonly roomyLogEntries?: number;
  readonly smallSnapshotBytes?: number;
  /** The scenario makes its own clients, so it is not known when they give up. */
  readonly hasOwnClients?: boolean;
  /** How long the sessions of its clients live. */
  readonly sessionTtlUs?: number;
  readonly limits?: ShrunkLimits;
}

/** The limits of the machine that the seed has made smaller than they are on real hosts. */
export type ShrunkLimits = {
  readonly [
    Name in MachineLimit | 'valueBytesMax' | 'unitsPerPlace' | 'excessWindow' | 'entryBytes' | 'sessionWaits'
  ]?: number;
};

/** The observations that a run makes only if a property needs them. */
export type Input =
  /** The requests of programs, such as those to their databases. */
  | 'requests'
  /** The same, for a property that also checks systems without programs. */
  | 'calls'
  /** The messages of Raft that programs send each other. */
  | 'raft-messages'
  /** The messages of the built-in replica, from the start of the run. */
  | 'core-messages'
  /** What the built-in replicas and clients find when they check themselves. */
  | 'self-checks'
  /** The state of each server of a user's protocol after each step. */
  | 'states'
  /** Each message that the processes of a user's protocol send and receive. */
  | 'messages';

export function hears(property: Pick<Property, 'hears'>, input: Input): boolean {
  return property.hears?.includes(input) === true;
}

/** The facts about the watched run. */
export interface WatchContext {
  /** Voters, ascending. */
  readonly servers: readonly number[];
  /** All hosts, clients included. */
  readonly hosts: number;
  /** The first client's host. Default: the number of voters. */
  readonly firstClient?: number | undefined;
  /** The names of the hosts, by number. Default: servers n0, n1 …, clients c0, c1 … */
  readonly hostNames?: readonly string[] | undefined;
  /**
   * The groups of a run with several. A property that watches across groups gets all of them, any other the
   * one that its instance watches.
   */
  readonly groups?: readonly GroupFacts[] | undefined;
  /** The bound for progress after a healing. */
  readonly progressBoundUs: number;
  /** The clock drift that the system allows for, in ppm. */
  readonly rhoPpm: number;
  /** Default: those of a user's protocol. @internal */
  readonly traits?: Traits | undefined;
  /** The timeouts and limits of the built-in replica. @internal */
  readonly timings?: ReplicaTimings | undefined;
  /** The budget of searches, in states. */
  readonly maxStates: number;
  /** Whether to search even if a witness was found (true for 1 of 16 seeds). */
  readonly searchAnyway: boolean;
  /** The services and faults of a system of programs. @internal */
  readonly programs?: ProgramsPlan | undefined;
  /** The error of the process that `threw` just now. Absent for recordings. */
  readonly thrown?: (() => ThrownError) | undefined;
  /** Long computations must call this regularly. Otherwise they count as events that do not end. */
  readonly onProgress?: (() => void) | undefined;
  /**
   * An object that several properties of a run share (the log book), created once. If it is a `Watch`, it is
   * subscribed when it is created, so it receives each observation before the properties that use it.
   */
  shared<T>(key: string, make: () => T): T;
  /**
   * Reports a violation. Later ones of the same property are ignored.
   * @param violation a sentence is enough. Its rule is then named after the kind of observation that revealed
   *   it
   * @param evidence this and the following are for a violation that is only a sentence
   */
  fail(
    violation: string | Violation,
    evidence?: readonly Evidence[],
    details?: readonly string[],
    wrongAnswer?: WrongAnswer,
  ): void;
  /** Reports a warning. The run goes on. Later ones with the same rule and subject are ignored. */
  suspect(violation: Violation, advice: WarningAdvice): void;
  /**
   * Adds to a counter of the run. Campaigns add counters up, and their results store them.
   * @param by a whole number; default 1. With 0, the key is listed as one that has not happened yet
   */
  count(section: string, key: string, by?: number): void;
  /** Leaves the verdict open, because a search ran out of budget. */
  undecided(message: string): void;
  /**
   * Starts a count of what the property checks. If it stays 0 in all runs, reports say "not checked".
   * @param things in the plural: `elections`
   * @internal
   */
  startCount(things: string): CheckedCount;
  /** For properties of histories: how many operations they checked, and how many they received. @internal */
  countOperations(checked: number, shown: number): void;
}

/** Handles observations of one kind. The envelope is reused between calls. */
export type Handler<K extends string> = (observation: ObservationOf<K>, envelope: Envelope) => void;

/** A handler of a custom kind. It may narrow the observation to the type that its process emits. */
export type OwnHandler = {
  // A method, because methods may narrow their parameters.
  handle(observation: CustomObservation, envelope: Envelope): void;
}['handle'];

/** Handlers by kind of observation. Known kinds are typed, custom ones are open records. */
export type Handlers = {
  readonly [K in KnownObservation['kind']]?: Handler<K>;
} & { readonly [kind: string]: OwnHandler | undefined };

/** A property that watches one run. */
export interface Watch {
  /** Handlers by kind of observation; the envelope is reused between calls. */
  readonly on: Handlers;
  /**
   * Whether the run must go on, for a property with `settleMs`. It is asked ten times a virtual second once
   * all faults are healed, and may report a violation.
   * @param isLoadOver until the clients' calls are over, the run goes on whatever it returns
   * @param events how many the run has had so far
   */
  waits?(nowUs: number, isLoadOver?: boolean, events?: number): boolean;
  /** Called after the last event, unless the property was violated before. */
  end?(envelope: Envelope): void;
}

/** Something that must be true in every run. */
export interface Property {
  /** The id that reports, repros and the bug catalogue use. */
  readonly id: string;
  /** The rule, as a sentence. */
  readonly sentence: string;
  /** The heading in reports: `raft`, `locks`, `barriers`, `values`, `histories`, `run`. Default: `own`. */
  readonly family?: string;
  readonly assumes: readonly Assumption[];
  readonly needs: Need;
  /** Whether one instance watches all groups of a run. Default: each group has its own instance. */
  readonly acrossGroups?: boolean;
  /**
   * Set it if the property only waits for something bad, such as an observation `corrupted`. By default, a
   * campaign has not passed if the property had nothing to check in any run.
   */
  readonly mayNeverRun?: boolean;
  /** What it needs besides the observations that every run makes. Each of these costs time. @internal */
  readonly hears?: readonly Input[];
  /**
   * How long its watch may wait for the system to settle, in milliseconds of virtual time. That counts from
   * when all faults are healed and the clients' calls are over. `end` is only called in a run that gave it
   * this time.
   */
  readonly settleMs?: number;
  /** Some seeds of its scenario stop the faults and the load a few times, for it to check. @internal */
  readonly checksInPauses?: boolean;
  /** A scenario leaves it out if it has another property with this id. @internal */
  readonly isDefault?: boolean;
  /** With this property in a scenario, the runs of a campaign go on past their findings. @internal */
  readonly goesOn?: boolean;
  watch(context: WatchContext): Watch;
}

/** The error for an invalid property: code `BAD_SCENARIO`, with the correction. */
export function badProperty(id: string, what: string, next: string): Error {
  return Object.assign(new Error(`property "${id}": ${what}.`), { code: 'BAD_SCENARIO', next });
}

/** Shared things of a run may listen to observations, too. */
export function isWatch(value: unknown): value is Watch {
  return typeof value === 'object' && value !== null && 'on' in value && typeof value.on === 'object';
}
