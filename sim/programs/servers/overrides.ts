/**
 * Overrides make a server behave better when a seed runs once more: a database isolates transactions more
 * than the programs ask for, or a stub answers well. That shows whether a violation depends on it.
 */
import type { RowLock } from './fixes.ts';

export interface ServerOverrides {
  /** Some transactions become SERIALIZABLE. */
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
  /** These reads lock their rows. */
  readonly rowLocks?: readonly RowLock[];
  /** The stub on this host leaves out its nth failure (see `stubFailed`); without `nth`, all of them. */
  readonly answersWell?: { readonly host: number; readonly nth?: number };
}

let current: ServerOverrides = {};

/** The overrides of this run. An ordinary run has none. */
export function overridesHere(): ServerOverrides {
  return current;
}

export function withOverrides<T>(overrides: ServerOverrides, work: () => T): T {
  const outer = current;
  current = overrides;
  try {
    return work();
  } finally {
    current = outer;
  }
}
