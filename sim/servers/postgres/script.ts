/** How a script for real servers names statements, and reads tables. */
import type { ScriptFacts } from '../definition.ts';

const quoted = (name: string): string => `"${name.replaceAll('"', '""')}"`;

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
    const select = `SELECT ${column === null ? 'count(*)' : quoted(column)} FROM`;
    if (outer === undefined) return `${select} ${quoted(table)}`;
    // A place of two parts begins with a schema or with a database. Statements name only schemas.
    const isNamed = statements.some((text) => text.replaceAll('"', '').includes(`${outer}.${table}`));
    return isNamed || database !== undefined
      ? `${select} ${quoted(outer)}.${quoted(table)}`
      : `SET search_path = ${quoted(outer)}, public; ${select} ${quoted(table)}`;
  },
};
