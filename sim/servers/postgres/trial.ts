/**
 * A trial runs a seed once more, and isolates transactions better than its programs ask for. So it shows what
 * comes from their overlap.
 */

export interface Trial {
  /** These transactions are SERIALIZABLE. */
  readonly serializable?: {
    /** The requests that begin them. */
    readonly begunBy: ReadonlySet<string>;
    /** PostgreSQL refused the statement of this request: it could not serialize access (SQLSTATE 40001). */
    readonly onRefused: (request: string) => void;
  };
  /**
   * The transactions that these requests begin wait until no other one is open, unless that takes too long.
   */
  readonly oneByOne?: ReadonlySet<string> | 'all';
}

let current: Trial = {};

/** The trial of this run; empty in all others. */
export function trialHere(): Trial {
  return current;
}

export function inTrial<T>(trial: Trial, work: () => T): T {
  current = trial;
  try {
    return work();
  } finally {
    current = {};
  }
}
