/** The timings from which properties take their bounds. */
import type { ReplicaTimings, WatchContext } from '../property.ts';

/** They are not imported from the core, because the core is what is checked. */
export const defaultTimings: ReplicaTimings = {
  heartbeatUs: 50_000,
  electionMinUs: 150_000,
  electionMaxUs: 300_000,
  preVoteUs: 100_000,
  checkQuorumUs: 300_000,
  snapshotRetryUs: 500_000,
};

/** A client tries for so long, besides the time that an operation asks to wait. */
export const GIVE_UP_US = 5_000_000;

/** A system that does not tell its timings is held to the defaults. */
export function timingsOf({ timings }: WatchContext): ReplicaTimings {
  return timings ?? defaultTimings;
}

/** The most by which a deadline is multiplied: a replica adds the drift that it expects, on a slow clock. */
export function deadlineStretchOf({ timings, rhoPpm }: WatchContext): number {
  return (1 + Math.max(rhoPpm, timings?.rhoPpm ?? 0) / 1_000_000) / (1 - rhoPpm / 1_000_000);
}

/** How long a wait takes on the slowest clocks that its host and the leader may have. */
export function onSlowClocks(waitUs: number, context: WatchContext): number {
  return Math.ceil(waitUs * Math.max(1 + (3 * context.rhoPpm) / 1_000_000, deadlineStretchOf(context)));
}
