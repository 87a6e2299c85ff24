/** Keeps the time zone of the real machine out of runs. */
import process from 'node:process';
import { isMainThread } from 'node:worker_threads';

/** Instants at which a zone must be like UTC to count as it: 1970, a winter and a summer. */
const samples = [0, 1_704_067_200_000, 1_719_792_000_000];

/**
 * A worker thread cannot change its zone, so there `Date` has to be emulated. `sim/programs/` sets `emulate`
 * when it loads, which every scenario of a user makes it do. The scenarios of the Raft core use no dates.
 */
export const utcOfRuns: { isActive: boolean; emulate?: () => void } = { isActive: false };

/** Runs code of a scenario in UTC. Afterwards the thread has its own zone again. */
export function inUtc<T>(work: () => T): T {
  if (utcOfRuns.isActive || samples.every((ms) => new Date(ms).getTimezoneOffset() === 0)) return work();
  const { TZ: before } = process.env;
  // The variable works only in the main thread. There it also reaches other realms, such as that of a test of
  // Jest.
  if (isMainThread) process.env['TZ'] = 'UTC';
  else utcOfRuns.emulate?.();
  utcOfRuns.isActive = true;
  try {
    return work();
  } finally {
    utcOfRuns.isActive = false;
    if (before === undefined) delete process.env['TZ'];
    else process.env['TZ'] = before;
  }
}
