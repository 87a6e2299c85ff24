/**
 * The order in which the kinds of trial get their turn: subjects with a lower rank are tried first. Pairs of
 * requests have the whole numbers from 0 to 8, by how likely they race (`kinds/race/conflicts.ts`).
 */
export const RANKS = {
  // After the requests that race with themselves.
  ownWork: 2.5,
  // After the likely pairs of requests.
  otherUsers: 4.2,
  staleReads: 4.4,
  deadlocks: 4.5,
  pools: 4.6,
  redeliveries: 4.6,
  bursts: 4.7,
  // After all pairs of requests.
  timers: 9,
  // Late, because each run starts the programs anew.
  startUps: 900,
  // Last, because the wait for a recovery makes each confirmation long.
  halfDone: 1_000,
} as const;
