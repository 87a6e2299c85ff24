/**
 * The types of a scenario and of its plans. An author writes a `ScenarioSpec`: a `System` of processes, a
 * `Workload` for its clients, faults and properties. `scenario()` in define.ts turns that into a `Scenario`,
 * whose `plan(seed)` returns a `ScenarioPlan`: all that is decided before a run begins, as plain data.
 */
import type { Group } from '../../../core/groups/host.ts';
import type { Envelope, Observation, Outcome } from '../../../core/observe.ts';
import type { Codec, Ports, Process, Random } from '../../../core/ports.ts';
import type { Baseline } from '../../../properties/baseline.ts';
import type { Finding } from '../../../properties/finding.ts';
import type { Property, ReplicaTimings, Rotation } from '../../../properties/property.ts';
import type { DrawnOption } from '../../../reports/words/shrunk-words.ts';
import type { Words } from '../../../sim/random/distributions.ts';
import type { Fault, Nemesis, Selectors, ServiceFacts } from '../../../sim/faults/faults.ts';
import type { MessageTap } from '../../../sim/message-tap.ts';
import type { Observer } from '../../../sim/observer.ts';
import type { World } from '../../../sim/world.ts';
import type { Decision, DelaySpec, NetworkPlan, WorldPlan } from '../../../sim/plan.ts';
import type { CoverageGoal } from './coverage-goal.ts';
import type { OfKind } from './system-kind.ts';
import { optional, required } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

/** A fixed number, or a range [min, max] from which each seed draws. */
export type Range = number | readonly [min: number, max: number];

/**
 * Ends an operation. `place`: log index where it took effect, 0 if unknown. `session` and `number` identify
 * the request, 0 without.
 */
export type Done = (
  id: number,
  outcome: Outcome,
  value: unknown,
  place?: number,
  session?: number,
  number?: number,
) => void;

/**
 * Reports that an operation waits (in a queue, at a barrier) since the entry at `place`. Called at most once,
 * before the operation ends.
 */
export type Waits = (id: number, place: number) => void;

/**
 * Starts an extra operation that the client needs for a given one. It becomes part of the history and ends by
 * `done` with the returned id.
 */
export type Ask = (operation: unknown, group?: number) => number;

/**
 * A client: a process that also executes operations, and ends each exactly once through `done`. It may use
 * the timer keys 0–59.
 */
export interface ClientProcess extends Process {
  /** @param group group that the operation is for; 0 if the system has only one */
  invoke(id: number, operation: unknown, group: number): void;
  /** Whether the planned operations must still wait, because the system is starting. */
  readonly isWaiting?: () => boolean;
  /** Whether a planned operation has turned out to be needless. It is then left out. @internal */
  readonly skips?: (operation: unknown) => boolean;
  /**
   * Calls a function that checks the system at the end (`atEnd`).
   * @param ended receives the thrown error, or null, and what to do about it. With `obstacle`, such as `db
   *   refused the connection`, the function could not run: it is tried again
   */
  finalCheck?(name: string, ended: FinalCheckEnded): void;
}

export type FinalCheckEnded = (error: unknown, advice?: readonly string[], obstacle?: string) => void;

/** The options of a system that a varied scenario may draw, because it has not fixed them. @internal */
export interface Knobs<C> {
  /** Gives some of them unusual values. Unless `isExtreme`, the system must still make progress in time. */
  turn(
    configuration: C,
    random: Random,
    plan: {
      readonly isExtreme: boolean;
      readonly driftsWithin: (ppm: number) => boolean;
      /** A stream of its own, so that a new size changes no other draw of a seed. */
      readonly randomOfSizes: Random;
      /** False for a user's scenario, whose load and properties may rely on the documented limits. */
      readonly mayShrinkLimits: boolean;
    },
  ): C;
  /** Those that do not have their defaults. */
  turned(configuration: C): readonly DrawnOption[];
  /** Puts back their defaults. Null: those do not fit the other options. */
  reset(configuration: C, names: readonly string[]): C | null;
}

