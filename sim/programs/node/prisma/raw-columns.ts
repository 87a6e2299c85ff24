/**
 * Decides which columns of a raw query Prisma's native engine can read. The engine refuses the others with
 * P2010, so `$queryRaw` of `pg_advisory_xact_lock()`, which returns `void`, must fail here as it does in
 * production. The rules are those of `quaint/src/connector/postgres/native/conversion.rs` in prisma-engines,
 * and of `FromSql` in Prisma's fork of rust-postgres.
 */
import { errorField, rowsOf } from '../../wire/postgres-messages.ts';
import type { Answer, Connection } from './connection.ts';
import { closed, failedRawQuery, unreadableColumn } from './failure.ts';
import { columnsIn, isBuiltInList, isBuiltInType, type Result } from './results.ts';

/** The row of `pg_type` for a type that `results.ts` does not list. */
interface CatalogType {
  readonly name: string;
  readonly isList: boolean;
  /** Whether the engine reads it, or its elements, as text. */
  readonly isText: boolean;
}

/** The engine also reads enums as text. PostgreSQL sends a domain as its base type, except in an array. */
const TEXT_TYPES = new Set(['citext', 'ltree', 'lquery', 'ltxtquery', 'unknown']);

/** The engine takes `cidr` for an address, but its driver then converts only `inet`. */
const ADDRESS = 'core::option::Option<core::net::ip_addr::IpAddr>';
const RUST_TYPES: { readonly [name: string]: string } = {
  cidr: ADDRESS,
  _cidr: `core::option::Option<alloc::vec::Vec<${ADDRESS}>>`,
};

/** The text of an array with two or more dimensions, which may begin with its bounds. */
const NESTED_ARRAY = /^(\[[^=]*=)?\{\{/;

export class RawColumns {
  readonly #types = new Map<number, CatalogType>();

  /**
   * The engine converts each value of each row. So a query without rows succeeds whatever its types are, and
   * a NULL of a refused type fails.
   * @returns the error for the engine in WebAssembly, which words it; null: all columns can be read
   * @throws Failure for the errors that only the native engine has
   */
  async refusalOf(answer: Answer, connection: Connection): Promise<Result | null> {
    const rows = rowsOf(answer);
    if (rows.length === 0) return null;
    for (const [at, { oid }] of columnsIn(answer).entries()) {
      const type = isBuiltInType(oid) ? undefined : await this.#lookUp(oid, connection);
      if (type?.isText === false) return refusalOfType(type.name, at);
      if (this.isList(oid) && rows.some((row) => NESTED_ARRAY.test(row[at] ?? '')))
        throw unreadableColumn(at, 'array contains too many dimensions');
    }
    return null;
  }

  /** It knows the types of extensions and enums only after `refusalOf` has seen them. */
  isList(oid: number): boolean {
    return isBuiltInList(oid) || this.#types.get(oid)?.isList === true;
  }

  /** The numbers of enums and extensions differ between databases, so the native engine asks, too. */
  async #lookUp(oid: number, connection: Connection): Promise<CatalogType> {
    const known = this.#types.get(oid);
    if (known !== undefined) return known;
    const answer = await connection.command(
      `SELECT t.typname, t.typtype, e.typname, e.typtype FROM pg_catalog.pg_type t LEFT JOIN pg_catalog.pg_type e ON e.typarray = t.oid WHERE t.oid = ${oid}`,
    );
    const [name, kind, elementName, elementKind] = rowsOf(answer)[0] ?? [];
    // The server has ended the session, or a timeout has cancelled the question.
    if (name == null)
      throw errorField(answer, 'V') === 'FATAL'
        ? closed()
        : failedRawQuery(errorField(answer, 'C'), `ERROR: ${errorField(answer, 'M')}`);
    const isText = (elementKind ?? kind) === 'e' || TEXT_TYPES.has(elementName ?? name);
    const type = { name, isList: elementName != null, isText };
    this.#types.set(oid, type);
    return type;
  }
}

function refusalOfType(name: string, column: number): Result {
  if (!Object.hasOwn(RUST_TYPES, name))
    return { ok: false, error: { kind: 'UnsupportedNativeDataType', type: name } };
  const why = `cannot convert between the Rust type \`${RUST_TYPES[name]}\` and the Postgres type \`${name}\``;
  throw unreadableColumn(column, why);
}
