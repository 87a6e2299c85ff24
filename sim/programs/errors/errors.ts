/** Errors of programs that are caused by the simulation. Each says what to do instead. */
import { nodeErrorMark, safeString } from '../engine/node-errors.ts';
import { uvErrors } from '../linux/numbers.ts';
import { currentGuest } from '../program/current.ts';
import { PlacedError } from './placed-error.ts';
import { noteSimulatorError } from './simulator-errors.ts';
import { callerInPackage, realStack, shownCaller } from './stack.ts';

export type GuestCode = 'GUEST_UNSUPPORTED' | 'GUEST_IN_PROMISE';

export class GuestError extends Error {
  readonly code: GuestCode;
  constructor(code: GuestCode, message: string) {
    super(`${code}: ${message}`);
    this.name = 'GuestError';
    this.code = code;
  }
}

/**
 * The message names the line that asked, because a program that catches the error may print nothing else.
 * @param instead what to do, as a sentence
 */
export function unsupported(what: string, instead: string): GuestError {
  const caller = shownCaller();
  const place = caller === null ? '' : ` The call is at ${caller}.`;
  const error = new GuestError('GUEST_UNSUPPORTED', `${what} cannot be simulated. ${instead}${place}`);
  const origin = { program: currentGuest()?.program.name ?? '', place: caller && realStack(caller) };
  const inPackage = callerInPackage();
  noteSimulatorError(
    error.message,
    new PlacedError('UNSUPPORTED', origin, `${what} cannot be simulated.`, instead),
    inPackage === null ? {} : { packageCall: `${what} at ${inPackage}` },
  );
  return error;
}

export interface SystemError extends Error {
  readonly code: string;
  readonly errno: number;
  readonly syscall: string;
}

export function systemError(
  code: string,
  syscall: string,
  about: { readonly [name: string]: unknown } = {},
  detail = '',
): SystemError {
  const error = new Error(detail === '' ? `${syscall} ${code}` : detail);
  return Object.assign(error, { errno: -(uvErrors[code] ?? 1), code, syscall, ...about });
}

/** Errors of Node itself, such as `ERR_SOCKET_CLOSED`. */
export function nodeError(
  code: string,
  message: string,
  Type: new (message: string) => Error = Error,
): NodeJS.ErrnoException {
  const error = Object.assign(new Type(message), { code });
  const value = (): string => `${error.name} [${code}]: ${error.message}`;
  return Object.defineProperties(error, {
    [nodeErrorMark()]: { value: true },
    toString: { value, writable: true, configurable: true },
  });
}

/** For listeners of `uncaughtException`, if a promise was rejected with something else than an error. */
export function unhandledRejection(reason: unknown): Error {
  const message =
    'This error originated either by throwing inside of an async function without a catch block, or by rejecting a promise ' +
    `which was not handled with .catch(). The promise rejected with the reason "${safeString(reason)}".`;
  const error = nodeError('ERR_UNHANDLED_REJECTION', message);
  return Object.defineProperty(error, 'name', {
    value: 'UnhandledPromiseRejection',
    writable: true,
    configurable: true,
  });
}
