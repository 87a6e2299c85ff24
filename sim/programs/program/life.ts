/** How a program can be ended. `kernel/life-cycle.ts` has the states. */
import type { ProgramFailure } from './program-failure.ts';

/** The kinds of errors that no code of a program catches. */
export type Uncaught = 'uncaughtException' | 'unhandledRejection';

/** How a program ended. */
export interface ProgramEnd {
  readonly code: number;
  /** An uncaught error, or the call of `process.exit`. Null if it had nothing left to do, or was killed. */
  readonly failure: ProgramFailure | null;
  /** Whether this is a usual end for the program of a service. */
  readonly isClean: boolean;
  /** The signal that ended it. */
  readonly signal?: string | undefined;
}

export interface GoExit {
  /** The lines of its stack. */
  readonly frames: string;
  /** The line that it has just printed, as `log.Fatal` does. Null: there is none. */
  readonly lastWords: string | null;
}

export interface Life {
  /**
   * The program calls `process.exit`, or gets a signal that ends it.
   * @param inGo for a Go program, which calls `os.Exit`
   */
  exit(code: number, signal?: string, inGo?: GoExit): void;
  /** An error that nothing has handled ends the program. Its listeners of `exit` still run. */
  fail(error: unknown, kind?: Uncaught, code?: number): void;
  /** Ends it at once: nothing of it runs any more, and its sockets close. */
  end(end: ProgramEnd): void;
  /** Calls a listener when the program ends. It must call no code of a program, except through `io`. */
  atEnd(listener: () => void): void;
  /** If `isNeeded` says so, the listeners of `exit` run after the promises of the current callback. */
  postponeExitIf(isNeeded: () => boolean): void;
  /**
   * The program is about to end.
   * @returns whether `exit` will be called later; otherwise the caller ends it now
   */
  tryPostponeExit(exit: () => void): boolean;
}
