/** Wraps the functions of packages. A wrapper keeps the name, length and properties of its function. */
import { types } from 'node:util';

export type AnyFunction = (...given: never[]) => unknown;

/** @param call calls the real function with the same arguments */
export type Around<Self, Given> = (call: () => unknown, self: Self, given: Given) => unknown;

export function wrapped<Self, Given extends unknown[]>(
  real: AnyFunction,
  around: Around<Self, Given>,
): AnyFunction {
  return new Proxy(real, {
    apply: (_, self: Self, given) => around(() => Reflect.apply(real, self, given), self, given as Given),
  });
}

/** Does nothing if this version of the package has no such method. */
export function wrap<Self, Given extends unknown[]>(
  holder: unknown,
  name: string,
  around: Around<Self, Given>,
): void {
  const real = (holder as Record<string, unknown> | undefined)?.[name];
  if (typeof real !== 'function') return;
  const own = Object.getOwnPropertyDescriptor(holder, name);
  const value = wrapped(real as AnyFunction, around);
  const { enumerable = false, configurable = true } = own ?? {};
  Reflect.defineProperty(holder as object, name, { value, enumerable, configurable, writable: true });
}

/** Calls `listener` after each call of the method that returns. Its errors do not reach the program. */
export function after<Self, Given extends unknown[], Result = unknown>(
  holder: unknown,
  name: string,
  listener: (self: Self, given: Given, result: Result) => void,
): void {
  wrap<Self, Given>(holder, name, (call, self, given) => {
    const result = call();
    safely(() => listener(self, given, result as Result));
    return result;
  });
}

export function wrapGetter(holder: object, name: string, change: (value: unknown) => unknown): void {
  const { get } = Object.getOwnPropertyDescriptor(holder, name) ?? {};
  if (get !== undefined)
    Reflect.defineProperty(holder, name, { get: wrapped(get, (call) => change(call())) as () => unknown });
}

/** Exports that `wrap` can change. Some builds define those of CommonJS for ever. */
export function changeable<Exports extends object>(exports: Exports): Exports {
  const properties = Object.entries(Object.getOwnPropertyDescriptors(exports));
  const isOpen = ([name, { writable, configurable }]: (typeof properties)[number]): boolean =>
    name === '__esModule' || writable === true || configurable === true;
  if (properties.every(isOpen)) return exports;
  const open = properties.map(([name, property]) => [name, { ...property, configurable: true }] as const);
  return Object.defineProperties({}, Object.fromEntries(open)) as Exports;
}

/** Tells `listener` how a call ends, also if that is later. */
export function settled(call: () => unknown, listener: (error: unknown, result: unknown) => void): unknown {
  const passed = (result: unknown): unknown => {
    safely(() => listener(undefined, result));
    return result;
  };
  const failed = (error: unknown): never => {
    safely(() => listener(error, undefined));
    throw error;
  };
  let result: unknown;
  try {
    result = call();
  } catch (error) {
    failed(error);
  }
  return types.isPromise(result) ? result.then(passed, failed) : passed(result);
}

export function safely<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}
