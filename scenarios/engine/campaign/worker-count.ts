/** How many workers run if the user names no number. */
import { availableParallelism, totalmem } from 'node:os';

/** Largest number of workers: more threads than a machine has cores do not help. */
export const maxWorkers = 256;

/** A worker may need this much memory for a large application with its database. */
const workerBytes = 2e9;

export interface Machine {
  readonly cores: number;
  readonly bytes: number;
  /** The limit of its container (cgroup). Without one, it is 0, undefined or huge. */
  readonly limit: number | undefined;
}

function thisMachine(): Machine {
  return { cores: availableParallelism(), bytes: totalmem(), limit: process.constrainedMemory() };
}

/** One for each core. Programs need much memory, so they may get fewer. */
export function usualWorkers(isLarge: boolean, { cores, bytes, limit }: Machine = thisMachine()): number {
  const fitting = isLarge ? Math.floor(Math.min(bytes, limit || Infinity) / workerBytes) : Infinity;
  return Math.max(1, Math.min(maxWorkers, cores, fitting));
}
