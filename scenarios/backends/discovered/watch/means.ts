/**
 * The means by which a program is watched. Each one can change what the program does. Unless the program is
 * `UNWATCHED`, adapters also wrap its framework and its validators, to list routes and schemas.
 */

export interface Means {
  /** The program's own files get calls that report branches, reads and comparisons. */
  readonly probes: boolean;
  /** The body, the query and the headers are proxies, which also report the reads of packages. */
  readonly proxies: boolean;
  /**
   * An uncaught error does not end the program, because each new start takes seconds. If this is true, the
   * program's own listeners of such errors are not called either.
   */
  readonly skipsListeners: boolean;
}

export const ALL_MEANS: Means = { probes: true, proxies: true, skipsListeners: true };
export const WITHOUT_PROXIES: Means = { ...ALL_MEANS, proxies: false, skipsListeners: false };
const WITHOUT_PROBES: Means = { ...ALL_MEANS, probes: false, skipsListeners: false };
export const UNWATCHED: Means = { probes: false, proxies: false, skipsListeners: false };

/** A search begins with the first of these, and takes the next one if the watchers disturb the program. */
export const FALLBACKS: readonly Means[] = [ALL_MEANS, WITHOUT_PROXIES, WITHOUT_PROBES, UNWATCHED];
