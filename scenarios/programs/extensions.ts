/**
 * The fields that the layers for programs and backends add to the engine's types. They are declared here, and
 * not in the engine, so that the engine cannot depend on them: tsconfig.testbed.json compiles the testbed
 * without this file.
 */
import type { Finding } from '../../properties/finding.ts';
import type { Counters } from '../../reports/result/counts/counters.ts';
import type { Refusal } from '../../sim/programs/index.ts';
import type { Scenario, ScenarioPlan } from '../engine/author/scenario.ts';
import type { ReadMessage } from './messages/translation.ts';
import type { SteeredWorld } from './runtime/steerer.ts';
import type { Selecting } from './schedule/selection.ts';

declare module '../engine/author/scenario.ts' {
  interface System<C> {
    /**
     * The user's files that the set-up has read, such as migrations. Empty before the first run. @internal
     */
    readonly filesOfSetUp?: () => readonly string[];
    /** The real folders of its Go packages outside the standard library. It may build them. @internal */
    readonly goFolders?: () => readonly string[];
    /**
     * Options of `raftScenario()`, and the names of its replicas. Other systems lack this field. @internal
     */
    readonly ownRaft?: {
      readonly message: ReadMessage | undefined;
      readonly crashes: boolean;
      readonly messagesShow?: string;
      readonly replicas?: readonly string[];
    };
    /**
     * Replaces `client` if the user gave no client module, which a generated workload does not need.
     * @internal
     */
    readonly emptyClient?: System<C>['client'];
  }

  interface Workload {
    /** Binds a generated workload to its system, which it may have to run to learn the routes. @internal */
    forSystem?(learner: Learner): Workload;
    /**
     * Searches for working calls of the routes in `documented`. Only `atomicCalls()` calls it. The real type
     * is `RouteSearch`, which belongs to the layer of backends and cannot be imported here. @internal
     */
    readonly searchRoutes?: (...given: never[]) => unknown;
    /**
     * What the workload's OpenAPI documents say about each route, as plain data. Undefined until the workload
     * has generated its first call. @internal
     */
    readonly documented?: readonly { readonly name: string }[] | undefined;
    /**
     * A sequence of calls that is known to work, with which `atomicCalls()` builds up data. Undefined until
     * the workload has generated its first call. @internal
     */
    readonly walk?: readonly { readonly client: number; readonly op: unknown }[] | undefined;
    /**
     * Set if a longer search may find more working calls. `find()` runs that search, and returns a sequence
     * that also has the earlier calls. `seeds` is the number of seeds reserved for trials of the new ones.
     * Undefined until the workload has generated its first call. @internal
     */
    readonly later?: { readonly seeds: number; find(): Pick<Workload, 'walk' | 'counters'> } | undefined;
    /** Settings that are passed to each client directly, because a plan cannot hold them. @internal */
    readonly forClients?: readonly object[];
    /**
     * What a generated workload reports in the summary, such as which routes work. Undefined until the
     * workload has generated its first call. @internal
     */
    readonly counters?: Counters | undefined;
    /**
     * Each call makes many requests, and the same ones each time, as a recorded journey does. A few calls are
     * then enough to see everything that a function does. Undefined until the workload has generated its
     * first call. @internal
     */
    readonly hasLongCalls?: boolean | undefined;
    /**
     * The number of requests in one round, which makes each of the workload's journeys once. Undefined until
     * the workload has generated its first call. @internal
     */
    readonly requestsPerRound?: number | undefined;
    /**
     * Describes the direct edits of accounts in the database, such as `users.role = "admin"`, that the calls
     * in a finding depend on. The report lists them, because the reader needs them to reproduce the finding.
     * @internal
     */
    editsFor?(finding: Finding, plan: ScenarioPlan): readonly string[];
  }

  interface Scenario {
    /** Whether to skip a seed, because `run --changed` has selected none of its experiments. @internal */
    skips?(seed: number): boolean;
    /** @internal */
    readonly workload?: Workload | undefined;
    /**
     * The number of seeds that it takes to try each kind of experiment and each pair of routes once. 0 if the
     * scenario has no pairs. @internal
     */
    lastSeed?(): number;
    /** The seeds up to `lastSeed()` that run trials of `atomicCalls()`. @internal */
    seedsOfTrials?(): readonly number[];
    /** Lets `run --changed` restrict the scenario to the experiments that a change can affect. @internal */
    readonly selecting?: Selecting;
    /** The client functions that used the same data as the named one, in a run without faults. @internal */
    relatedFunctions?(name: string): readonly string[];
    /**
     * Turns a finding of `atomicCalls()` into a script or a test. Undefined if there are no trials. @internal
     */
    handOver?(asked: HandOver): HandedOver | undefined;
    /** This thread's cache of what `learn()` found out in runs without faults, by name. @internal */
    readonly learnt?: Map<string, { readonly pass: number; readonly value: unknown }>;
  }

  interface ScenarioPlan {
    /** Why the system failed when it was first started. Repro files do not store this field. @internal */
    readonly unserved?: string;
    /**
     * Report no findings for this run, because each would only be the effect of a wrong setting. @internal
     */
    readonly isUnchecked?: true;
    /**
     * The plan's calls were selected from a longer list. `seed` generated that list, and `calls` says for
     * each client where the unused rest of its list begins. @internal
     */
    readonly pickedFrom?: { readonly seed: number; readonly calls: readonly number[] };
    /** The initial values of the run's counters. Repro files do not store this field. @internal */
    readonly counters?: Counters;
    /**
     * The value of `Scenario.lastSeed()`, if it became known while planning. Not stored in repro files.
     * @internal
     */
    readonly lastSeed?: number | undefined;
    /**
     * The campaign tries only selected experiments, as with `--changed`. Not stored in repro files. @internal
     */
    readonly isPartial?: true;
  }
}

declare module '../engine/run/run-contract.ts' {
  interface RunOptions {
    /**
     * Called when a run creates a world that a script controls, as those of `atomicCalls()` are. @internal
     */
    readonly onSteered?: (steered: SteeredWorld) => void;
    /** Called with the result so far when a seed that is still running has a new finding. @internal */
    readonly onFinding?: (soFar: SeedResult) => void;
    /**
     * Keep running after a violation. The result then has the first finding of each kind, each with a plan
     * that ends at that finding. @internal
     */
    readonly goesOn?: boolean;
    /** The checkers of locks and barriers wait for no late note until they have seen one. @internal */
    readonly expectsEarlyNotes?: boolean;
  }

  interface SeedResult {
    /** The features that the programs tried to use, and that Stormglass does not simulate. @internal */
    readonly refusals?: readonly Refusal[];
  }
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
