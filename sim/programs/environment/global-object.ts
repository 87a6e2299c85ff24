/**
 * A program's `globalThis`. Properties that a program sets are its own. As in Node, they can also be used as
 * bare names (`global.config = …`, then `config.port`). The engine looks these up in the thread's real global
 * object, so a getter there forwards to the current program. The same getter hides the thread's globals that
 * the program must not find.
 */
import { isVisible, verdictOf } from '../names/verdicts.ts';
import { currentGuest } from '../program/current.ts';
import type { SeenNode } from '../program/seen-node.ts';
import { oldestNode, seenBy } from '../program/seen-node.ts';

type Holder = Record<string, unknown>;

/** The names that the real global object forwards, each with whether the thread has such a global itself. */
const forwarded = new Map<string | symbol, boolean>();

/** @param own the globals that programs must not share */
export function makeGlobalObject(own: Readonly<Holder>, seen: SeenNode): object {
  const target = Object.create(globalThis) as object;
  const define = (name: string | symbol, value: unknown): void =>
    void Object.defineProperty(target, name, { value, writable: true, configurable: true });
  for (const [name, value] of Object.entries(own)) if (isSeen(name, seen)) define(name, value);
  // Packages share objects under registered symbols. Without this, undici would find Node's own, which uses
  // real sockets.
  for (const symbol of Object.getOwnPropertySymbols(globalThis))
    if (symbol !== Symbol.toStringTag) define(symbol, undefined);
  for (const name of ['undici.globalDispatcher.1', 'undici.globalDispatcher.2', 'undici.globalOrigin.1'])
    define(Symbol.for(name), undefined);
  const global = new Proxy(target, {
    defineProperty(_, name, descriptor) {
      if (typeof name === 'string' && !(name in globalThis)) forward(name);
      return Reflect.defineProperty(target, name, descriptor);
    },
    // Without a property of its own, the program would find the thread's.
    deleteProperty(_, name) {
      Reflect.deleteProperty(target, name);
      if (isInherited(name, seen)) define(name, undefined);
      return true;
    },
    has: (_, name) => Object.hasOwn(target, name) || isInherited(name, seen),
  });
  define('globalThis', global);
  define('global', global);
  return global;
}

/**
 * Hides the globals that not every program may find: newer ones, those that nobody has checked, and those of
 * a test runner. Call it before each run.
 */
export function hideGlobals(): void {
  for (const name of Object.getOwnPropertyNames(globalThis))
    if (!forwarded.has(name) && !isSeen(name, oldestNode)) forward(name);
}

/**
 * Old code assigns undeclared variables, and so changes the thread's global object. Moves names that are new
 * since `before` to the program's own global object.
 * @param before the names that existed when the program started
 */
export function claimUndeclared(global: object, before: ReadonlySet<string>): void {
  const real = globalThis as unknown as Holder;
  for (const name of Object.keys(real)) {
    if (before.has(name) || forwarded.has(name)) continue;
    const value = real[name];
    delete real[name];
    (global as Holder)[name] = value;
  }
}

/** Whether the thread has such a global, although programs may not find it. */
export function isHiddenGlobal(name: string): boolean {
  return forwarded.get(name) === true;
}

function isSeen(name: string, seen: SeenNode): boolean {
  return isVisible(verdictOf('globalThis', name), seen);
}

/** Whether a program without its own global of this name finds that of the thread. */
function isInherited(name: string | symbol, seen: SeenNode): boolean {
  const isReal = forwarded.get(name);
  return isReal === undefined ? name in globalThis : isReal && isSeen(name as string, seen);
}

/** Forwards this name of the real global object to the current program. */
function forward(name: string): void {
  const before = Object.getOwnPropertyDescriptor(globalThis, name);
  if (before?.configurable === false) return;
  forwarded.set(name, before !== undefined);
  const real = Object.defineProperty({}, name, before ?? { configurable: true }) as Holder;
  const own: PropertyDescriptor = {
    get() {
      const guest = currentGuest();
      const global = guest?.globals?.['globalThis'] as Holder | undefined;
      if (global !== undefined && Object.hasOwn(global, name)) return global[name];
      if (guest !== null && !isInherited(name, seenBy(guest))) return undefined;
      const value: unknown = Reflect.get(real, name, globalThis);
      // Some getters of Node replace the property when they are first read.
      if (before?.get !== undefined) Object.defineProperty(globalThis, name, own);
      return value;
    },
    set(value: unknown) {
      const global = currentGuest()?.globals['globalThis'] as object | undefined;
      Object.defineProperty(global ?? real, name, {
        value,
        writable: true,
        enumerable: true,
        configurable: true,
      });
    },
    // Otherwise `for (name in globalThis)` would list it to programs.
    enumerable: false,
    configurable: true,
  };
  Object.defineProperty(globalThis, name, own);
}