/** Faults that a varied scenario gets in a share of its seeds. @internal */
export interface ExtraFault {
  readonly nemesis: Nemesis;
  readonly percent: number;
}

/** The processes on the hosts. `C` is the configuration that is drawn for each seed: plain data. */
export interface System<C = unknown> extends OfKind {
  readonly name: string;
  /** The packages whose native addons its programs may load. With any, a seed may have several hashes. */
  readonly addons?: readonly string[];
  /** The real folders from which the places of its programs are named. @internal */
  readonly folders?: readonly string[];
  /** The results of `stateMachine()` that its replicas run, as the user gave them. @internal */
  readonly machines?: readonly unknown[];
  /** Number of servers, if the system needs an exact one. */
  readonly servers?: number;
  /** Names of the functions that its clients have, if known before a run. */
  readonly functions?: () => { readonly of: string; readonly names: readonly string[] } | null;
  /**
   * Names of its servers, in order; its clients are then client-1, client-2 … Default: n0, n1 … and c0, c1 …
   */
  readonly hostNames?: readonly string[];
  /** The system's services, if it is a system of ordinary programs. */
  readonly services?: readonly ServiceFacts[];
  /** Without one of its hosts, a run would fail for another reason, so shrinking keeps all. @internal */
  readonly keepsAllHosts?: boolean;
  /** Most servers that it can run; absent: any number. */
  readonly serversMax?: number;
  /** Each scenario of this system checks these, too. @internal */
  readonly properties?: readonly Property[];
  /** Draws the system's configuration for a seed (batch limit …). */
  configure?(random: Random, servers: number): C;
  /** @internal */
  readonly knobs?: Knobs<C>;
  /** The timings of its replicas, from which properties take their bounds. @internal */
  timings?(configuration: C): ReplicaTimings;
  /** Makes observations of its messages, for the checkers of liveness. @internal */
  tap?(show: (observation: Observation, envelope: Envelope) => void, configuration: C): MessageTap;
  /** The same for the messages between servers, if a property hears `core-messages`. @internal */
  protocolTap?(show: (observation: Observation, envelope: Envelope) => void, configuration: C): MessageTap;
  /** Lets its processes check themselves, if a property hears `self-checks`. @internal */
  inspector?(inspection: Inspection): Observer;
  /** A write and a read that disturb no workload, and that succeed whenever a quorum works. @internal */
  readonly probes?: readonly unknown[];
  /**
   * Draws the groups of a run, for a system that runs several on the same hosts. They never change during the
   * run. Observations must carry the number of the group, and its files must be in a folder with that name
   * (`2/…`). Default: one group of all servers.
   */
  groups?(random: Random, servers: number): readonly Group[];
  /** @param groups the groups of this run; empty if the system draws none */
  process(ports: Ports, configuration: C, groups: readonly Group[]): Process;
  client?(
    ports: Ports,
    configuration: C,
    done: Done,
    waits: Waits,
    ask: Ask,
    groups: readonly Group[],
  ): ClientProcess;
  /** Without a codec, messages are hashed as plain data and cannot be sent as bytes. */
  readonly codec?: Codec;
  /**
   * Part of the paths of files that have their own checksum (snapshots), so that each is valid or invalid as
   * a whole. Damage may hit them as soon as they are durable. Other files are damaged only in the part that
   * was durable before the last fsync of their folder. Default: files that were synced and then renamed.
   */
  readonly rotsAtOnce?: string;
  /**
   * Names that faults may aim at (`leader`, `follower`, `most-behind`), computed from observations. Created
   * anew for each run.
   */
  selectors?(
    groups: readonly Group[],
  ): Selectors & { observe(observation: Observation, envelope: Envelope, kind: string): void };
  /** The names that its selectors know. Default: any. @internal */
  readonly selectorNames?: readonly string[];
}

