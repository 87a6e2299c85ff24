/**
 * Requests of the main thread and replies of a worker, as plain data. Functions cannot be sent to a worker,
 * so scenarios are sent as references: by name for the catalogue, by file and export for a user's scenario.
 */
import type { Finding, Warning, WarningLines } from '../../../properties/finding.ts';
import type { RecordedOperation } from '../../../properties/history/history.ts';
import type { RunPage } from '../../../reports/page/run-page.ts';
import type { BusiestFunction } from '../../../reports/result/tally.ts';
import type { Explained } from '../../../reports/timeline/explanation.ts';
import type { TimelineCalls } from '../../../reports/timeline/step.ts';
import type { Deviation } from '../../../sim/explore/schedule.ts';
import type { ScenarioPlan } from '../author/scenario.ts';
import type { Bounds } from '../explore/bounds.ts';
import type { Explored, Violating } from '../explore/explorer.ts';
import type { FoundSchedule } from '../explore/search.ts';
import type { InputProblem } from '../input/input-error.ts';
import type { ScenarioDescription, ScenarioRef, Source } from '../project/scenario-ref.ts';
import type { ExactTest } from '../replay/exact-test-text.ts';
import type { ExportFormat } from '../replay/export-run.ts';
import type { PageRequest } from '../replay/page-of-run.ts';
import type { Pinned } from '../replay/repro-fit.ts';
import type { PrintPoint, TraceLine } from '../replay/trace-lines.ts';
import type { WhatIfOutcome, WhatIfQuestion, WhatIfRun, WhatIfSubject } from '../replay/what-if.ts';
import type { DataPattern } from '../run/dump-data.ts';
import type { SeedResult } from '../run/run-contract.ts';
import type { FoundViolation } from '../run/same-violation.ts';
import type { LedTo } from '../run/what-led-to.ts';
import type { OtherSeeds } from '../shrink/other-seeds.ts';
import type { ShrinkAnswer, SmallerRun } from '../shrink/shrink-repro.ts';
import type { Status } from '../run/phases.ts';

/** The operations of clients in a run. */
export interface RecordedHistory {
  readonly operations: readonly RecordedOperation[];
  /** Observed ends of sessions, as operations without a client. */
  readonly sessionEnds: readonly RecordedOperation[];
  /**
   * The models by which the scenario checks the history. `builtIn`: exactly the built-in model of that name,
   * not a variant and not a user's.
   */
  readonly checkedBy: readonly { readonly name: string; readonly builtIn: boolean }[];
}

export type RunExports = { readonly [F in ExportFormat]?: string };

/** A run, and the violation that it shows. */
export interface FoundRun {
  readonly ref: ScenarioRef;
  readonly pinned: Pinned;
  readonly found: FoundViolation;
}

/**
 * The messages of each layer. Lower layers add theirs to this interface, beside the jobs that answer them.
 */
export interface Messages {
  readonly testbed: { readonly request: TestbedRequest; readonly reply: TestbedReply };
}

export type Request = Messages[keyof Messages]['request'];
export type Reply = Messages[keyof Messages]['reply'];

