/** A property of a global object, and what takes its place. */
export type Swap = readonly [owner: object, name: string, simulated: unknown];

/** Replaces properties of global objects for as long as the work takes. */
export function withSwapped<T>(swaps: readonly Swap[], work: () => T): T {
  const real = swaps.map(([owner, name]) => Reflect.get(owner, name) as unknown);
  for (const [owner, name, simulated] of swaps) Reflect.set(owner, name, simulated);
  try {
    return work();
  } finally {
    swaps.forEach(([owner, name], i) => Reflect.set(owner, name, real[i]));
  }
}
