/**
 * The *terms* of a report card: what the user's lock promises, and what is known of its servers. They are
 * fixed before a run, and the checkers compare the run with them. A *worker* is a process that calls the
 * lock.
 */
import type { CardLayout } from '../data/card.ts';

/** The checkers know a fault only by its effect on the hosts or the process that it hits. */
export type FaultEffect =
  /** So short that every lock must cope with it. */
  | 'delay'
  | 'pause'
  | 'cut'
  | 'reset'
  /** A reset after a request of a holder has reached its server. */
  | 'lost-renewal'
  | 'kill'
  /** A server ends without closing its connections. */
  | 'power-cut'
  | 'clock';

/** The user states some of these, and the others follow from the servers. Times are in microseconds. */
export interface Terms {
  readonly kind: CardLayout['kind'];
  /** Infinity: the lock cannot expire. */
  readonly ttlUs: number;
  /** The lease, or 2 s if there is none. The lengths of work and of faults are multiples of it. */
  readonly unitUs: number;
  readonly renews: boolean;
  /** For a barrier, the number of its parties. */
  readonly permits: number;
  readonly hasSeveralNames: boolean;
  /** The library's longest sleep between two attempts, or null if the user has not stated it. */
  readonly retryMaxUs: number | null;
  readonly dependsOnClocks: boolean;
  /** Whether the abort signal of a holder that is not paused fires before another can get the lock. */
  readonly signalsInTime: boolean;
  /** The lock must work while a minority of its servers is away. */
  readonly majoritySuffices: boolean;
  /** The host of each worker. */
  readonly workerHosts: readonly number[];
  readonly serverHosts: readonly number[];
  /** Whether all servers are built-in databases, which tell every change of their data. */
  readonly seesWrites: boolean;
  /** Whether a worker's first change of data counts as the earliest time of its grant. */
  readonly tracesWrites: boolean;
  /** Whether a server could free a lock when the connection of its holder ends, as some do. */
  readonly mayEndWithConnection: boolean;
  /** Whether a restart of a server certainly loses nothing. */
  readonly isDurable: boolean;
  /** Whether another server may take the place of one that is away, without its latest writes. */
  readonly failsOver: boolean;
  /** How long after its time a server may still keep a record that has expired. */
  readonly expiresLateUs: number;
  /** By the id of a fault. */
  readonly effects: ReadonlyMap<string, FaultEffect>;
}
