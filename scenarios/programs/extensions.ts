/**
 * The fields that programs and backends add to the engine's types. They are declared here so that the engine
 * cannot use them: tsconfig.testbed.json compiles the testbed without this file.
 */
import type { Finding } from '../../properties/finding.ts';
import type { Counters } from '../../reports/result/counters.ts';
import type { Words } from '../../sim/distributions.ts';
import type { Refusal } from '../../sim/guest/index.ts';
import type { Scenario, ScenarioPlan } from '../engine/author/scenario.ts';
import type { ReadMessage } from './messages/listener.ts';
import type { SteeredWorld } from './runtime/steerer.ts';
import type { Selecting } from './schedule/selection.ts';

declare module '../engine/author/scenario.ts' {
  interface System<C> {
    /** The user's files that the jobs of its set-up have read. Empty before the first run. @internal */
    readonly filesOfSetUp?: () => readonly string[];
    /** Set by `raftScenario()`. @internal */
    readonly ownRaft?: { readonly message: ReadMessage | undefined; readonly crashes: boolean };
    /** Takes the place of `client` for a workload that needs no module of the user. @internal */
    readonly emptyClient?: System<C>['client'];
  }

  interface Workload {
    /** A generated workload may have to ask the system. It needs no module of the user. @internal */
    forSystem?(learner: Learner): Workload;
    /** Nothing uses these two. Test doubles that were written for 0.6.0 may have them. @internal */
    drawRoute?(route: string, context: { readonly random: Words; readonly unique: () => string }): unknown;
    /** @internal */
    readonly routes?: readonly string[];
    /**
     * Searches for calls of `documented` that work. `atomicCalls()` runs it, and knows its type. @internal
     */
    readonly searchRoutes?: (...given: never[]) => unknown;
    /** What its documents say of each route, as plain data. Known after the first draw. @internal */
    readonly documented?: readonly { readonly name: string }[] | undefined;
    /** Calls that are known to work in this order. Known after the first draw. @internal */
    readonly walk?: readonly { readonly client: number; readonly op: unknown }[] | undefined;
    /**
     * Set if a longer search may find further calls. They get so many seeds of trials. The walk that it finds
     * has the earlier calls, too. Known after the first draw. @internal
     */
    readonly later?: { readonly seeds: number; find(): Pick<Workload, 'walk' | 'counters'> } | undefined;
    /** Settings for its clients, which a plan cannot hold. @internal */
    readonly forClients?: readonly object[];
    /** What a generated workload says of itself in the summary. Known after the first draw. @internal */
    readonly counters?: Counters | undefined;
    /**
     * Each call makes many requests, and the same ones each time. So a few calls show all that a function
     * does. Known after the first draw. @internal
     */
    readonly hasLongCalls?: boolean | undefined;
    /** Only for journeys: the requests of one call of each. Known after the first draw. @internal */
    readonly requestsPerRound?: number | undefined;
    /** The titles of the edits of accounts that the calls of a finding in a load need. @internal */
    editsFor?(finding: Finding, plan: ScenarioPlan): readonly string[];
  }

  interface Scenario {
    /** Whether `run --changed` has selected nothing that this seed tries. @internal */
    skips?(seed: number): boolean;
    /** @internal */
    readonly workload?: Workload | undefined;
    /**
     * Seeds 1 to this one try each kind of experiment and each pair. 0: the scenario has no pairs. @internal
     */
    lastSeed?(): number;
    /** Those among them that try races. @internal */
    seedsOfTrials?(): readonly number[];
    /** For `run --changed`. @internal */
    readonly selecting?: Selecting;
    /** The functions that use the same data as this one, as far as a baseline run has shown. @internal */
    relatedFunctions?(name: string): readonly string[];
    /** Undefined: the scenario makes no trials. @internal */
    handOver?(asked: HandOver): HandedOver | undefined;
    /** @deprecated Nothing reads it. Test doubles for release 0.5.0 may have it. @internal */
    readonly baselineRuns?: Map<string, unknown>;
    /** The results of `learn()` in this thread, by name. @internal */
    readonly learnt?: Map<string, { readonly pass: number; readonly value: unknown }>;
  }

  interface ScenarioPlan {
    /** Why the system has failed its first start. A repro does not keep it. @internal */
    readonly unserved?: string;
    /** No property checks the run, because a wrong setting would cause each finding. @internal */
    readonly isUnjudged?: true;
    /** The calls are picked from so many that this seed draws for each client. @internal */
    readonly pickedFrom?: { readonly seed: number; readonly calls: readonly number[] };
    /** Counts that the run begins with. A repro does not keep them. @internal */
    readonly counters?: Counters;
    /** As `Scenario.lastSeed`, if planning this seed has shown it. A repro does not keep it. @internal */
    readonly lastSeed?: number | undefined;
    /** Its campaign tries only some experiments. A repro does not keep it. @internal */
    readonly isPartial?: true;
  }
}

declare module '../engine/run/run-contract.ts' {
  interface RunOptions {
    /** Gets the script of a steered world. @internal */
    readonly onSteered?: (steered: SteeredWorld) => void;
    /** Gets the result so far of a seed that has a new finding, and has not ended. @internal */
    readonly onFinding?: (soFar: SeedResult) => void;
    /** Go on past findings, and return the first of each kind, each with a plan that ends at it. @internal */
    readonly goesOn?: boolean;
  }

  interface SeedResult {
    /** The programs used these features, which are not simulated. @internal */
    readonly refusals?: readonly Refusal[];
  }
}

/** The parts of a scenario that `learn()` needs. */
export type Learner = Pick<Scenario, 'name' | 'system' | 'learnt'>;

/** Asks for a file that shows a finding of a trial to others. */
export interface HandOver {
  readonly format: 'script' | 'vitest';
  readonly finding: { readonly message: string; readonly subject?: string | undefined };
  readonly seed: number;
  /** That of its repro. A warning has none. */
  readonly plan?: ScenarioPlan | undefined;
}

export type HandedOver =
  /** `lookAt`: the places of values in the file that may be secrets. */
  | { readonly script: string; readonly lookAt?: readonly string[] }
  /** The plan of a test, and whether that fails as the code is. */
  | { readonly plan: ScenarioPlan; readonly fails: boolean; readonly lookAt?: readonly string[] }
  /** Why there is no such file, as the rest of a sentence. */
  | { readonly why: string };
