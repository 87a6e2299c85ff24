/** The newest rows of each table, for people who look into a run. */
import { errorField, messagesOf, rowsOf } from './protocol.ts';

const ROWS_MAX = 10;

/** @param run a query of a connection that no client uses */
export function rowsIn(run: (text: string) => Uint8Array): readonly string[] {
  const ask = (text: string): readonly (readonly (string | null)[])[] => {
    const answer = messagesOf(run(text));
    const problem = errorField(answer, 'M');
    return problem === '' ? rowsOf(answer) : [[problem]];
  };
  const tables = ask(
    `SELECT quote_ident(schemaname) || '.' || quote_ident(relname), relname FROM pg_stat_user_tables ORDER BY 1`,
  );
  return tables.flatMap(([table, name]) => {
    // Rows get the number of the transaction that wrote them. The newest ones matter.
    const rows = ask(
      `SELECT row_to_json(t) FROM ${table} t ORDER BY age(t.xmin), t.ctid DESC LIMIT ${ROWS_MAX}`,
    );
    const [[count] = []] = ask(`SELECT count(*) FROM ${table}`);
    const more =
      Number(count) > rows.length ? [`${name}: … and ${Number(count) - rows.length} older rows`] : [];
    return [...rows.map(([row]) => `${name}: ${row}`), ...more];
  });
}
