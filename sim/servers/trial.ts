/**
 * A trial runs a seed once more with a server that behaves better: a database isolates transactions more than
 * the programs ask for, or a stub answers well. So it shows whether a violation depends on that.
 */

export interface Trial {
  /** The trial makes some transactions SERIALIZABLE. */
  readonly serializable?: {
    /** The requests that begin them. */
    readonly begunBy: ReadonlySet<string>;
    /** The database refused the statement of this request: it could not serialize access (SQLSTATE 40001). */
    readonly onRefused: (request: string) => void;
  };
  /**
   * The transactions that these requests begin wait until no other one is open, unless that takes too long.
   */
  readonly oneByOne?: ReadonlySet<string> | 'all';
  /** The stub on this host leaves out its nth failure (see `stubFailed`); without `nth`, all of them. */
  readonly answersWell?: { readonly host: number; readonly nth?: number };
}

let current: Trial = {};

/** The trial of this run; empty in all others. */
export function trialHere(): Trial {
  return current;
}

export function inTrial<T>(trial: Trial, work: () => T): T {
  const outer = current;
  current = trial;
  try {
    return work();
  } finally {
    current = outer;
  }
}
