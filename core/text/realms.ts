/**
 * Recognises values that come from another realm. Jest gives each test file its own `Error`, `Promise` and
 * `Map`, which this package's code does not share.
 */

export function isError(value: unknown): value is Error {
  return value instanceof Error || Error.isError(value);
}

export function isPromise(value: unknown): value is Promise<unknown> {
  return typeof (value as { then?: unknown } | null | undefined)?.then === 'function';
}

/** Whether an object has no class: a literal, or an object without a prototype. */
export function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

export function isMapOrSet(value: object): value is ReadonlyMap<unknown, unknown> | ReadonlySet<unknown> {
  return /^\[object (Map|Set)\]$/.test(Object.prototype.toString.call(value));
}

export function isDate(value: object): value is { getTime(): number } {
  return Object.prototype.toString.call(value) === '[object Date]';
}
