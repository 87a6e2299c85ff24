/** Inserts or updates rows with one statement. Defaults, constraints and triggers work as for any client. */
import type { EditResult, RowEdit } from '../../../../store.ts';
import { parsed } from '../../changes.ts';
import type { Query } from '../own-session.ts';
import { DEFAULT_NAME } from '../processes/login.ts';
import { errorField, messagesOf, rowsOf } from '../protocol.ts';
import { localNameOf } from './catalog.ts';
import { ask, CANCELLED } from './tables.ts';
import { quotedName } from '../script.ts';

/** The types of the columns in SQL, by their names. */
type Types = ReadonlyMap<string, string>;

/** @returns null if this database has no such table */
export function editIn(run: Query, edit: RowEdit): EditResult | null {
  const database = ask(run, 'SELECT current_database()')[0]![0]!;
  const [first, ...rest] = edit.place.split('.');
  // The default database gets its name only at the first login of a program (names.ts).
  const mayNameDatabase = first === database || database === DEFAULT_NAME;
  const names = [edit.place, ...(mayNameDatabase ? [rest.join('.')] : [])].map(literal);
  const columns = ask(
    run,
    `SELECT attrelid::regclass, attname, format_type(atttypid, atttypmod) FROM pg_attribute
      WHERE attnum > 0 AND NOT attisdropped AND attrelid = (
        SELECT oid FROM pg_class c WHERE relkind IN ('r', 'p') AND ${localNameOf('c')} IN (${names.join()})
        ORDER BY length(${localNameOf('c')}) DESC LIMIT 1)`,
  );
  const source = columns[0]?.[0];
  if (source == null) return null;
  const types = new Map(columns.map(([, name, type]) => [name!, type!]));
  const unknown = Object.keys({ ...edit.where, ...edit.set }).find((name) => !types.has(name));
  if (unknown !== undefined) return { error: `there is no column ${unknown}` };
  if (edit.where !== undefined && Object.keys(edit.set).length === 0) return { error: 'it sets no column' };
  const answer = messagesOf(run(`${statementOf(source, types, edit)} RETURNING row_to_json(t.*)`));
  const code = errorField(answer, 'C');
  if (code !== '')
    return { error: code === CANCELLED ? 'a transaction has locked it' : errorField(answer, 'M') };
  const json = rowsOf(answer)[0]?.[0];
  return json == null ? { error: 'no row matches' } : { row: parsed(json) };
}

function statementOf(source: string, types: Types, { where, set }: RowEdit): string {
  // The server makes arrays, composites and bytes of their JSON.
  const typed = (name: string, value: unknown): string =>
    `(SELECT v FROM json_to_record(${literal(JSON.stringify({ v: value }))}) AS r (v ${types.get(name)}))`;
  const names = Object.keys(set).map(quotedName);
  const values = Object.entries(set).map(([name, value]) => typed(name, value));
  if (where === undefined)
    return names.length === 0
      ? `INSERT INTO ${source} AS t DEFAULT VALUES`
      : `INSERT INTO ${source} AS t (${names.join()}) OVERRIDING SYSTEM VALUE VALUES (${values.join()})`;
  const conditions = Object.entries(where).map(([name, value]) => {
    // `json` has no equality.
    const cast = types.get(name) === 'json' ? '::jsonb' : '';
    return `t.${quotedName(name)}${cast} ${value === null ? 'IS NULL' : `= ${typed(name, value)}${cast}`}`;
  });
  const changes = names.map((name, i) => `${name} = ${values[i]}`);
  return `UPDATE ${source} AS t SET ${changes.join()} WHERE ${['true', ...conditions].join(' AND ')}`;
}

/** This form means the same whatever `standard_conforming_strings` is. */
function literal(text: string): string {
  return `E'${text.replace(/['\\]/g, '$&$&')}'`;
}
