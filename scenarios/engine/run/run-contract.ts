/** Options and result of running one seed. Campaigns, replays, the test runner and benchmarks share them. */
import type { Process } from '../../../core/ports.ts';
import type { FolderLoss } from '../../../properties/raft/lost-folder.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import type { FileDigests } from '../../../reports/terminal/replay-answer.ts';
import type { Envelope, Observation } from '../../../core/observe.ts';
import type { Handlers } from '../../../properties/property.ts';
import type { CountData, EventData, SecondRun, SeedOutcome } from '../../../reports/result/tally.ts';
import type { Scout } from '../../../sim/explore/steered-order.ts';
import type { HeldBack } from '../../../sim/faults/held-back.ts';
import type { HostView } from '../../../sim/inspect.ts';
import type { Decision, Resolution } from '../../../sim/plan.ts';
import type { DeliveredMessage, SentMessage } from '../../../sim/observer.ts';
import type { ReseedAt } from '../../../sim/world-spec.ts';
import type { Print } from './console-lines.ts';
import type { DataPattern, FoundData } from './dump-data.ts';
import type { RunRecorder } from './run-recorder.ts';
import type { ScenarioPlan } from '../author/scenario.ts';

/** All options are optional. By default the plan is drawn from the seed, and the run is checked. */
export interface RunOptions {
  /** A plan from a repro, instead of drawing one. */
  readonly plan?: ScenarioPlan;
  readonly decisions?: readonly Decision[];
  /** One message, and its retransmissions, arrive later. All others keep their fate. @internal */
  readonly heldBack?: HeldBack;
  /** Recorded results of triggers and selectors, from a repro. */
  readonly resolutions?: readonly Resolution[];
  /**
   * Continue with other random numbers after an event. The plan and the clients' operations stay the same.
   */
  readonly reseedAt?: ReseedAt;
  /** Stop at this virtual time in microseconds, and check what happened until then. */
  readonly untilUs?: number;
  /**
   * If a run of Raft passes but has a near miss, run the seed again with the faults that finish it. If no
   * client of the built-in replica asks anything after a healing, run it again with one that does. Default:
   * true, unless another option changes, records or listens to the run, as `plan` and `listener` do.
   */
  readonly secondRuns?: boolean;
  /** With `secondRuns`: called before each of them. @internal */
  readonly onSecondRun?: (plan: ScenarioPlan) => void;
  /** Run a seed again after a violation, to make the timeline of what led to it; default true. */
  readonly withTimeline?: boolean;
  /**
   * With the timeline: run the seed up to three times more, to find out whether transactions that overlap are
   * the cause; default true.
   */
  readonly findIsolation?: boolean;
  /** `inForce` has all faults of the run, and not only those near its violation. @internal */
  readonly listsAllFaults?: boolean;
  /** From this virtual time on, the core checks its whole state after each input. @internal */
  readonly checksAllFromUs?: number;
  /** Called with every message that is sent. */
  readonly onSend?: (sent: SentMessage) => void;
  /** Called after each step of a process of a user's protocol. @internal */
  readonly onStep?: (process: Process, envelope: Envelope) => void;
  /** Called with every observation at once, while `listener` may wait for the end of the event. @internal */
  readonly onObservation?: (observation: Observation, envelope: Envelope) => void;
  /** Called with the text of every event (replay --trace). */
  readonly onEvent?: (event: TracedEvent, delivered: DeliveredMessage | null) => void;
  /**
   * Called once a virtual second, several times a second while the history is checked, and every few thousand
   * events while a violation is replayed for its timeline. A worker uses it to show that it is alive.
   */
  readonly onProgress?: (virtualUs: number) => void;
  /** Runs each virtual second by calling `run`, so that a caller can stop an endless one. */
  readonly eachSecond?: (run: () => void) => void;
  /**
   * Called right before each event is passed to a process; 0: the run is over and checked. If an event never
   * ends, it is the last one reported. Costs time.
   */
  readonly onEntering?: (seq: number, atUs: number, host: number) => void;
  /** Gets what the run prints. Its second runs and the run for its timeline print nothing. @internal */
  readonly onPrint?: Print | undefined;
  /** Receives the observations too, after the properties. */
  readonly listener?: Handlers;
  /** Records the run with its causality. Costs time and memory. */
  readonly recorder?: RunRecorder;
  /** Gets the record from which the timeline of a violation is made. @internal */
  readonly onTimelineRecord?: (record: RunRecord) => void;
  /** Looks at a run that follows a schedule, and receives its observations. @internal */
  readonly scout?: Scout & Pick<RunRecorder, 'observe'>;
  /** Stop after this event, and do not check the history. */
  readonly until?: number;
  /** With `until`: hosts whose state is returned. */
  readonly dump?: readonly number[];
  /** Data of built-in servers that is returned. @internal */
  readonly dumpData?: readonly DataPattern[] | undefined;
  /** With `until`: called right before that event is handled. */
  readonly onBeforeLast?: () => void;
  /** Check the history after the run (linearizability); default true. */
  readonly checkHistory?: boolean;
}

