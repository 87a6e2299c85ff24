/** `node:inspector`. No debugger listens to a program. Frameworks ask for it when they print their banner. */
import type { EventEmitter } from 'node:events';
import type { runInThisContext } from 'node:vm';
import { unsupported } from '../../errors/errors.ts';
import { inspectorAdvice } from '../../names/exports.ts';
import type { Guest } from '../../program/guest.ts';
import { makeVm } from './vm.ts';

export function makeInspector(guest: Guest): object {
  const vm = makeVm(guest) as { readonly runInThisContext: typeof runInThisContext };
  /** It only runs code under a time limit, as a replica does with the functions of a user's machine. */
  class Session extends (guest.library('events') as unknown as typeof EventEmitter) {
    connect(): void {}
    connectToMainThread(): void {}
    disconnect(): void {}
    post(method: string, given?: { expression: string; timeout?: number }, callback?: unknown): void {
      if (method !== 'Runtime.evaluate' || given?.timeout === undefined || callback !== undefined)
        throw unsupported(`${method} of node:inspector`, inspectorAdvice);
      try {
        vm.runInThisContext(given.expression, { timeout: given.timeout });
      } catch {
        // Without a callback, nobody hears how the code has ended.
      }
    }
  }
  return { Session, url: () => undefined, close: () => undefined };
}
