/**
 * A planted bug of the public `GroupClient`. Each simulated host loads its own copy of the client's classes,
 * so the bug replaces their methods there, and production code has no branch for it.
 */
import type { PlantedBug } from '../bug.ts';

export interface ClientBug extends Omit<PlantedBug, 'parts'> {
  /** It runs in the program of a client, before that program's first call. */
  plant(): void;
}

/** No system is known to have shipped these mistakes. */
export const madeUp = 'Made up, to break a promise of docs/core/client.md';

type Method = (...args: never[]) => unknown;

/** @param by gets the object, and its original method */
export function replaceMethod<T extends object, Name extends keyof T>(
  { prototype }: { prototype: T },
  name: Name,
  by: (self: T, original: T[Name]) => T[Name],
): void {
  const original = prototype[name] as Method;
  prototype[name] = function (this: T, ...args: never[]): unknown {
    return (by(this, original.bind(this) as T[Name]) as Method)(...args);
  } as T[Name];
}

export function replaceGetter<T extends object, Name extends keyof T>(
  { prototype }: { prototype: T },
  name: Name,
  get: (self: T) => T[Name],
): void {
  Object.defineProperty(prototype, name, {
    get(this: T) {
      return get(this);
    },
  });
}
