/** Errors in the input of a user: a code, one clear line, and the next step. */

import { inOneLine } from '../../../core/text/visible.ts';

/** The error as plain data, so that a worker can send it. */
export interface InputProblem {
  /** `UNKNOWN_SCENARIO` */
  readonly code: string;
  /** A sentence that contains the wrong value. */
  readonly message: string;
  /** Lines with the next step: `try: npx stormglass run --seeds 10`. */
  readonly next: readonly string[];
  /** The stack trace, for `--debug`. */
  readonly trace?: string;
}

/** Thrown for bad input; commands end with exit code 2. */
export class InputError extends Error {
  readonly problem: InputProblem;
  /** @param message may contain user input, so it is escaped for terminals, and put into one line */
  constructor(code: string, message: string, next: readonly string[], trace?: string) {
    super(inOneLine(message));
    this.name = 'InputError';
    const reported = { code, message: this.message, next: next.map(inOneLine) };
    this.problem = trace === undefined ? reported : { ...reported, trace };
  }
}

/** Converts a problem that came from a worker back to an error. */
export function inputError(problem: InputProblem): InputError {
  return new InputError(problem.code, problem.message, problem.next, problem.trace);
}
