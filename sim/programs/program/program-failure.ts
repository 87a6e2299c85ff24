/** Why a program has ended, with advice. `blame/failure.ts` makes it. */
import type { NamedValues } from '../../../core/text/errors.ts';
import type { HowFailed } from '../../runtime.ts';
import { ProcessFailure } from '../../runtime.ts';

/** Thrown by the kernel. The program's own error may be any value, and belongs to the program. */
export class ProgramFailure extends ProcessFailure {
  /** Sentences and steps for the user. */
  readonly advice: readonly string[];
  /** The values that the program's error names. */
  readonly about: NamedValues | undefined;

  constructor(
    how: HowFailed | null,
    name: string,
    message: string,
    stack: string,
    advice: readonly string[],
    about: NamedValues | undefined,
  ) {
    super(how, message);
    this.about = about;
    this.name = name;
    this.stack = stack;
    this.advice = advice;
  }
}
