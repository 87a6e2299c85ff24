/** State that a program has once, until it is started again. */
import type { Guest } from './guest.ts';

/** @returns a function that calls `make` when a boot first asks, and then returns the same value */
export function perBoot<T>(make: (guest: Guest) => T): (guest: Guest) => T {
  return (guest) => {
    const { cache } = guest;
    if (!cache.has(make)) cache.set(make, make(guest));
    return cache.get(make) as T;
  };
}
