/** How often a Sentinel does things, in milliseconds. They cannot be set. */
export const PERIODS = {
  ping: 1_000,
  info: 10_000,
  publish: 2_000,
  ask: 1_000,
  /** A connection must be that old before it is replaced because nothing comes. */
  reconnect: 15_000,
  /** The longest time for an election. */
  election: 10_000,
  /** How long a replica may take to follow another master. */
  change: 10_000,
} as const;

/** Sentinels draw some of their delays below this, so that they do not all act at once. */
export const APART_MS = 1_000;
