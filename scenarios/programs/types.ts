/**
 * The engine's types with the fields that programs and backends need. Each of these is optional, so the
 * values of the engine fit, and the engine cannot read them.
 */
import type { Finding } from '../../properties/finding.ts';
import type { Counters } from '../../reports/result/counts/counters.ts';
import type { Refusal } from '../../sim/programs/index.ts';
import type * as Author from '../engine/author/scenario.ts';
import type * as Contract from '../engine/run/run-contract.ts';
import type * as Second from '../engine/run/second-runs/follow-up.ts';
import type * as Runtime from '../engine/run/system-runtime.ts';
import type { ReadMessage } from './messages/translation.ts';
import type { SteeredWorld } from './runtime/steerer.ts';
import type { Selecting } from './schedule/selection.ts';

export interface System<C = unknown> extends Author.System<C> {
  /**
   * The user's files that the set-up has read, such as migrations. Empty before the first run.
   */
  readonly filesOfSetUp?: () => readonly string[];
  /** The real folders of its Go packages outside the standard library. It may build them. */
  readonly goFolders?: () => readonly string[];
  /**
   * Options of `raftScenario()`, and the names of its replicas. Other systems lack this field.
   */
  readonly ownRaft?: {
    readonly message: ReadMessage | undefined;
    readonly crashes: boolean;
    readonly messagesShow?: string;
    readonly replicas?: readonly string[];
  };
  /**
   * Replaces `client` if the user gave no client module, which a generated workload does not need.
   */
  readonly emptyClient?: System<C>['client'];
}

export interface Workload<
  Context extends Author.WorkloadContext = Author.WorkloadContext,
> extends Author.Workload<Context> {
  /** Binds a generated workload to its system, which it may have to run to learn the routes. */
  forSystem?(learner: Learner): Workload;
  /**
   * Searches for working calls of the routes in `documented`. Only `atomicCalls()` calls it. The real type
   * is `RouteSearch`, which belongs to the layer of backends and cannot be imported here.
   */
  readonly searchRoutes?: (...given: never[]) => unknown;
  /**
   * What the workload's OpenAPI documents say about each route, as plain data. Undefined until the workload
   * has generated its first call.
   */
  readonly documented?: readonly { readonly name: string }[] | undefined;
  /**
   * A sequence of calls that is known to work, with which `atomicCalls()` builds up data. Undefined until
   * the workload has generated its first call.
   */
  readonly walk?: readonly { readonly client: number; readonly op: unknown }[] | undefined;
  /**
   * Set if a longer search may find more working calls. `find()` runs that search, and returns a sequence
   * that also has the earlier calls. `seeds` is the number of seeds reserved for trials of the new ones.
   * Undefined until the workload has generated its first call.
   */
  readonly later?: { readonly seeds: number; find(): Pick<Workload, 'walk' | 'counters'> } | undefined;
  /** Settings that are passed to each client directly, because a plan cannot hold them. */
  readonly forClients?: readonly object[];
  /**
   * What a generated workload reports in the summary, such as which routes work. Undefined until the
   * workload has generated its first call.
   */
  readonly counters?: Counters | undefined;
  /**
   * Each call makes many requests, and the same ones each time, as a recorded journey does. A few calls are
   * then enough to see everything that a function does. Undefined until the workload has generated its
   * first call.
   */
  readonly hasLongCalls?: boolean | undefined;
  /**
   * The number of requests in one round, which makes each of the workload's journeys once. Undefined until
   * the workload has generated its first call.
   */
  readonly requestsPerRound?: number | undefined;
  /**
   * Describes the direct edits of accounts in the database, such as `users.role = "admin"`, that the calls
   * in a finding depend on. The report lists them, because the reader needs them to reproduce the finding.
   */
  editsFor?(finding: Finding, plan: ScenarioPlan): readonly string[];
}

