/**
 * The processor time of a thread. Time limits for the user's code count it, because on a busy machine wall
 * time says nothing about that code.
 */
// While a program runs, the global `process` is the simulated one.
import process from 'node:process';

export function msOf({ user, system }: NodeJS.CpuUsage): number {
  return (user + system) / 1000;
}

/** Processor time of the current thread, in milliseconds. */
export function usedMs(): number {
  return msOf(process.threadCpuUsage());
}

/** Processor time of all threads, in milliseconds. Those that compile and collect garbage may use a third. */
export function processMs(): number {
  return msOf(process.cpuUsage());
}
