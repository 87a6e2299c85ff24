/** Measures the longest time for which this thread worked without a turn for its timers. */
import { existsSync, readFileSync } from 'node:fs';

const schedstat = '/proc/thread-self/schedstat';

/** Linux tells the CPU time of a thread in nanoseconds. Elsewhere, wall time is an upper bound. */
const usedMs = existsSync(schedstat)
  ? (): number => Number.parseInt(readFileSync(schedstat, 'latin1')) / 1e6
  : (): number => performance.now();

/** @returns a function that tells the longest pause since its last call, in milliseconds */
export function watchPauses(): () => number {
  let [lastMs, longestMs] = [usedMs(), 0];
  setInterval(() => {
    const nowMs = usedMs();
    longestMs = Math.max(longestMs, nowMs - lastMs);
    lastMs = nowMs;
  }, 2).unref();
  return () => {
    const found = longestMs;
    longestMs = 0;
    return found;
  };
}
