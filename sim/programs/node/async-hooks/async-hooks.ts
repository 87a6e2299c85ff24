/**
 * `node:async_hooks` for one program. Contexts and hooks belong to the thread. Here a hook sees only its own
 * program, which has its own numbers for asynchronous resources. `destroy` is never called, because the seed
 * does not control garbage collection.
 */
import type { AsyncResourceOptions, HookCallbacks } from 'node:async_hooks';
import real from 'node:async_hooks';
import { currentGuest } from '../../program/current.ts';
import type { Guest } from '../../program/guest.ts';
import { trackResource, untrackResource } from '../../program/leaks.ts';

type Callback = (this: unknown, ...args: unknown[]) => unknown;

export function makeAsyncHooks(guest: Guest): object {
  guest.useContexts(bound as Guest['bound']);
  const numbers = new Map([[0, 0]]);
  const shown = (id: number): number => {
    let number = numbers.get(id);
    if (number === undefined) numbers.set(id, (number = numbers.size));
    return number;
  };
  const idOf = (number: number): number =>
    [...numbers].find(([, known]) => known === number)?.[0] ?? real.executionAsyncId();
  // The program's first callback has number 1, as in Node.
  shown(real.executionAsyncId());

  class AsyncLocalStorage extends real.AsyncLocalStorage<unknown> {
    constructor(...options: unknown[]) {
      super(...(options as []));
      trackResource(guest, { close: () => this.disable() });
    }
  }

  class AsyncResource extends real.AsyncResource {
    constructor(type: string, options?: number | AsyncResourceOptions) {
      const given = typeof options === 'number' ? { triggerAsyncId: options } : options;
      const trigger = given?.triggerAsyncId;
      super(type, isNumber(trigger) ? { ...given, triggerAsyncId: idOf(trigger) } : given);
    }
    override asyncId(): number {
      return shown(super.asyncId());
    }
    override triggerAsyncId(): number {
      return shown(super.triggerAsyncId());
    }
  }

  /** @param ids the positions of arguments that are numbers of resources */
  const own = (call: unknown, ...ids: number[]): unknown =>
    typeof call !== 'function'
      ? call
      : function (this: unknown, ...args: unknown[]) {
          if (currentGuest() !== guest) return;
          for (const i of ids) args[i] = shown(args[i] as number);
          try {
            Reflect.apply(call, this, args);
          } catch (error) {
            // Node would end the whole process.
            guest.life.fail(error);
          }
        };
  const createHook = (callbacks: HookCallbacks): object => {
    // Node's own function has the error for a wrong argument.
    if (callbacks == null) return real.createHook(callbacks);
    const { init, before: start, after, destroy, promiseResolve } = callbacks;
    const hook = real.createHook({
      init: own(init, 2, 0),
      before: own(start, 0),
      after: own(after, 0),
      destroy: own(destroy, 0),
      promiseResolve: own(promiseResolve, 0),
    } as HookCallbacks);
    const left = { close: () => void hook.disable() };
    return {
      enable() {
        trackResource(guest, left);
        hook.enable();
        return this;
      },
      disable() {
        untrackResource(guest, left);
        hook.disable();
        return this;
      },
    };
  };

  return {
    ...real,
    AsyncLocalStorage,
    AsyncResource,
    createHook,
    executionAsyncId: () => shown(real.executionAsyncId()),
    triggerAsyncId: () => shown(real.triggerAsyncId()),
  };
}

/** Node refuses others. */
function isNumber(id: number | undefined): id is number {
  return Number.isSafeInteger(id) && id! >= 0;
}

/** Binds a callback to the current context. */
function bound(callback: Callback): Callback {
  const resource = new real.AsyncResource(callback.name || 'callback');
  return function (...args) {
    return resource.runInAsyncScope(callback, this, ...args);
  };
}