/** The jobs of programs answer `last-seed` and `place-warnings`, which a campaign sends for them. */
type TestbedRequest =
  | { readonly type: 'describe'; readonly sources: readonly Source[] }
  /**
   * Without a timeline. `verify`: run the seed twice more in lockstep. `locate`: report each event, to find
   * one that does not end; slower.
   */
  | {
      readonly type: 'run';
      readonly ref: ScenarioRef;
      readonly seed: number;
      readonly verify: boolean;
      /** Lets the run go on past its findings, if the scenario's properties ask for that. */
      readonly mayGoOn?: boolean;
      readonly locate?: boolean;
      /** Count which code of programs runs. */
      readonly coverage?: boolean;
    }
  | { readonly type: 'last-seed'; readonly ref: ScenarioRef }
  /** Run a seed again, and find the lines of its warnings. */
  | {
      readonly type: 'place-warnings';
      readonly ref: ScenarioRef;
      readonly seed: number;
      readonly warnings: readonly Finding[];
    }
  /** Run a seed again, and tell what led to a finding. */
  | {
      readonly type: 'tell-seed';
      readonly ref: ScenarioRef;
      readonly seed: number;
      readonly finding: Finding;
      readonly findIsolation: boolean;
      readonly seeks?: ScenarioPlan['seeks'];
      /** As in `ExplainedViolation`. */
      readonly secondWorld?: object | undefined;
    }
  /** Run a seed as a campaign does, to learn what becomes of its near misses. */
  | { readonly type: 'second-run'; readonly ref: ScenarioRef; readonly seed: number }
  | {
      readonly type: 'plan';
      readonly ref: ScenarioRef;
      readonly seed: number;
      /** Asks for the plan that a replay shows. It differs if the seed's findings have runs of their own. */
      readonly isShown?: boolean;
      /** Asks for the plan of the run that ends at one of the seed's findings. */
      readonly seeks?: ScenarioPlan['seeks'];
      /** Asks for the plan of the second run that has this world. */
      readonly secondWorld?: object | undefined;
    }
  /** With `trace`, events come in `traced` messages before the answer. */
  | {
      readonly type: 'replay';
      readonly ref: ScenarioRef;
      readonly seed: number;
      readonly pinned: Pinned | null;
      readonly trace: boolean;
      /** Stop after this event, and return the state of the `dump` hosts. */
      readonly until?: number | undefined;
      readonly dump?: readonly number[] | undefined;
      readonly dumpData?: readonly DataPattern[] | undefined;
      /** The run was shrunk, so each of its faults matters. */
      readonly listsAllFaults?: boolean;
      /** Record the operations of clients. */
      readonly history?: boolean | undefined;
      /** Record the whole run and convert it to these formats. */
      readonly exports?: readonly ExportFormat[] | undefined;
      /** Record the whole run and make the data of its page. */
      readonly page?: PageRequest | undefined;
      /** With `trace`: also report the values of these expressions, as events of the kind `value`. */
      readonly print?: readonly PrintPoint[] | undefined;
      /** With `trace`: report the changes of state in place of the events. */
      readonly changes?: boolean | undefined;
      /** With `trace`: do not cut the messages and observations of a protocol. */
      readonly isWhole?: boolean | undefined;
      /** The user has asked for this very run, and sees what it prints. */
      readonly isAloud?: boolean | undefined;
      /** The results of experiments on the run with this hash. */
      readonly explained?: (Explained & { readonly hash: string | null }) | undefined;
      /** A replay is one run, so it takes this from the reply to `second-run`. */
      readonly nearMisses?: NearMissOutcome | undefined;
      /** As in `run`. */
      readonly locate?: boolean;
    }
  /** Find the smallest run that shows this violation. `smaller` messages come before the answer. */
  | (FoundRun & {
      readonly type: 'shrink';
      readonly eventsMax: number;
      /** Most processor time of the worker. */
      readonly cpuMs?: number | undefined;
      /** No run begins after the whole process has used this much processor time. */
      readonly untilProcessMs?: number | undefined;
      /** The violation has just been found. */
      readonly isNew?: boolean | undefined;
      readonly otherSeeds?: readonly number[] | undefined;
      /** The operations of clients that its timeline is about, if it has been reported. */
      readonly calls?: TimelineCalls | undefined;
    })
  /** Runs the same faults and operations with other seeds. A `seed-begins` message comes before each run. */
  | (FoundRun & {
      readonly type: 'other-seeds';
      readonly runsMax: number;
      readonly violatedMax: number;
      readonly eventsMax: number;
    })
  /**
   * Write the run as a test that shows this violation. `eventsMax`: of all runs that look for a simple form.
   */
  | (FoundRun & { readonly type: 'write-test'; readonly eventsMax: number })
  /** Runs schedules of a small world. Without any, it completes the bounds. */
  | {
      readonly type: 'explore';
      readonly ref: ScenarioRef;
      readonly bounds: Partial<Bounds>;
      readonly schedules: readonly (readonly Deviation[])[];
    }
  /** Runs one of them again for its timeline. */
  | {
      readonly type: 'explain';
      readonly ref: ScenarioRef;
      readonly bounds: Partial<Bounds>;
      readonly violation: FoundSchedule;
    }
  | {
      readonly type: 'what-if';
      readonly ref: ScenarioRef;
      readonly subject: WhatIfSubject;
      readonly run: WhatIfRun;
    };

