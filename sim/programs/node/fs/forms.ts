/**
 * Node's library calls the operating system in three forms: it waits for the result, gives an object with a
 * callback, or gets a promise.
 */
import type { Binding } from '../../engine/binding.ts';
import type { Guest } from '../../program/guest.ts';
import type { Steps } from './steps.ts';
import { runLater, runNow } from './steps.ts';

/** A request with a callback. Node's library sets the properties. */
export interface FileRequest {
  oncomplete(error: unknown, value?: unknown): void;
}

export type Start = (...args: never[]) => Steps<unknown>;
export type BindingFunction = (...args: unknown[]) => unknown;

export interface Forms {
  readonly FSReqCallback: new () => FileRequest;
  /** @param at the position of the request among the arguments */
  readonly inAllForms: (at: number, start: Start) => BindingFunction;
  readonly promised: <T>(start: () => Steps<T>) => Promise<T>;
}

export function makeForms(guest: Guest, real: Binding, newAsyncId: () => number): Forms {
  const { kUsePromises } = real;

  class FSReqCallback implements FileRequest {
    declare oncomplete: FileRequest['oncomplete'];
    readonly #asyncId = newAsyncId();
    /** Runs the callback in the asynchronous context in which the request was made. */
    readonly complete = guest.bound((...result: Parameters<FileRequest['oncomplete']>) =>
      this.oncomplete(...result),
    );
    /** Node cancels a request whose signal is aborted, and ignores its result. */
    cancel(): void {}
    getAsyncId(): number {
      return this.#asyncId;
    }
  }

  const promised: Forms['promised'] = (start) =>
    new Promise((fulfil, reject) =>
      runLater(guest, start(), (error, value) => (error === null ? fulfil(value!) : reject(error as Error))),
    );

  const inAllForms: Forms['inAllForms'] = (at, start) => {
    const call: BindingFunction = (...args) => {
      const request = args[at];
      const begin = (): Steps<unknown> => start(...(args as never[]));
      if (request === undefined) {
        try {
          return runNow(guest, begin());
        } catch (error) {
          // As if it came from the operating system: the stack begins in Node's library.
          Error.captureStackTrace(error as Error, call);
          throw error;
        }
      }
      if (request === kUsePromises) return promised(begin);
      const { complete } = request as FSReqCallback;
      runLater(guest, begin(), (error, value) => {
        if (error !== null) complete(error);
        else if (value === undefined) complete(null);
        else complete(null, value);
      });
      return undefined;
    };
    return call;
  };

  return { FSReqCallback, inAllForms, promised };
}
