/**
 * Runs a function outside of any promise, because only there can simulated programs run their promises to the
 * end within one event. `runSeed`, `verifySeed` and `fc.assert` need it for worlds with programs:
 * `await inMacrotask(() => runSeed(scenario, 1))`.
 */
export function inMacrotask<T>(work: () => T): Promise<T> {
  return new Promise((resolve, reject) => {
    setImmediate(() => {
      try {
        resolve(work());
      } catch (error) {
        reject(error as Error);
      }
    });
  });
}
