/**
 * Gives libuv's errors the numbers of Linux: in the binding `uv` of programs, and in the modules that they
 * share with the thread.
 */
import { uvErrors } from '../linux/numbers.ts';
import { currentGuest } from '../program/current.ts';
import type { AnyFunction } from '../program/intercept.ts';
import { intercept } from '../program/intercept.ts';
import type { Binding } from './binding.ts';
import { internals } from './internals.ts';

type ErrorMap = ReadonlyMap<number, readonly [name: string, message: string]>;

/** @param real the errors of the real system */
export function errorsOfLinux(real: ErrorMap): ErrorMap {
  return new Map([...real].map(([number, error]) => [-(uvErrors[error[0]] ?? -number), error]));
}

let binding: Binding | undefined;

/** The binding `uv` of all programs. */
export function uvBinding(): Binding {
  if (binding !== undefined) return binding;
  const errors = errorsOfLinux((internals().internalBinding('uv')['getErrorMap'] as () => ErrorMap)());
  const part = (at: number) => (number: number) =>
    errors.get(number)?.[at] ?? `Unknown system error ${number}`;
  return (binding = {
    ...Object.fromEntries([...errors].map(([number, [name]]) => [`UV_${name}`, number])),
    errname: part(0),
    getErrorMessage: part(1),
    getErrorMap: () => new Map([...errors].map(([number, error]) => [number, [...error]])),
  });
}

/**
 * Node's classes of errors and `util.getSystemErrorName` look numbers up in the binding of the thread. Call
 * it once, between events.
 */
export function interceptErrorNumbers(): void {
  const real = internals().internalBinding('uv');
  const own = uvBinding();
  const ofThread = (real['getErrorMap'] as () => ErrorMap)();
  // Code is read from the real disk during events, too, and Node then asks what a real number means.
  const ofPrograms = new Map([...ofThread, ...errorsOfLinux(ofThread)]);
  Object.defineProperty(real, 'errmap', {
    get: () => (currentGuest() === null ? ofThread : ofPrograms),
    configurable: true,
  });
  for (const name of ['getErrorMap', 'getErrorMessage'])
    if (name in real) intercept(real, name, () => own[name] as AnyFunction);
}
