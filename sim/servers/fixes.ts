/** The fixes of a race that a database can try without a change of the program. */
import type { UniqueIndex } from '../store.ts';

/** A request, as its server has described it. */
export interface Statement {
  readonly text: string;
  readonly values: readonly string[];
}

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
  /**
   * The indexes that refuse the write if the read would find a row.
   * @param request the text of the client's request. A value that it lacks may be a constant of the program
   */
  uniqueIndexes(read: Statement, write: Statement, request: string): readonly UniqueIndex[];
  /** Whether the read counts rows, perhaps to compare them with a limit. */
  isCount(read: Statement): boolean;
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

/**
 * Whether the program always compares this column with this value, as in `status = 'active'`. Rows with other
 * values may then repeat, so the index must be partial.
 */
export function isConstant(column: string, value: string, request: string): boolean {
  const isState = /(status|state)$/i.test(column) && /^([a-z_ {},"-]+|\d)$/i.test(value);
  return (isState || /^(true|false|t|f)$/.test(value)) && !request.split(/[^\w-]+/).includes(value);
}
