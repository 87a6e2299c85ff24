import type { Guest } from '../../program/guest.ts';

/** Node runs a timer with a longer delay at once. */
const LONGEST_MS = 2 ** 31 - 1;

/** Waits for `work`. @param expired runs after `ms`, and must make `work` end */
export async function withLimit<T>(
  guest: Guest,
  ms: number,
  work: Promise<T>,
  expired: () => void,
): Promise<T> {
  if (ms > LONGEST_MS) return work;
  const timers = guest.builtin('timers');
  const timer = timers.setTimeout(expired, Math.max(1, ms));
  try {
    return await work;
  } finally {
    timers.clearTimeout(timer);
  }
}