/** A planned operation: `waitUs` after the previous one ended (closed loop) or was invoked (open loop). */
export interface PlannedOperation {
  readonly waitUs: number;
  readonly op: unknown;
  /** Skip the operation unless this client's last acquire of that lock succeeded. */
  readonly ifHeld?: string;
  /** Skip the operation if this client's last one succeeded. @internal */
  readonly isRetry?: boolean;
  /** Group that the operation is for, if the system runs several (default 0). */
  readonly group?: number;
  /** The operation does not begin earlier than this, counted from the start of the client. */
  readonly notBeforeUs?: number;
  /** Where its author wrote it, for errors: `operations[1]`. */
  readonly entry?: string;
  /** Its position in `ScenarioPlan.stages`. `waitUs` counts once that stage has begun. @internal */
  readonly stage?: number;
}

/** A part of the load. Clients skip the calls that it no longer needs. */
export interface LoadStage {
  /**
   * The ids of episodes whose triggers count during this stage. It ends when they have ended. Without any,
   * each client makes one call.
   */
  readonly faults?: readonly number[];
  /** Each client calls until it is served. If one runs out of calls, no later stage begins. */
  readonly isCheck?: boolean;
}

/** The planned load of one client. */
export interface ClientPlan {
  readonly mode: 'closed' | 'open';
  readonly operations: readonly PlannedOperation[];
  /** The client's calls after the healing, in a plan that settles. */
  readonly afterwards?: Afterwards;
  /**
   * From this time on, the client waits `factor` times as long before each operation, and at least `waitUs`.
   * @internal
   */
  readonly slowsDown?:
    | { readonly fromUs: number; readonly waitUs: number; readonly factor?: number }
    | undefined;
  /** The client begins no operation in these periods, which are in the order of time. @internal */
  readonly rests?: readonly Rest[] | undefined;
}

/** A period in the time of the world. @internal */
export interface Rest {
  readonly fromUs: number;
  readonly untilUs: number;
}

/** A client calls each function until it works. It needs only a few of these calls if all is well. */
export interface Afterwards {
  /** How long a call may hang, and a function may fail. */
  readonly withinUs: number;
  readonly functions: readonly {
    readonly name: string;
    /** Whether it works in a run without faults. */
    readonly works: boolean;
    readonly operations: readonly PlannedOperation[];
  }[];
  /** While one of these leaves a replica out, the client goes on calling. */
  readonly rotations?: readonly Rotation[];
  /** Whether rounds of calls and rest follow, which show leaks. */
  readonly hasRounds: boolean;
  /** With it, the system rests at the end until it behaves as in the baseline run. @internal */
  readonly baseline?: Baseline | undefined;
}

/** What a workload knows when it draws the operations of one client. */
export interface WorkloadContext {
  /** The number of this client, from 0. */
  readonly client: number;
  /** The number of clients. */
  readonly clients: number;
  /** Number of servers: hosts 0 … servers − 1. */
  readonly servers: number;
  /** The groups of this run, if the system has several. */
  readonly groups?: readonly Group[];
  /** The length of the fault phase, with which the run begins. */
  readonly faultPhaseUs: number;
  /** The time to fill with operations. It includes the phases after the faults. */
  readonly totalUs: number;
  /** Random numbers for this client. */
  readonly random: Words;
  /** Random numbers that are the same for every client of a run, for what they share, such as keys. */
  readonly common: Words;
  /** For a workload that must fit the faults of its seed. @internal */
  readonly seed?: number;
}

/** Draws the operations of one client. */
export interface Workload<Context extends WorkloadContext = WorkloadContext> {
  /** Client functions that the operations call by name. */
  readonly functions?: readonly string[];
  draw(context: Context): ClientPlan;
}

