/** The newest rows of each table, for people who look into a run. */
import { errorField, messagesOf, rowsOf } from './protocol.ts';

const ROWS_MAX = 10;
/** … and of a table that was asked for by name. */
const WANTED_ROWS_MAX = 1_000;

/** @param run a query of a connection that no client uses */
export function rowsIn(
  run: (text: string) => Uint8Array,
  isWanted?: (table: string) => boolean,
): readonly string[] {
  const ask = (text: string): readonly (readonly (string | null)[])[] => {
    const answer = messagesOf(run(text));
    const problem = errorField(answer, 'M');
    return problem === '' ? rowsOf(answer) : [[problem]];
  };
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