/** One event of a trace, for reading and for `diff`. */
export interface TracedEvent extends EventData {
  /** Rolling hash after the event, hex. */
  readonly hash: string;
}

/** The result of one seed: verdict, hash, counts, and what reports need for a violation. */
export interface SeedResult extends SeedOutcome {
  readonly scenario: string;
  /** 12 hex digits. */
  readonly hash: string;
  /** Rolling hash every 1,000 events, hex. A replay must match all of them. */
  readonly checkpoints: readonly string[];
  /** Part of `elapsedMs`: checking the history. */
  readonly checkMs: number;
  readonly counts: RunCounts;
  readonly resolutions: readonly Resolution[];
  readonly lastEvents: readonly TracedEvent[];
  /** State of the hosts in `dump` after the last event. */
  readonly views?: readonly HostView[];
  /** The data found for each pattern of `dumpData`. @internal */
  readonly data?: readonly FoundData[];
  /**
   * Set if the finding comes from a second run. To repeat that run, pass its `plan` to `runSeed`. The hash
   * and the counts above are those of the first run, which has passed. After a lost folder they are those of
   * the second run, which may have passed, too.
   */
  readonly secondRun?: SecondRun & { readonly plan: ScenarioPlan; readonly hash: string };
  /** Set if power cuts have removed synced files. @internal */
  readonly folderLosses?: readonly FolderLoss[];
  /** The default disk has kept a synced file in a power cut, although its folder was not synced. @internal */
  readonly hasKeptNewNames?: true;
  /** The further runs that have given a result for the seed. Absent if there were none. */
  readonly followUps?: readonly FollowUpRun[];
  /** Set if each finding has a run of its own, in the order of `findings`. @internal */
  readonly runs?: readonly OwnRun[];
  /** For each limit of a report card that the run has shown, the run that ends at it. @internal */
  readonly limits?: readonly OwnRun[];
  /** The checks with other findings than the one that the plan seeks. @internal */
  readonly wentPast?: readonly string[];
  /** Set for a run that may get a repro, and for a replay. @internal */
  readonly files?: FileDigests;
}

/** A further run of a seed, which answers a question that the first one has left open. */
export interface FollowUpRun {
  readonly reason: SecondRun['reason'] | 'early-release' | 'trial' | 'refusal' | 'fewer-calls' | 'no-success';
  readonly hash: string;
  readonly events: number;
}

/** A run with one finding. Its plan is the repro of that. */
export interface OwnRun {
  readonly plan: ScenarioPlan;
  readonly result: SeedResult;
  /** Its last event never ends, so it has no hash and no timeline. */
  readonly isEndless?: true;
}

/** Counts of one run. */
export interface RunCounts extends CountData {
  /** Sum over replicas of their last term. */
  readonly finalTerm: number;
  readonly snapshotsInstalled: number;
  /** Bytes appended to all disks. */
  readonly bytesWritten: number;
}
