/**
 * A scenario seldom creates the user and the database that its programs use. The official image makes them
 * from `POSTGRES_USER` and `POSTGRES_DB`. Here they come into being when a client or a schema names them.
 */
import { crc32 } from 'node:zlib';
import type { InDatabase } from './own-session.ts';
import type { Cluster } from './processes/kernel.ts';
import { DEFAULT_NAME, DEFAULT_OID } from './processes/login.ts';

/** Far above the OIDs that PostgreSQL gives out in a run. */
const FIRST_OID = 1_000_000_000;

export class Names {
  /** Each name that has stood for the database that the schema fills. */
  readonly #databases = new Set([DEFAULT_NAME]);
  /** The statements that have added names, in their order. */
  readonly #statements: string[] = [];
  readonly #roles = new Set([DEFAULT_NAME]);
  readonly #inDatabase: InDatabase;

  constructor(cluster: Cluster, inDatabase: InDatabase) {
    cluster.aliases = this.#databases;
    this.#inDatabase = inDatabase;
  }

  get count(): number {
    return this.#statements.length;
  }

  addLogin(user: string, database: string): void {
    this.#add([...this.#forRole(user), ...this.#forDatabase(database)]);
  }

  addDatabase(name: string): void {
    this.#add(this.#forDatabase(name));
  }

  /** @param error of PostgreSQL. @returns whether it was about a name that is now added */
  addMissing(error: string): boolean {
    const [, kind, name = ''] = /^(role|database) "(.*)" does not exist$/.exec(error) ?? [];
    const statements = kind === 'role' ? this.#forRole(name) : this.#forDatabase(name);
    this.#add(statements);
    return statements.length > 0;
  }

  /** Call it when the data has gone back to a time with only `count` names. Their sessions are still open. */
  addAgainAfter(count: number): void {
    this.#run(DEFAULT_NAME, this.#statements.slice(count));
  }

  /** Policies do not bind a superuser. So an added role that they would bind becomes an ordinary one. */
  subjectToPolicies(database: string): void {
    const oids = [...this.#roles].filter((name) => name !== DEFAULT_NAME).map(oidOf);
    if (oids.length === 0) return;
    this.#run(database, [
      `UPDATE pg_authid role SET rolsuper = false, rolbypassrls = false
       WHERE oid IN (${oids.join()}) AND EXISTS (
         SELECT FROM pg_class WHERE relrowsecurity AND (relforcerowsecurity OR relowner <> role.oid))`,
    ]);
  }

  /** `CREATE ROLE` would give it another OID each time. */
  #forRole(name: string): string[] {
    if (name === '' || this.#roles.has(name)) return [];
    this.#roles.add(name);
    return [
      `INSERT INTO pg_authid SELECT ${oidOf(name)}, ${literal(name)}, true, true, true, true, true, true, true, -1
       WHERE NOT EXISTS (SELECT FROM pg_authid WHERE rolname = ${literal(name)})`,
    ];
  }

  /** Only the first name renames it. `ALTER DATABASE` cannot do that while it has sessions. */
  #forDatabase(name: string): string[] {
    if (name === '' || this.#databases.has(name)) return [];
    this.#databases.add(name);
    return [
      `UPDATE pg_database SET datname = ${literal(name)} WHERE oid = ${DEFAULT_OID} AND datname = '${DEFAULT_NAME}'
       AND NOT EXISTS (SELECT FROM pg_database WHERE datname = ${literal(name)})`,
    ];
  }

  #add(statements: readonly string[]): void {
    this.#statements.push(...statements);
    this.#run(DEFAULT_NAME, statements);
  }

  #run(database: string, statements: readonly string[]): void {
    if (statements.length === 0) return;
    const begin = 'BEGIN ISOLATION LEVEL READ COMMITTED, READ WRITE; SET LOCAL synchronous_commit = on';
    this.#inDatabase(database, (run) => run([begin, ...statements, 'COMMIT'].join(';')));
  }
}

function oidOf(role: string): number {
  return FIRST_OID + (crc32(role) % FIRST_OID);
}

function literal(name: string): string {
  return `'${name.replaceAll("'", "''")}'::name`;
}
