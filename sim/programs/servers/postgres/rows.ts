/** The schema and the newest rows of each table, for those who look into a run. */
import type { InDatabase, Query } from './own-session.ts';
import { DEFAULT_NAME } from './processes/login.ts';
import { errorField, messagesOf, rowsOf } from './protocol.ts';

const ROWS_MAX = 10;
/** … and of a table that was asked for by name. */
const WANTED_ROWS_MAX = 1_000;

/** The simulator's session cancels a query that meets a lock. */
const [CANCELLED, LOCKED] = ['57014', 'a transaction has locked this table'];

/** The tables of other databases than the default have the name of theirs in front. */
function inEachDatabase(inDatabase: InDatabase, list: (run: Query) => readonly string[]): readonly string[] {
  const others = `SELECT datname FROM pg_database WHERE NOT datistemplate AND datname <> current_database()`;
  const names = inDatabase(DEFAULT_NAME, (run) => rowsOf(messagesOf(run(`${others} ORDER BY 1`))));
  return [
    ...inDatabase(DEFAULT_NAME, list),
    ...names.flatMap(([name]) => inDatabase(name!, list).map((line) => `${name}.${line}`)),
  ];
}

export function rowsIn(inDatabase: InDatabase, isWanted?: (table: string) => boolean): readonly string[] {
  return inEachDatabase(inDatabase, (run) => rowsOfTables(run, isWanted));
}

export function schemaIn(inDatabase: InDatabase): { columns: readonly string[]; rules: readonly string[] } {
  const list = (query: string): readonly string[] =>
    inEachDatabase(inDatabase, (run) =>
      rowsOf(messagesOf(run(`${query} ORDER BY 1`))).map(([name]) => name!),
    );
  return {
    columns: list(`SELECT schemaname || '.' || relname || '.' || attname FROM pg_stat_user_tables
      JOIN pg_attribute ON attrelid = relid WHERE attnum > 0 AND NOT attisdropped`),
    rules: list(`SELECT indexrelname FROM pg_stat_user_indexes
      UNION SELECT conname FROM pg_constraint JOIN pg_stat_user_tables ON conrelid = relid
      UNION SELECT tgname FROM pg_trigger WHERE NOT tgisinternal`),
  };
}

function rowsOfTables(run: Query, isWanted?: (table: string) => boolean): readonly string[] {
  const ask = (text: string): readonly (readonly (string | null)[])[] => {
    const answer = messagesOf(run(text));
    const problem = errorField(answer, 'C') === CANCELLED ? LOCKED : errorField(answer, 'M');
    return problem === '' ? rowsOf(answer) : [[problem]];
  };
  const refusal = errorField(messagesOf(run('')), 'M');
  if (refusal !== '') return [`The rows cannot be read now: ${refusal}`];
  const tables = ask(
    `SELECT quote_ident(schemaname) || '.' || quote_ident(relname), relname FROM pg_stat_user_tables ORDER BY 1`,
  );
  const most = isWanted === undefined ? ROWS_MAX : WANTED_ROWS_MAX;
  return tables.flatMap(([table, name]) => {
    if (isWanted?.(name!) === false) return [];
    // Rows get the number of the transaction that wrote them. The newest ones matter.
    const rows = ask(`SELECT row_to_json(t) FROM ${table} t ORDER BY age(t.xmin), t.ctid DESC LIMIT ${most}`);
    if (rows.length === 0 && isWanted !== undefined) return [`${name}: no rows`];
    const [[count] = []] = ask(`SELECT count(*) FROM ${table}`);
    const more =
      Number(count) > rows.length ? [`${name}: … and ${Number(count) - rows.length} older rows`] : [];
    return [...rows.map(([row]) => `${name}: ${row}`), ...more];
  });
}
