/** How a script for real servers names statements, and reads tables. */
import type { ScriptFacts } from '../definition.ts';

export const quotedName = (name: string): string => `"${name.replaceAll('"', '""')}"`;

export const script: ScriptFacts = {
  urlOf: () => 'postgres://postgres@127.0.0.1:5432/postgres',
  statementOf: (text) => text,

  fieldsOf: (row) =>
    new Map(
      Object.entries(row as object).map(([column, value]: [string, unknown]) => [
        column,
        typeof value === 'string' ? value : value === null ? '' : JSON.stringify(value),
      ]),
    ),

  queryOf(place, column, statements) {
    const [table = '', outer, database] = place.split('.').reverse();
    const select = `SELECT ${column === null ? 'count(*)' : quotedName(column)} FROM`;
    if (outer === undefined) return `${select} ${quotedName(table)}`;
    // A place of two parts begins with a schema or with a database. Statements name only schemas.
    const isNamed = statements.some((text) => text.replaceAll('"', '').includes(`${outer}.${table}`));
    return isNamed || database !== undefined
      ? `${select} ${quotedName(outer)}.${quotedName(table)}`
      : `SET search_path = ${quotedName(outer)}, public; ${select} ${quotedName(table)}`;
  },
};
