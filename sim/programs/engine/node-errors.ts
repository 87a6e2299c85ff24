/**
 * Node's own errors and checks of arguments, so that simulated functions fail with the same codes and texts.
 */
import { internals } from './internals.ts';

interface Errors {
  readonly codes: { readonly [code: string]: new (...args: unknown[]) => Error };
  readonly kIsNodeError: symbol;
}

type Validators = Record<
  `validate${'Boolean' | 'Function' | 'Integer' | 'Object' | 'String' | 'StringArray'}`,
  (value: unknown, name: string, least?: number) => void
>;

const errors = (): Errors => internals().require('internal/errors') as Errors;

/** `codedError('ERR_INVALID_ARG_TYPE', 'path', 'string', 7)` */
export function codedError(code: string, ...args: unknown[]): Error {
  return new (errors().codes[code]!)(...args);
}

/** The property by which Node recognises its own errors. */
export function nodeErrorMark(): symbol {
  return errors().kIsNodeError;
}

export function validators(): Validators {
  return internals().require('internal/validators') as Validators;
}

/** @throws Error unless it can be a file descriptor */
export function validatedFd(given: unknown): number {
  const utilities = internals().require('internal/fs/utils') as { getValidatedFd(fd: unknown): number };
  return utilities.getValidatedFd(given);
}

/** As `String`, but it calls no code of the value. */
export function safeString(value: unknown): string {
  return (internals().internalBinding('errors')['noSideEffectsToString'] as typeof safeString)(value);
}
