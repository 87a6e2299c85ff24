/** Checks the options of a client's calls that the group never sees, and so cannot refuse. */
import { inspect } from 'node:util';
import type { ConnectOptions } from './client-driver.ts';
import { badArgument } from './operation-error.ts';

/** @returns TypeError `BAD_ARGUMENT`, or `null` if the options can be used */
export function mistakeInOptions(method: string, options: unknown): TypeError | null {
  const wrong = (what: string, value: unknown): TypeError =>
    badArgument(`${method}: ${what}; got ${inspect(value, { depth: 0, maxStringLength: 40 })}.`);
  if (typeof options !== 'object' || options === null) return wrong('the options must be an object', options);
  if (isSignal(options)) return badArgument(`${method} takes its signal as an option: write { signal }.`);
  const { waitMs = 0, signal = null } = options as { readonly waitMs?: unknown; readonly signal?: unknown };
  // A deadline of NaN is never reached, and never in the future either.
  if (Number.isNaN(Number(waitMs))) return wrong('waitMs must be a number', waitMs);
  return signal === null || isSignal(signal) ? null : wrong('signal must be an AbortSignal', signal);
}

/** @throws TypeError `BAD_ARGUMENT` */
export function requireOptions(method: string, options: unknown): void {
  const mistake = mistakeInOptions(method, options);
  if (mistake !== null) throw mistake;
}

/** @returns TypeError `BAD_ARGUMENT`, or `null` if the value is of this type */
export function mistakeInType(what: string, value: unknown, type: 'function' | 'object'): TypeError | null {
  if (typeof value === type && value !== null) return null;
  const got = inspect(value, { depth: 0, maxStringLength: 40 });
  return badArgument(`${what} must be ${type === 'object' ? 'an object' : 'a function'}; got ${got}.`);
}

/** @throws TypeError `BAD_ARGUMENT` */
export function requireType(what: string, value: unknown, type: 'function' | 'object'): void {
  const mistake = mistakeInType(what, value, type);
  if (mistake !== null) throw mistake;
}

/** @throws TypeError `BAD_ARGUMENT` */
export function requireConnectOptions(options: ConnectOptions): void {
  requireType('The options of GroupClient', options, 'object');
  if (!Array.isArray(options.peers))
    throw badArgument(`peers must be a list such as ['127.0.0.1:7000']; got ${inspect(options.peers)}.`);
  for (const name of ['onConnected', 'onDisconnected', 'onSessionLost'] as const)
    if (options[name] !== undefined) requireType(name, options[name], 'function');
}

function isSignal(value: unknown): boolean {
  return typeof (value as Partial<AbortSignal>).addEventListener === 'function';
}