export const scenarioFields = {
  /** The name in commands, reports and file names. It may have letters, digits, `-` and `/`. */
  name: required<string>(),
  /** One sentence about the scenario, which `stormglass list` prints. */
  summary: optional<string>(),
  /**
   * The number of servers, or a range `[min, max]` from which each seed picks one: 1 to 64, and at most 51
   * for the built-in Raft. Leave it out with `services()`.
   */
  nodes: optional<Range>(),
  /** The number of clients, or a range: up to 64. Default: 3 if there is a workload. */
  clients: optional<Range>(),
  /** How long faults may start. */
  durationMs: required<number>(),
  /**
   * The lengths of the two phases after the faults, as `{ quorum, all }`. Default: as long as the properties
   * need, which is 0 for most.
   */
  healMs: optional<{ readonly quorum: number; readonly all: number }>(),
  /**
   * From this many seeds on, each fault must have had an effect and each coverage goal must have been
   * reached, or the campaign does not pass. Default: 50.
   */
  minSeeds: optional<number>(),
  /** What runs on the servers: `replica()`, `services()`, or a protocol of your own. */
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- any configuration will do
  process: required<System<any> | ((ports: Ports) => Process)>(),
  /** What the clients do, such as `mix()`, `calls()` or `discovered()`. */
  workload: optional<Workload<WorkloadContext & { readonly faultPhaseUs: number }>>(),
  /** The faults to inject, such as `[crashes(), partitions()]`. Default: none. */
  faults: optional<readonly (Fault | Nemesis)[]>(),
  /**
   * How links behave without a fault. `delay` is `{ minUs, maxUs, tailPpm, tailMaxUs }`: a range, to which
   * the share `tailPpm` of messages adds up to `tailMaxUs`. That share and the rates `lossPpm`,
   * `duplicationPpm` and `reorderPpm` are in parts per million. Each seed draws the rates that you leave out.
   * With `{ lossPpm: 0 }`, only faults lose messages.
   */
  network: optional<Partial<NetworkPlan>>(),
  /** How long an fsync takes, in the form of `network.delay`. */
  fsync: optional<DelaySpec>(),
  /**
   * Which unsynced creations, renames and removals of files survive a power cut. `'ordered'` (default): all
   * up to some point, as on ext4, and a program's fsync of a new file also keeps its name and its new
   * folders. `'reordering'`: any of them. On both, a rename is atomic, and an fsync of either folder keeps a
   * move between two folders.
   */
  disk: optional<'ordered' | 'reordering'>(),
  /**
   * How much a clock may run too fast or too slow, in parts per million. Default: 10,000, which is 1 %. The
   * clocks of `services()` drift that much only if you set this field.
   */
  rhoPpm: optional<number>(),
  /** The rules that must hold in every run. Stormglass adds `process-alive`. */
  properties: required<readonly Property[]>(),
  /** Situations that at least one seed must reach: names from `stormglass list --all`, or your own. */
  coverageGoals: optional<readonly (string | CoverageGoal)[]>(),
  /** How long the property `progress` lets an operation take after the faults. Default: 10,000. */
  progressBoundMs: optional<number>(),
  /**
   * Whether seeds also try what the scenario does not ask for, such as worse clocks, reordered messages, and
   * unusual options of `replica()`. Default: false.
   */
  vary: optional<boolean>(),
};

/** The argument of `scenario()`. Durations are in milliseconds of virtual time. */
export interface ScenarioSpec extends OptionsOf<typeof scenarioFields> {
  /** Replaces the faults that `vary` adds. @internal */
  readonly extraFaults?: readonly ExtraFault[];
}

/** As `ScenarioSpec`. With `services()`, `durationMs` may be left out: it is then 20,000. */
export type WrittenSpec = Omit<ScenarioSpec, 'durationMs'> & {
  /** The length of the fault phase. Only `services()` has a default, which is 20,000. */
  readonly durationMs?: number;
};

/**
 * A mix of faults chooses among many classes, and not every class has an effect on every system. @internal
 */
export interface Mixed {
  readonly mixes: readonly object[];
  /** The ids of the classes that only mixes draw. Coverage does not require them. */
  readonly optional: readonly string[];
}

