/** Follows the values of rows through simple statements. */
import type { RowFacts } from '../../../core/observe-requests.ts';

/** The values that are known of a row, by column. */
export type Row = ReadonlyMap<string, string>;

/** The values that a statement and one row of its result reveal. */
export function rowOf({ where, reads, aliases }: RowFacts, result: { readonly [name: string]: string }): Row {
  const row = new Map(Object.entries(where));
  for (const [name, value] of Object.entries(result)) {
    const isColumn = reads.includes('*') || reads.includes(name);
    const column = Object.hasOwn(aliases, name) ? aliases[name] : isColumn ? name : null;
    if (column != null) row.set(column, value);
  }
  return row;
}

/** The value of a column after an expression has added to it. Undefined: it is not known. */
export function sum(value: string | undefined, added: string | undefined): string | undefined {
  const total = Math.round((Number(value) + Number(added)) * 1e6) / 1e6;
  return value === undefined || added === undefined || Number.isNaN(total) ? undefined : String(total);
}
