/**
 * Chooses the role, the database and the method of authentication for a client. PostgreSQL does the rest.
 * Unknown names stand for the defaults.
 */
import { GO_ON } from '../wasm/hooks.ts';
import type { Module, Task } from './process.ts';

/** The superuser, and the database that the schema fills. */
export const DEFAULT_NAME = 'postgres';
/** `PostgresDbOid`. That database keeps it under another name. */
export const DEFAULT_OID = 5;

/** PGlite gives every client the first address. One whose role has a password gets the second. */
export const HBA_CONF = 'host all all 127.0.0.1/32 trust\nhost all all 127.0.0.2/32 md5\n';
const FIRST_ADDRESS = Uint8Array.of(127, 0, 0, 1);
/** The addresses in a `Port` end before this offset. */
const ADDRESSES_END = 300;

const [PG_AUTHID, PG_DATABASE] = [1260, 1262];
const ACCESS_SHARE_LOCK = 1;
const NAME_BYTES = 64;
/** The offsets of `HeapTupleData.t_data`, and of fields in the header to which it points. */
const [DATA, INFOMASK, HEADER_LENGTH, NULL_BITS] = [16, 20, 22, 23];
/** This is `pg_authid.rolpassword`. Columns count from 0. */
const PASSWORD_COLUMN = 10;

export interface Asked {
  readonly user: string;
  readonly database: string;
}

export class Login {
  /** The addresses of the names for `InitPostgres`, which reads them after the authentication. */
  readonly user: number;
  readonly database: number;
  readonly #module: Module;
  readonly #asked: Asked;

  constructor(module: Module, asked: Asked) {
    this.#module = module;
    this.#asked = asked;
    this.user = module.newText(DEFAULT_NAME.padEnd(NAME_BYTES, '\0'));
    this.database = module.newText(DEFAULT_NAME.padEnd(NAME_BYTES, '\0'));
  }

  /** Call it in the first transaction of the backend. */
  *choose(isTrusted: boolean): Task {
    const module = this.#module;
    const role = yield* this.#find(PG_AUTHID, this.#asked.user, this.user);
    if ((yield* this.#find(PG_DATABASE, this.#asked.database, this.database)) === null)
      yield* this.#find(PG_DATABASE, DEFAULT_OID, this.database);
    if (isTrusted || role === null || isNull(role, PASSWORD_COLUMN)) return;
    const port = module.word(module.addressOf('MyProcPort'));
    const at = Buffer.from(module.memory.buffer, port, ADDRESSES_END).lastIndexOf(FIRST_ADDRESS);
    if (at < 0) throw new Error('This build of PGlite keeps the address of a client elsewhere.');
    module.memory[port + at + 3] = 2;
  }

  /**
   * Reads a catalog without its index, which a backend may be unable to open before it has a database.
   * @param key a name or an OID
   * @param to gets the name, if a row has that key
   * @returns the header of that row
   */
  *#find(catalog: number, key: string | number, to: number): Task<Uint8Array | null> {
    const module = this.#module;
    const call = (func: string, ...args: number[]) => module.stacks.call(module.exports[func]!, ...args);
    const wanted = Buffer.alloc(NAME_BYTES);
    wanted.write(String(key), 0, NAME_BYTES - 1);
    const table = yield* call('table_open', catalog, ACCESS_SHARE_LOCK);
    const scan = yield* call('systable_beginscan', table, 0, 0, 0, 0, 0);
    let header: Uint8Array | null = null;
    while (header === null) {
      const tuple = yield* call('systable_getnext', scan);
      if (tuple === 0) break;
      const row = module.word(tuple + DATA);
      const columns = row + module.memory[row + HEADER_LENGTH]!;
      // The name follows the OID.
      const name = module.memory.subarray(columns + 4, columns + 4 + NAME_BYTES);
      if (typeof key === 'number' ? module.word(columns) !== key : !wanted.equals(name)) continue;
      header = module.memory.slice(row, columns);
      module.memory.set(name, to);
    }
    yield* call('systable_endscan', scan);
    yield* call('table_close', table, ACCESS_SHARE_LOCK);
    return header;
  }
}

/** Lets `ALTER DATABASE … SET` and `GRANT … ON DATABASE` find the default database under further names. */
export function resolveAliases(module: Module, isAlias: (name: string) => boolean): void {
  function* oidOf(name: number): Task<number> {
    return (yield* module.stacks.call(module.original('get_database_oid'), name, 1)) || DEFAULT_OID;
  }
  module.hook('get_database_oid', (name, mayBeMissing) =>
    mayBeMissing === 0 && isAlias(module.textAt(name)) ? module.stacks.suspend(oidOf(name)) : GO_ON,
  );
}

function isNull(header: Uint8Array, column: number): boolean {
  const hasNulls = (header[INFOMASK]! & 1) === 1;
  return hasNulls && (header[NULL_BITS + (column >> 3)]! & (1 << (column & 7))) === 0;
}
