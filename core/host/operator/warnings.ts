/** Keeps repeated warnings out of the log. */
import type { Log } from '../log-to.ts';

const sameLineMs = 60_000;
const linesKept = 100;

/** A refused replica comes back twice a second, so the same warning is not repeated for a while. */
export function warningsTo(log: Log): (line: string) => void {
  const loggedAt = new Map<string, number>();
  return (line) => {
    const now = performance.now();
    if (now - (loggedAt.get(line) ?? -Infinity) < sameLineMs) return;
    if (loggedAt.size >= linesKept) loggedAt.clear();
    loggedAt.set(line, now);
    log('warn', line);
  };
}