/** A checked and complete scenario. Only `scenario()` makes one. */
export interface Scenario {
  readonly name: string;
  readonly summary: string;
  readonly minSeeds: number;
  readonly nodes: Range;
  readonly clients: Range;
  readonly system: System;
  readonly properties: readonly Property[];
  readonly faults: readonly Fault[];
  /** Only the variation draws these, so coverage does not require them. @internal */
  readonly extraFaults?: readonly Fault[];
  /** Its author passed this to `scenario()`. @internal */
  readonly spec?: ScenarioSpec;
  /** @internal */
  readonly mixed?: Mixed | undefined;
  /** Whether a run ends so soon that only a property that can wait may check its end. @internal */
  readonly endsEarly?: (plan: ScenarioPlan) => boolean;
  /** What the reports of its layer must know, such as the rows of a table. @internal */
  readonly layout?: object;
  /**
   * Set by `exactly()`: how reports name the faults that it lists. The keys are the ids of episodes, and the
   * links and numbers of messages, as in `0>1 3`. @internal
   */
  readonly written?: {
    readonly faults: ReadonlyMap<number, string>;
    readonly messages: ReadonlyMap<string, string>;
  };
  readonly goals: readonly CoverageGoal[];
  readonly progressBoundUs: number;
  /** Bound of the clocks' drift. A plan that exceeds it switches off properties that assume `drift<=rho`. */
  readonly rhoPpm: number;
  /** A plan with a load, whatever seed 1 tries. @internal */
  usualPlan?(): ScenarioPlan;
  /**
   * Returns the whole plan of a seed: always the same for the same seed. With `production()`, `healthy()` or
   * `atomicCalls()` it first learns what that seed needs. That takes runs, so do not call it inside a
   * promise.
   */
  plan(seed: number): ScenarioPlan;
}

/** A plan as stored in a repro: JSON. */
export interface ScenarioPlan {
  readonly world: WorldPlan;
  readonly configuration: unknown;
  /** Present if the system runs several groups on these servers. */
  readonly groups?: readonly Group[];
  readonly clients: readonly ClientPlan[];
  /** The clients go through these together, until the healing. @internal */
  readonly stages?: readonly LoadStage[];
  /** Functions that the first client calls after all faults are healed and all calls have ended. */
  readonly atEnd?: readonly string[];
  /** Findings with one of these texts do not end the run. */
  readonly ignore?: readonly string[];
  /**
   * The run ends only at a finding of this property whose id is not among `past`. A repro has it if its
   * campaign went on past findings. @internal
   */
  readonly seeks?: {
    readonly property: string;
    readonly past: readonly string[];
    /** If set, the finding must also have the rule and the topic of this one. */
    readonly like?: Pick<Finding, 'property' | 'rule' | 'topic' | 'details' | 'mistake'>;
    /** If set, the plan has only calls of these, after the first ones. */ readonly functions?: readonly string[];
  };
  /** Plain data that the checks of programs have learnt from a run without faults. @internal */
  readonly habits?: object;
  /** The refused probes that the survey has met, although all went well. @internal */
  readonly harmlessRefusals?: readonly string[];
  /** The script of `atomicCalls()`, as plain data. It takes the place of load and faults. @internal */
  readonly trials?: object;
  /** No call has succeeded in the baseline run. A repro does not keep it. @internal */
  readonly isBaselineIdle?: true;
  /** Outcomes of single messages. A repro keeps them beside its plan. */
  readonly decisions?: readonly Decision[];
}

/** The run in which the processes of a system check themselves. @internal */
export interface Inspection {
  readonly world: () => World;
  readonly groups: readonly Group[];
  /** Makes a process of a server that is no part of the world. */
  readonly process: (ports: Ports, groups: readonly Group[]) => Process;
  readonly show: (observation: Observation, envelope: Envelope) => void;
  /** From this time on, even the costly checks follow each input. */
  readonly checksAllFromUs: number;
}
