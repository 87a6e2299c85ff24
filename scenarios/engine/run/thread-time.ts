/**
 * The processor time of a thread. Time limits for the user's code count it, because on a busy machine wall
 * time says nothing about that code.
 */
import { readFileSync, readlinkSync } from 'node:fs';

/** Linux counts it in ticks of this length. */
const TICK_MS = 10;

/** The number by which the system knows this thread; 0 where it has no `/proc`. */
export function ownThread(): number {
  try {
    return Number(readlinkSync('/proc/thread-self').split('/').at(-1));
  } catch {
    return 0;
  }
}

/**
 * Returns the processor time in milliseconds since the thread began; null where the system does not tell.
 * @param thread of this process, as `ownThread` gave it
 */
export function threadTimeMs(thread: number): number | null {
  if (thread === 0) return null;
  try {
    const stat = readFileSync(`/proc/self/task/${thread}/stat`, 'latin1');
    // The second field, a name in brackets, may contain spaces. Fields 14 and 15 are the time in user mode
    // and in the kernel.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return (Number(fields[11]) + Number(fields[12])) * TICK_MS;
  } catch {
    return null;
  }
}

/**
 * Processor time of the current thread, in milliseconds; where the system does not tell, that of the whole
 * process.
 */
export function usedMs(): number {
  return threadTimeMs(ownThread()) ?? processMs();
}

/** Processor time of all threads, in milliseconds. Those that compile and collect garbage may use a third. */
export function processMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
