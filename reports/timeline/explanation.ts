/** An explanation holds what experiments have shown about a violation in a run of programs, as plain data. */
import type { Timeline } from './step.ts';

/** Something that had not ended when the violation was found. */
export interface Wait {
  readonly kind: 'promise' | 'timer' | 'connection' | 'listener' | 'call';
  readonly node: number;
  /** The event in which it began, and its virtual time in microseconds. */
  readonly seq: number;
  readonly at: number;
  /** The rest of a sentence that begins with the name of the host, with the lines of code. No full stop. */
  readonly text: string;
  /** The event since which nothing can settle a promise, and what happened in it, as a sentence. */
  readonly dropped?: { readonly seq: number; readonly at: number; readonly text: string } | undefined;
}

/** The closest passing run, from where it parts from the failing run. */
export interface Beside {
  /** The change between the two runs: `worker crashes 310 ms later`. */
  readonly change: string;
  /**
   * The steps of both runs, each in its own order of time. A failing step has its number in the timeline, or
   * 0.
   */
  readonly failing: Timeline;
  readonly holding: Timeline;
  /** How many later steps of each run are not listed. */
  readonly more: { readonly failing: number; readonly holding: number };
}

/** The result of repeating a failing run with one thing changed. */
export interface Explanation {
  /**
   * `condition`: a change removes the violation, also under other delays, or a message broke a rule of Raft.
   * `no-race`: it needs no fault and no overlap. `none`: no change helped. `open`: the budget ended first.
   */
  readonly outcome: 'condition' | 'no-race' | 'none' | 'open';
  /** The cause with its evidence, or what is known in its place. */
  readonly condition: string;
  /** The same in short: when it fails, and when it passes. Only if that is proved. */
  readonly cause?: string | undefined;
  /** Further results, a sentence each. */
  readonly also: readonly string[];
  readonly beside?: Beside | undefined;
  readonly waits: readonly Wait[];
  /** The number of runs that the experiments took. */
  readonly runs: number;
  /** False if a greater budget or more time would let them go on. */
  readonly isComplete: boolean;
}

/** A timeline whose deciding step comes from these experiments. */
export interface Explained {
  readonly timeline: Timeline;
  readonly explanation: Explanation;
}

/** The limits of a search for the cause. */
export interface ExplainOptions {
  /** The most runs. Undefined: a number that suits the size of the run. */
  readonly runsMax?: number | undefined;
  /** Called now and then, so that a worker can show that it is alive. */
  readonly onProgress: () => void;
  /** Called before each run with what is known so far, because that run may be the last. */
  readonly onKnown?: (known: Explained) => void;
}
