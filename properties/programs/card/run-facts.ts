/**
 * A report card tests a user's lock, with one *row* for each kind of fault. These are the facts that its
 * checkers get before a run begins.
 *
 * A run is either a random *sample* or a *script*. A script plays a fixed sequence of calls, its *scene*, and
 * injects one fault at one *step* of the library, such as a request or the start of the work.
 */

/** The index of the *victim*: the worker process at whose steps the scripts inject their faults. */
export const VICTIM = 0;

/** The row of a run. */
export interface CardRow {
  readonly id: string;
  /**
   * What must happen for a run to count in this row: nothing special, work that lasts a lease or more, or a
   * fault that hits a call.
   */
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
  /** `a caller was paused between GET (lock.js:41) and DEL (lock.js:44)` */
  readonly event?: string;
  readonly isPause: boolean;
  /** The line that a report points at. Empty: none is known. */
  readonly line: string;
  /**
   * The mistakes that also occur without this fault, as `signatureOf` names them. The step is not blamed for
   * those.
   */
  readonly calmMistakes: readonly string[];
}

export interface CardRun {
  readonly row: CardRow;
  /** Undefined: the run is a sample. */
  readonly aim?: Aim | undefined;
  /** The source line of each step of the library, such as `lock.js:44`, by the step's key. */
  readonly lines?: { readonly [step: string]: string } | undefined;
  /** Their names by the same keys, with arguments where two steps share a name and a line. */
  readonly names?: { readonly [step: string]: string } | undefined;
  /** The property whose finding a repro is to show. */
  readonly sought?: string | undefined;
}
