/** The fixes of a race that a database can try without a change of the program. */
import type { RequestFacts } from '../../../core/observe-requests.ts';
import type { UniqueIndex } from '../../store.ts';

/** A request, as its server has described it. */
export interface Statement {
  readonly text: string;
  readonly values: readonly string[];
  readonly facts?: Pick<RequestFacts, 'collation'>;
}

/**
 * Whether the program always reads with this value, as in `status = 'active'`. Rows with other values may
 * then repeat, so an index must be partial.
 */
export type IsConstant = (value: string) => boolean;

/** A clause that makes a read lock its rows. */
export interface RowLock {
  /** The read without its values. All reads with this shape get the clause. */
  readonly shape: string;
  /** `FOR UPDATE` */
  readonly clause: string;
  /** The read with the clause. */
  readonly statement: string;
}

/** Pure functions: they read statements, and need no running server. */
export interface ServerFixes {
  /** The indexes that refuse the write if the read would find a row. */
  uniqueIndexes(read: Statement, write: Statement, isConstant: IsConstant): readonly UniqueIndex[];
  /** Whether the read counts rows, perhaps to compare them with a limit. */
  isCount(read: Statement): boolean;
  /** Sentences that say how to prevent a lost update of this field, in the terms of this server. */
  lostUpdateAdvice(table: string, field: string): readonly string[];
  /** Missing: a read cannot lock. @returns null if this read cannot, as one that counts rows */
  rowLock?(read: Statement, write: Statement): RowLock | null;
}

/** Each `OR` may double the alternatives of a condition. */
const ALTERNATIVES_MAX = 16;

/** `(a OR b) AND c` becomes `a AND c`, `b AND c`. @param parts the alternatives of each part */
export function allOf<T>(parts: readonly (readonly (readonly T[])[])[]): readonly (readonly T[])[] {
  return parts.reduce<readonly (readonly T[])[]>(
    (sum, part) => sum.flatMap((some) => part.map((more) => [...some, ...more])).slice(0, ALTERNATIVES_MAX),
    [[]],
  );
}

/** `No two rows of codes can ever have the same phone.` @param filters the conditions of a partial index */
export function ruleOf(table: string, keys: readonly string[], filters: readonly string[]): string {
  const rows = filters.length === 0 ? table : `${table} with ${filters.join(' and ')}`;
  return `No two rows of ${rows} can ever have the same ${new Intl.ListFormat('en-GB').format(keys)}.`;
}