type TestbedReply =
  | { readonly type: 'described'; readonly scenarios: readonly ScenarioDescription[] }
  /** `plan`: only after a violation or a warning. `difference`: between two runs in lockstep, in words. */
  | {
      readonly type: 'ran';
      readonly result: SeedResult;
      readonly plan: ScenarioPlan | null;
      readonly seedEpoch: number;
      readonly difference: string | null;
      readonly busiest?: BusiestFunction | undefined;
      /** Present if requested. */
      readonly history?: RecordedHistory | undefined;
      readonly exports?: RunExports | undefined;
      readonly page?: RunPage | undefined;
      /** The runs that the what-if of the page needs. */
      readonly whatIf?: WhatIfQuestion | undefined;
      /** Sentences about expressions of `print` that have no value. */
      readonly notPrinted?: readonly string[] | undefined;
      /** A replay also says what led to each of its first warnings. */
      readonly suspected?: readonly LedTo[] | undefined;
      /** A replay needs it to say what its run has left unchecked. */
      readonly described?: Omit<ScenarioDescription, 'ref'> | undefined;
    }
  | { readonly type: 'last-seed'; readonly seed: number; readonly ofTrials: readonly number[] }
  /** The seed has no selected experiment. */
  | { readonly type: 'skipped' }
  | { readonly type: 'warnings-placed'; readonly places: readonly WarningLines[] }
  | { readonly type: 'seed-explained'; readonly ledTo: LedTo }
  | {
      readonly type: 'explored';
      readonly bounds: Required<Bounds>;
      readonly runs: readonly (Explored | null)[];
    }
  | { readonly type: 'explained-order'; readonly violation: Violating; readonly seedEpoch: number }
  | { readonly type: 'answered'; readonly outcome: WhatIfOutcome }
  | { readonly type: 'shrunk'; readonly outcome: ShrinkAnswer }
  | { readonly type: 'tried-seeds'; readonly tried: OtherSeeds }
  /** `test`: null if no test shows the violation. `rule`: what must hold, as a sentence. */
  | { readonly type: 'test-written'; readonly test: ExactTest | null; readonly rule: string }
  | { readonly type: 'planned'; readonly plan: ScenarioPlan; readonly seedEpoch: number }
  | { readonly type: 'second-run'; readonly nearMisses: NearMissOutcome }
  /** Bad input: a file that does not load. */
  | { readonly type: 'refused'; readonly problem: InputProblem }
  /** An error outside the simulated world. */
  | { readonly type: 'failed'; readonly message: string; readonly trace: string };

/**
 * Messages of a worker before its reply: a part of a trace; the smallest run so far; what experiments have
 * shown; the counts so far, and the seed that runs next.
 */
export type Part =
  | { readonly type: 'traced'; readonly events: readonly TraceLine[] }
  | { readonly type: 'status'; readonly status: Status }
  /** A seed of trials has a new finding, and goes on. */
  | { readonly type: 'found'; readonly soFar: SeedResult; readonly seedEpoch: number }
  | (SmallerRun & { readonly type: 'smaller' })
  /** The step of shrinking whose turn begins. */
  | { readonly type: 'trying'; readonly name: string }
  | { readonly type: 'second-run-begins'; readonly plan: ScenarioPlan }
  | { readonly type: 'known'; readonly known: Explained }
  | { readonly type: 'seed-begins'; readonly tried: OtherSeeds; readonly seed: number };

/** The result of a seed's near misses: a violation in a second run, or warnings. */
export interface NearMissOutcome {
  readonly secondRun?: SeedResult['secondRun'] | undefined;
  /** The verdicts that stayed open even after the second runs. */
  readonly undecided?: SeedResult['undecided'];
  readonly warnings?: readonly Warning[];
}

/** `busy`: a process left work in this thread; comes before the reply. `rested`: that work has ended. */
export type ThreadState = { readonly type: 'busy' } | { readonly type: 'rested' };

/** A piece of what the thread has written to its standard output or standard error. */
export interface Printed {
  readonly type: 'printed';
  readonly text: string;
}

/**
 * Slots of the shared life signs of a worker: a count that rises while it runs, and the virtual time reached,
 * in ms. With `locate` also the number of the current event (0: none yet), its host, and the part of its time
 * below one ms. `reporting` is 1 when the run is over and its reports are being made. `ownWork` is 1
 * while it starts, compiles, or checks a trial.
 */
export const heartbeats = {
  beats: 0,
  virtualMs: 1,
  event: 2,
  host: 3,
  microseconds: 4,
  reporting: 5,
  ownWork: 6,
  slots: 7,
} as const;
