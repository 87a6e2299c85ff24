/**
 * Frees the memory of a run's servers when the run ends. A database has tens of megabytes, and the collector
 * frees them late: the engine keeps closures of ended programs, and so their worlds.
 */
let endings: (() => void)[] | null = null;

/** The databases that are created during `work` cannot be used after it. */
export function withServers<T>(work: () => T): T {
  const outer = endings;
  const own: (() => void)[] = (endings = []);
  try {
    return work();
  } finally {
    endings = outer;
    for (const end of own) end();
  }
}

/** Outside of `withServers`, the collector decides. */
export function endWithRun(end: () => void): void {
  endings?.push(end);
}
