/**
 * A report card tests a user's lock, with one row for each kind of fault. Before a run begins, its checkers
 * get these facts: its row, and its script, which aims one fault at one step of the library.
 */

/** The worker at whose steps scripts aim. */
export const VICTIM = 0;

/** The row of a run. */
export interface CardRow {
  readonly id: string;
  /** Without faults, all runs of a row count. `long-work` needs such work. */
  readonly needs: 'nothing' | 'long-work' | 'fault';
}

/** The target of a script's fault, learnt from a run without that fault. A repro stores it. */
export interface Aim {
  /**
   * Tells the script from the others of its row: `releasing, between GET (lock.js:41) and DEL (lock.js:44)`.
   */
  readonly name: string;
  /** Undefined: its fault is not aimed at a step, or it has none. */
  readonly step?: AimedStep;
  /** Whether all permits could be used at once at the end of the scene. */
  readonly fills: boolean;
}

export interface AimedStep {
  /** The fault has met its step only if it begins at this very time. */
  readonly atUs: number;
  /** The keys of the steps before and after the fault. */
  readonly ends: readonly string[];
  /** `While it released the lock, caller 1 was paused between GET (lock.js:41) and DEL (lock.js:44)` */
  readonly sentence: string;
  /** `a caller was paused between GET (lock.js:41) and DEL (lock.js:44)`. Plans of 0.9.0 lack it. */
  readonly event?: string;
  readonly isPause: boolean;
  /** The line that a report points at. Empty: none is known. */
  readonly line: string;
  /** The signatures of the mistakes that need no fault in such a scene. */
  readonly calmMistakes: readonly string[];
}

export interface CardRun {
  readonly row: CardRow;
  /** Undefined: the run is a sample. */
  readonly aim?: Aim | undefined;
  /** The lines of the library, by the keys of its steps. */
  readonly lines?: { readonly [step: string]: string } | undefined;
  /** Their names by the same keys, with arguments where two steps share a name and a line. */
  readonly names?: { readonly [step: string]: string } | undefined;
  /**
   * Whether waits and overlaps are timed, stalls are traced, and grants are counted. The plans of 0.9.0 are
   * not, so that each of its repros still ends at its own finding.
   */
  readonly isTimed?: boolean | undefined;
  /** The property whose finding a repro is to show. */
  readonly sought?: string | undefined;
}
