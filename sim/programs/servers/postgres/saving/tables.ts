/** Reads the tables of a database, and some of their rows. */
import { CannotRun } from '../../../../cannot-run.ts';
import type { UniqueKey } from '../../../../store.ts';
import type { Row } from '../../changes.ts';
import type { Query } from '../own-session.ts';
import { DEFAULT_NAME } from '../processes/login.ts';
import { errorField, messagesOf, rowsOf } from '../protocol.ts';

export interface Table {
  /** The name of its file. */
  readonly file: string;
  readonly oid: number;
  /** The name in SQL. Null: the relation has no rows of its own, as an index or the TOAST of a table. */
  readonly source: string | null;
  /** A partition has the name of its whole table. */
  readonly place: string;
  /** The arguments of `json_build_object` for its primary key. */
  readonly key: string | null;
  /** The numbers, names and types of its columns. */
  readonly columns: string | null;
}

/** The tuples to read of a table, such as `(0,1)`. */
export type Wanted = readonly [table: Table, tuples: readonly string[] | 'all'];

/** `FirstNormalObjectId` */
export const FIRST_OWN_OID = 16_384;
/** The own session cancels a query that meets a lock. */
export const CANCELLED = '57014';

const TABLES = `
  SELECT pg_relation_filenode(c.oid), c.oid,
    CASE WHEN c.relkind IN ('r', 'm') AND c.relispopulated THEN format('%s.%I', c.relnamespace::regnamespace, c.relname) END,
    concat_ws('.', nullif(current_database(), '${DEFAULT_NAME}'), nullif(n.nspname, 'public'), whole.relname),
    (SELECT string_agg(format('%L, t.%I', attname, attname), ', ' ORDER BY attname)
      FROM pg_constraint JOIN pg_attribute ON attrelid = conrelid AND attnum = ANY (conkey)
      WHERE conrelid = c.oid AND contype = 'p'),
    (SELECT string_agg(format('%s %I %s', attnum, attname, atttypid), ', ' ORDER BY attnum)
      FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped)
  FROM pg_class c
    JOIN pg_class whole ON whole.oid = coalesce(pg_partition_root(c.oid), c.oid)
    JOIN pg_namespace n ON n.oid = whole.relnamespace
  WHERE c.oid >= ${FIRST_OWN_OID} AND c.relkind IN ('r', 'm', 't', 'i') AND c.relpersistence <> 't'`;

/** @throws CannotRun if the server has refused the session, as it does at its limit of connections */
export function checkLogin(run: Query): void {
  ask(run, '');
}

export function tablesIn(run: Query): Table[] {
  return ask(run, TABLES).map(([file, oid, source = null, place, key = null, columns = null]) => ({
    file: file!,
    oid: Number(oid),
    source,
    place: place!,
    key,
    columns,
  }));
}

export function nameOfDatabase(run: Query, oid: string): string {
  return ask(run, `SELECT datname FROM pg_database WHERE oid = ${oid}`)[0]![0]!;
}

export function otherDatabasesIn(run: Query): string[] {
  const others = 'datallowconn AND NOT datistemplate AND datname <> current_database()';
  return ask(run, `SELECT datname FROM pg_database WHERE ${others} ORDER BY oid`).map(([name]) => name!);
}

/** An index on an expression is left out. */
export function uniqueKeysIn(run: Query): UniqueKey[] {
  const keys = `SELECT indrelid::regclass, json_agg(attname ORDER BY attnum)
    FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = ANY (indkey)
    WHERE indisunique AND indexprs IS NULL AND indrelid >= ${FIRST_OWN_OID}
    GROUP BY indexrelid, indrelid ORDER BY indexrelid`;
  return ask(run, keys).map(([place, fields]) => ({
    place: place!,
    fields: JSON.parse(fields!) as string[],
  }));
}

/** See `Store.moveSequences`. @returns how many sequences the database has */
export function moveSequences(run: Query, first: number, apart: number): number {
  return ask(
    run,
    `SELECT CASE WHEN seqincrement > 0 AND seqmax > next + ${apart}
        AND coalesce(pg_sequence_last_value(seqrelid), seqstart) < next THEN setval(seqrelid, next) END
      FROM (SELECT *, ${first} + ${apart} * (row_number() OVER (ORDER BY seqrelid) - 1) AS next FROM pg_sequence) s`,
  ).length;
}

export function rowsIn(run: Query, wanted: readonly Wanted[]): Row[] {
  return wanted.flatMap(([{ source, place, key }, tuples]) => {
    if (source === null || tuples.length === 0) return [];
    const filter = tuples === 'all' ? '' : `WHERE t.ctid = ANY ('{"${tuples.join('","')}"}'::tid[])`;
    const keyText = key === null ? 'NULL' : `json_build_object(${key})`;
    return ask(run, `SELECT row_to_json(t.*), ${keyText} FROM ONLY ${source} t ${filter}`).map(
      ([json, key]) => ({
        place,
        key: key ?? undefined,
        json: json!,
      }),
    );
  });
}

/** @throws CannotRun if the query fails */
export function ask(run: Query, text: string): (string | null)[][] {
  const answer = messagesOf(run(text));
  const code = errorField(answer, 'C');
  if (code === '') return rowsOf(answer);
  const reason = code === CANCELLED ? 'a transaction has locked a table' : errorField(answer, 'M');
  throw cannotCompare(reason);
}

export function cannotCompare(reason: string): CannotRun {
  const message = `The data of PostgreSQL cannot be compared: ${reason}.`;
  return new CannotRun('UNSUPPORTED', message, 'Choose another moment of the run, or make a fresh run.');
}