export interface Scenario extends Author.Scenario {
  readonly system: System;
  usualPlan?(): ScenarioPlan;
  plan(seed: number): ScenarioPlan;
  /** Whether to skip a seed, because `run --changed` has selected none of its experiments. */
  skips?(seed: number): boolean;
  readonly workload?: Workload | undefined;
  /**
   * The number of seeds that it takes to try each kind of experiment and each pair of routes once. 0 if the
   * scenario has no pairs.
   */
  lastSeed?(): number;
  /** The seeds up to `lastSeed()` that run trials of `atomicCalls()`. */
  seedsOfTrials?(): readonly number[];
  /** Lets `run --changed` restrict the scenario to the experiments that a change can affect. */
  readonly selecting?: Selecting;
  /** The client functions that used the same data as the named one, in a run without faults. */
  relatedFunctions?(name: string): readonly string[];
  /**
   * Turns a finding of `atomicCalls()` into a script or a test. Undefined if there are no trials.
   */
  handOver?(asked: HandOver): HandedOver | undefined;
  /** This thread's cache of what `learn()` found out in runs without faults, by name. */
  readonly learnt?: Map<string, { readonly pass: number; readonly value: unknown }>;
}

export interface ScenarioPlan extends Author.ScenarioPlan {
  /** Why the system failed when it was first started. Repro files do not store this field. */
  readonly unserved?: string;
  /**
   * Report no findings for this run, because each would only be the effect of a wrong setting.
   */
  readonly isUnchecked?: true;
  /**
   * The plan's calls were selected from a longer list. `seed` generated that list, and `calls` says for
   * each client where the unused rest of its list begins.
   */
  readonly pickedFrom?: { readonly seed: number; readonly calls: readonly number[] };
  /** The initial values of the run's counters. Repro files do not store this field. */
  readonly counters?: Counters;
  /**
   * The value of `Scenario.lastSeed()`, if it became known while planning. Not stored in repro files.
   */
  readonly lastSeed?: number | undefined;
  /**
   * The campaign tries only selected experiments, as with `--changed`. Not stored in repro files.
   */
  readonly isPartial?: true;
}

export interface RunOptions extends Contract.RunOptions {
  readonly plan?: ScenarioPlan;
  /**
   * Called when a run creates a world that a script controls, as those of `atomicCalls()` are.
   */
  readonly onSteered?: (steered: SteeredWorld) => void;
  /** Called with the result so far when a seed that is still running has a new finding. */
  readonly onFinding?: (soFar: SeedResult) => void;
  /**
   * Keep running after a violation. The result then has the first finding of each kind, each with a plan
   * that ends at that finding.
   */
  readonly goesOn?: boolean;
  /** The checkers of locks and barriers wait for no late note until they have seen one. */
  readonly expectsEarlyNotes?: boolean;
}

export interface SeedResult extends Contract.SeedResult {
  /** The features that the programs tried to use, and that Stormglass does not simulate. */
  readonly refusals?: readonly Refusal[];
  readonly runs?: readonly OwnRun[];
}

export interface OwnRun extends Contract.OwnRun {
  readonly result: SeedResult;
}

export interface ScenarioSpec extends Author.ScenarioSpec {
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- any configuration will do
  readonly process: System<any> | Extract<Author.ScenarioSpec['process'], (...given: never[]) => unknown>;
  readonly workload?: Workload;
}

export interface Run extends Runtime.Run {
  readonly scenario: Scenario;
  readonly plan: ScenarioPlan;
  readonly options: RunOptions;
}

export interface FollowUp extends Second.FollowUp {
  appliesTo(run: Run, isOfSeed: boolean): boolean;
  decide(run: Run, runs: Second.Runs): SeedResult;
}

/** The parts of a scenario that `learn()` needs to run the system without faults and cache the result. */
export type Learner = Pick<Scenario, 'name' | 'system' | 'learnt'>;

/** A request for a file that reproduces a finding of `atomicCalls()`: a standalone script, or a test. */
export interface HandOver {
  readonly format: 'script' | 'vitest';
  readonly finding: { readonly message: string; readonly subject?: string | undefined };
  readonly seed: number;
  /** The plan in the finding's repro file. A warning has no repro, and so no plan. */
  readonly plan?: ScenarioPlan | undefined;
}

export type HandedOver =
  /** The text of a script. `lookAt` lists the places in it whose values may be secrets. */
  | { readonly script: string; readonly lookAt?: readonly string[] }
  /** The plan for a test, and whether that test fails with the present code. */
  | { readonly plan: ScenarioPlan; readonly fails: boolean; readonly lookAt?: readonly string[] }
  /** Why no such file can be made, as the rest of a sentence. */
  | { readonly why: string };
