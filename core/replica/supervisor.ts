/** The seam at which a real host limits the time of a user's functions. A simulation has no real time. */
import type { Execution } from '../machine/user/execute.ts';
import type { FunctionCall } from '../machine/user/operations.ts';

/** Tells one call of a command or a query from the others. */
export interface CallName {
  readonly name: string;
  /** The same text at each replica that a client asks for this call. */
  identity(): string;
}

export interface UserCall<Result extends Execution> extends CallName {
  /** It may be interrupted anywhere, so it changes nothing that outlives its batch. */
  run(): Result;
}

export interface Supervisor {
  /**
   * Runs the first calls in their order, as many as leave time for other work. The host calls
   * `Replica.runCalls` again for the rest.
   * @returns their results. The last one may be the refusal of a call that was interrupted
   */
  run<Result extends Execution>(calls: readonly UserCall<Result>[]): readonly (Result | Execution)[];
  /** Whether the call waits for a turn of its own. Later ones should pass it meanwhile. */
  isSlow(call: CallName): boolean;
}

/** A query has no number, so equal queries count as one call. */
export function identityOfQuery({ name, args = '' }: FunctionCall): string {
  return `${name}(${args})`;
}

export const unsupervised: Supervisor = {
  run: (calls) => calls.map((call) => call.run()),
  isSlow: () => false,
};
