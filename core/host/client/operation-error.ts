/** Turns the end of an operation into its answer, or into an error that says what to do next. */
import { errorOf } from '../../client/answers.ts';
import { defined } from '../../assert.ts';
import type { Thrown } from '../../machine/user/execute.ts';
import type { Outcome } from '../../observe.ts';
import { nextAfter } from './advice.ts';

/** An operation that was refused by name, failed, or whose result is unknown. */
export class OperationError extends Error {
  /** The name of the refusal (`VALUE_TOO_LARGE`), or `FAILED` | `UNKNOWN` | `CLOSED` | `REFUSED`. */
  readonly code: string;
  readonly outcome: Outcome;
  constructor(code: string, outcome: Outcome, message: string, options?: ErrorOptions) {
    super(`${code}: ${message}`, options);
    this.name = 'OperationError';
    this.code = code;
    this.outcome = outcome;
  }
}

/** An argument is wrong, so nothing was sent. */
export function badArgument(message: string): TypeError {
  return Object.assign(new TypeError(message), { code: 'BAD_ARGUMENT' });
}

/** The client cannot show that it runs as the group's user. Trying again does not help. */
export function isAboutSecret(code: string | null | undefined): code is 'OTHER_USER' | 'BAD_SECRET' {
  return code === 'OTHER_USER' || code === 'BAD_SECRET';
}

/** Replicas send these before the request enters the log. They say more than `FAILED`. */
const namedFailures: ReadonlySet<string | null> = new Set([
  'NOT_OPERATOR',
  'MEMBER_TOO_OLD',
  'QUOTA_EXCEEDED',
  'OTHER_MACHINE',
  'MEMBER_LACKS_MACHINE',
]);

/** @param refusal has an `error`, and the values that led to it */
export function refused(operation: string, refusal: unknown, outcome: Outcome = 'ok'): OperationError {
  const code = defined(errorOf(refusal), 'a refusal has an error');
  if (code === 'THREW') return threw(operation, refusal as Thrown);
  return new OperationError(code, outcome, `${operation} was refused${valuesOf(refusal)}.${nextAfter(code)}`);
}

function threw(operation: string, { error, message, ...fields }: Thrown): OperationError {
  const cause = Object.assign(new Error(message), fields);
  // The stack of this process would point at the wrong code.
  cause.stack = `${cause.name}: ${message}`;
  return new OperationError(error, 'ok', `${operation} changed nothing, because it threw ${cause.stack}`, {
    cause,
  });
}

export function valuesOf(refusal: unknown): string {
  // The refusal of a change has the members, which the operator can look at.
  if ('voters' in (refusal as object)) return '';
  const values = Object.entries(refusal as object)
    .filter(([name, value]) => name !== 'error' && typeof value !== 'object')
    .map(([name, value]) => `${name} ${JSON.stringify(value)}`);
  return values.length === 0 ? '' : ` (${values.join(', ')})`;
}

/**
 * @param cutOff why the client has no connection; `null` if it has one
 * @throws OperationError unless the operation has happened
 */
export function requireDone(
  operation: string,
  outcome: Outcome,
  value: unknown,
  cutOff: string | null,
): void {
  const code = errorOf(value);
  if (outcome === 'ok' && code === null) return;
  if (outcome === 'ok' || (outcome === 'fail' && namedFailures.has(code))) {
    throw refused(operation, value, outcome);
  }
  if (isAboutSecret(code)) throw new OperationError(code, outcome, `${operation} did not happen: ${cutOff}.`);
  const refusal = code === null ? '' : ` The last refusal was ${code}.${nextAfter(code)}`;
  const last = cutOff === null ? refusal : `${refusal} No replica is connected: ${cutOff}.`;
  throw outcome === 'fail'
    ? new OperationError('FAILED', outcome, `${operation} did not happen.${last}`)
    : new OperationError('UNKNOWN', outcome, `${operation} may have happened, or may still happen.${last}`);
}
