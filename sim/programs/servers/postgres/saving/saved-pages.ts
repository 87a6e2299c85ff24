/**
 * Saves the data of a server as pages: a copy of the buffers, and the history of its files. Transaction ids
 * and the log go on. They fit each saved page, because all transactions on it had ended.
 */
import { CannotRun } from '../../../../cannot-run.ts';
import type {
  Change,
  EditResult,
  RowEdit,
  SavedState,
  Store,
  UniqueIndex,
  UniqueKey,
  SchemaLine,
} from '../../../../store.ts';
import type { Table as DescribedTable } from '../../../../store.ts';
import type { Row } from '../../changes.ts';
import { changesBetween } from '../../changes.ts';
import { buildIndex } from '../fixes/build-index.ts';
import type { Names } from '../names.ts';
import type { Query } from '../own-session.ts';
import { inOwnSession, OWN_PID } from '../own-session.ts';
import type { Surroundings } from '../processes/clock.ts';
import type { Cluster, Kernel, Machine } from '../processes/kernel.ts';
import { DEFAULT_NAME, DEFAULT_OID } from '../processes/login.ts';
import type { Saved } from '../processes/memory.ts';
import { describeTables } from './catalog.ts';
import { editIn } from './edit.ts';
import { FileHistory, MAIN_FILE, namesIn } from './file-history.ts';
import { differingTuples } from './heap-pages.ts';
import { schemaLinesIn } from './schema-lines.ts';
import type { PageId, Relation } from './shared-state.ts';
import { SharedState } from './shared-state.ts';
import type { Table, Wanted } from './tables.ts';
import {
  cannotCompare,
  checkLogin,
  FIRST_OWN_OID,
  moveSequences,
  nameOfDatabase,
  otherDatabasesIn,
  rowsIn,
  tablesIn,
  uniqueKeysIn,
} from './tables.ts';

/** The files of relations, and the maps and caches that describe them. */
const DATA_FILE = /^(base\/\d+|global)\/(?!pg_control)/;
const TEMPORARY_FILE = /^t\d+_/;

/** The tuples that may differ, by the path of their file. */
type Suspects = ReadonlyMap<string, readonly string[]>;

interface Pages {
  readonly buffers: Saved;
  readonly files: FileHistory;
  /** How many names of roles and databases the logins had added. */
  readonly nameCount: number;
}

interface State extends Pages {
  /** The OIDs of the databases. */
  readonly databases: readonly string[];
  /** By the ids of the backends. */
  readonly temporarySchemas: ReadonlyMap<number, number>;
  /** The tables and the names of the databases, by their OIDs. They are read when they are first needed. */
  readonly tables: Map<string, readonly Table[]>;
  readonly names: Map<string, string>;
  /** Rows that `undo` has read of this state, by their table and their tuples. */
  readonly rows: Map<string, readonly Row[]>;
}

export class SavedPages implements Store {
  readonly #kernel: Kernel;
  readonly #cluster: Cluster;
  readonly #here: () => Surroundings;
  readonly #names: Names;
  readonly #states = new Set<State>();
  #sharedState: SharedState | undefined;
  /** The latest state that had to list its tables. It outlasts its release, so others can use the list. */
  #listed: State | null = null;
  /** The state that came back last, and `Cluster.steps` at that moment. */
  #restored: { readonly state: State; readonly steps: number } | null = null;

  constructor(kernel: Kernel, cluster: Cluster, here: () => Surroundings, names: Names) {
    this.#names = names;
    this.#kernel = kernel;
    this.#cluster = cluster;
    this.#here = here;
  }

  obstacle(): string | null {
    const processes = [...this.#cluster.processes.values()];
    if (processes.some(({ wait, input }) => wait?.kind !== 'client' || input.length > 0))
      return 'a statement is running';
    const backends = processes.map(({ state }) => state);
    if (backends.some(({ isInTransaction }) => isInTransaction)) return 'a transaction is open';
    if (this.#shared.hasPreparedTransactions) return 'a prepared transaction is open';
    if (this.#namesIn('pg_tblspc').length > 0) return 'it has a tablespace';
    // The pages of a temporary table are in the private memory of a backend.
    const hasTemporaryTables =
      backends.some(({ temporarySchema }) => temporarySchema !== 0) &&
      this.#databases().some((oid) => this.#namesIn(`base/${oid}`).some((name) => TEMPORARY_FILE.test(name)));
    return hasTemporaryTables ? 'a session has a temporary table' : null;
  }

  save(): SavedState {
    const state: State = {
      ...this.#savePages(),
      databases: this.#databases(),
      temporarySchemas: this.#temporarySchemas(),
      tables: new Map(),
      names: new Map(),
      rows: new Map(),
    };
    this.#states.add(state);
    return {
      changes: () => this.#changesSince(state),
      obstacle: () => this.obstacle() ?? this.#otherDatabases(state) ?? this.#newTemporarySchema(state),
      restore: () => {
        if (!this.#isInPlace(state)) this.#restore(state, this.#suspectsSince(state));
      },
      undo: () => this.#undo(state),
      release: () => this.#release(state),
    };
  }

  moveSequences(first: number, apart: number): void {
    let moved = 0;
    const move = (run: Query): void => void (moved += moveSequences(run, first + moved * apart, apart));
    const others = this.#inSession(DEFAULT_NAME, (run) => (move(run), otherDatabasesIn(run)));
    for (const database of others) this.#inSession(database, move);
    this.#dropSequenceValues();
  }

  uniqueKeys(): readonly UniqueKey[] {
    return this.#databaseNames().flatMap((database) => this.#apart(database, uniqueKeysIn));
  }

  addUniqueIndex(index: UniqueIndex): string | null {
    const errors = this.#databaseNames().flatMap((database) =>
      this.#inSession(database, (run) => buildIndex(run, index)),
    );
    return errors.length === 0 ? `there is no table ${index.place}` : (errors.find(Boolean) ?? null);
  }

  tables(): readonly DescribedTable[] {
    return this.#databaseNames().flatMap((database) => this.#apart(database, describeTables));
  }

  schema(): readonly SchemaLine[] {
    return this.#databaseNames().flatMap((database) => this.#apart(database, schemaLinesIn));
  }

  edit(edit: RowEdit): EditResult {
    try {
      const named = this.#databaseNames().filter((name) => edit.place.startsWith(`${name}.`));
      for (const database of [...named, DEFAULT_NAME]) {
        const at = this.#here();
        // With constant random numbers, each new row would get the same UUID.
        const options = { database, at, below: at.below };
        const result = inOwnSession(this.#kernel, this.#cluster, options, (run) => editIn(run, edit));
        if (result !== null) return result;
      }
      return { error: `there is no table ${edit.place}` };
    } catch (error) {
      if (error instanceof CannotRun && !this.#kernel.isBroken) return { error: error.message };
      throw error;
    }
  }

  sessions(): readonly number[] {
    return [...this.#cluster.processes.keys()];
  }

  /** Call it when the program of the server has ended. */
  releaseAll(): void {
    this.#setListed(null);
    for (const state of this.#states) this.#release(state);
  }

  #savePages(): Pages {
    const { module, memory } = this.#machine;
    return {
      buffers: memory.save(this.#shared.dataRanges),
      files: new FileHistory(module.files, DATA_FILE),
      nameCount: this.#names.count,
    };
  }

  #release(state: State): void {
    this.#states.delete(state);
    if (state !== this.#listed) this.#free(state);
  }

  #setListed(state: State | null): void {
    const old = this.#listed;
    this.#listed = state;
    if (old !== null && old !== state && !this.#states.has(old)) this.#free(old);
  }

  /**
   * To list the tables takes longer than most requests.
   * @param paths of the files that have changed since this state
   */
  #takeOverTables(state: State, oid: string, paths: readonly string[]): void {
    const listed = this.#listed;
    const tables = listed?.tables.get(oid);
    if (state.tables.has(oid) || listed === null || tables === undefined) return;
    const sinceListed = suspectsIn(oid, this.#suspectsSince(listed)).keys();
    if (!areAmong([...sinceListed, ...paths], oid, tables)) return;
    state.tables.set(oid, tables);
    state.names.set(oid, listed.names.get(oid)!);
  }

  #free({ files, buffers }: Pages): void {
    files.end();
    if (this.#cluster.hasEnded !== true) this.#machine.memory.free(buffers);
  }

  /** Another server of this thread may have run meanwhile, so each use puts this one in place. */
  get #machine(): Machine {
    return this.#kernel.open(this.#cluster);
  }

  get #shared(): SharedState {
    const { module, memory } = this.#machine;
    return (this.#sharedState ??= new SharedState(module, memory.sharedStart));
  }

  #dropSequenceValues(): void {
    for (const process of this.#cluster.processes.values()) process.hasStaleSequences = true;
  }

  #namesIn(folder: string): string[] {
    return namesIn(this.#machine.module.files, folder);
  }

  #databases(): string[] {
    return this.#namesIn('base').filter((name) => /^\d+$/.test(name));
  }

  #databaseNames(): string[] {
    return [DEFAULT_NAME, ...this.#apart(DEFAULT_NAME, otherDatabasesIn)];
  }

  #otherDatabases({ databases }: State): string | null {
    return String(this.#databases()) === String(databases) ? null : 'a database was created or dropped since';
  }

  #temporarySchemas(): Map<number, number> {
    return new Map([...this.#cluster.processes].map(([pid, { state }]) => [pid, state.temporarySchema]));
  }

  /** A backend would go on using such a schema after its row is gone. */
  #newTemporarySchema({ temporarySchemas }: State): string | null {
    const isNew = ([pid, schema]: readonly [number, number]): boolean =>
      schema !== 0 && schema !== temporarySchemas.get(pid);
    return [...this.#temporarySchemas()].some(isNew)
      ? 'a session has made its first temporary table since'
      : null;
  }

  #isInPlace(state: State): boolean {
    return this.#restored?.state === state && this.#restored.steps === this.#cluster.steps;
  }

  /** As `knownTablesOf`. A state takes over the list of another one, if the schema is the same. */
  #knownTables(state: State, suspects: Suspects): ReturnType<typeof knownTablesOf> {
    for (const oid of state.databases) {
      const own = suspectsIn(oid, suspects);
      if (own.size > 0) this.#takeOverTables(state, oid, [...own.keys()]);
    }
    return knownTablesOf(state, suspects);
  }

  #restore(state: State, suspects: Suspects): void {
    // To fill their caches again costs the backends more than a whole request.
    const written = this.#knownTables(state, suspects) === null ? null : relationsOf(state);
    this.#putBack(state);
    this.#cluster.wasPutBack = true;
    const pids = this.#cluster.processes.keys();
    if (written === null) this.#shared.resetCaches(pids);
    else if (written.length > 0) this.#shared.invalidate(written, pids);
    this.#dropSequenceValues();
    this.#restored = { state, steps: this.#cluster.steps };
    if (state.nameCount === this.#names.count) return;
    // The sessions of later logins stay, so their names become a part of the state.
    this.#names.addAgainAfter(state.nameCount);
    this.#free(state);
    Object.assign(state, this.#savePages());
  }

  /** All that a read does to the buffers is undone by the restore, so this needs no copy of them. */
  #undo(state: State): Change[] {
    const suspects = this.#suspectsSince(state);
    const known = this.#knownTables(state, suspects);
    const rowsOf = (database: string, wanted: readonly Wanted[]): Row[] =>
      this.#inSession(database, (run) => rowsIn(run, wanted));
    const changes = known === null ? this.#changesSince(state) : null;
    const after = [...(known ?? [])].flatMap(([database, wanted]) => rowsOf(database, wanted));
    this.#restore(state, suspects);
    const before = [...(known ?? [])].flatMap(([database, wanted]) => {
      const key = JSON.stringify([database, wanted.map(([{ file }, tuples]) => [file, tuples])]);
      if (!state.rows.has(key)) state.rows.set(key, rowsOf(database, wanted));
      return state.rows.get(key)!;
    });
    return changes ?? changesBetween(before, after);
  }

  #inSession<T>(database: string, work: (run: Query) => T): T {
    return inOwnSession(this.#kernel, this.#cluster, { database, at: this.#here() }, work);
  }

  #putBack({ buffers, files }: State): void {
    this.#machine.memory.restore(buffers);
    files.putBack();
  }

  #changesSince(state: State): Change[] {
    const problem = this.#otherDatabases(state);
    if (problem !== null) throw cannotCompare(problem);
    const all = this.#suspectsSince(state);
    const sides = state.databases.flatMap((oid) => {
      const own = suspectsIn(oid, all);
      return own.size === 0 ? [] : [this.#read(state, oid, own)];
    });
    return changesBetween(
      sides.flatMap(({ before }) => before),
      sides.flatMap(({ after }) => after),
    );
  }

  #suspectsSince({ buffers, files }: State): Suspects {
    const shared = this.#shared;
    // A page that a file has got since must be found in the buffers, even if it is the same in both.
    const slots = files.hasChanges ? shared.slots : shared.changedSlots(buffers.bytes);
    const [then, now] = [shared.pagesIn(buffers.bytes, slots), shared.pagesIn(shared.pool, slots)];
    const pages = new Map<string, PageId>();
    for (const id of files.touched()) pages.set(id.join(), id);
    for (const pool of [then, now]) for (const [name, { id }] of pool) pages.set(name, id);
    const suspects = new Map<string, string[]>();
    for (const [name, [path, page]] of pages) {
      if (!MAIN_FILE.test(path)) continue;
      const before = then.get(name)?.bytes ?? files.pageThen(path, page);
      const isCatalog = Number(path.slice(path.lastIndexOf('/') + 1)) < FIRST_OWN_OID;
      const numbers = differingTuples(before, now.get(name)?.bytes ?? files.pageNow(path, page), isCatalog);
      if (numbers.length === 0) continue;
      if (!suspects.has(path)) suspects.set(path, []);
      suspects.get(path)!.push(...numbers.map((number) => `(${page},${number})`));
    }
    return suspects;
  }

  /** Lets PostgreSQL itself decide which of the tuples are rows, now and in the saved state. */
  #read(state: State, oid: string, suspects: Suspects): { before: Row[]; after: Row[] } {
    const database =
      oid === String(DEFAULT_OID)
        ? DEFAULT_NAME
        : this.#apart(DEFAULT_NAME, (run) => nameOfDatabase(run, oid));
    state.names.set(oid, database);
    const goBack = (): void => {
      this.#putBack(state);
      this.#shared.resetCaches([OWN_PID]);
    };
    const pathOf = ({ file }: Table): string => `base/${oid}/${file}`;
    const hasSameSchema = (tables: readonly Table[]): boolean => areAmong([...suspects.keys()], oid, tables);
    this.#takeOverTables(state, oid, [...suspects.keys()]);
    if (!state.tables.has(oid)) this.#setListed(state);
    const rowsOf = (run: Query, tables: readonly Table[], others: readonly Table[]): Row[] => {
      const unchanged = new Set(others.map((table) => JSON.stringify(table)));
      const tuplesOf = (table: Table): Wanted[1] =>
        unchanged.has(JSON.stringify(table)) ? (suspects.get(pathOf(table)) ?? []) : 'all';
      return rowsIn(
        run,
        tables.map((table) => [table, tuplesOf(table)]),
      );
    };
    const sides = this.#apart(database, (run) => {
      const known = state.tables.get(oid);
      const tablesNow = known !== undefined && hasSameSchema(known) ? known : tablesIn(run);
      const tablesThen = known ?? (hasSameSchema(tablesNow) ? tablesNow : undefined);
      if (tablesThen === undefined) {
        goBack();
        state.tables.set(oid, tablesIn(run));
        return null;
      }
      state.tables.set(oid, tablesThen);
      const after = rowsOf(run, tablesNow, tablesThen);
      goBack();
      return { before: rowsOf(run, tablesThen, tablesNow), after };
    });
    // The first session could only learn the old schema.
    return sides ?? this.#read(state, oid, suspects);
  }

  /** Even a read prunes pages and evicts buffers, which would change the run. So all of it is undone. */
  #apart<T>(database: string, work: (run: Query) => T): T {
    const cluster = this.#cluster;
    const { module, memory } = this.#machine;
    const shared = memory.saveShared();
    const signals = [...cluster.processes.values()].map(
      (process) => [process, process.signals.length] as const,
    );
    try {
      return FileHistory.undoing(module.files, () =>
        this.#inSession(database, (run) => {
          checkLogin(run);
          return work(run);
        }),
      );
    } finally {
      memory.restore(shared);
      memory.free(shared);
      for (const [process, count] of signals) process.signals.length = count;
    }
  }
}

function suspectsIn(oid: string, suspects: Suspects): Suspects {
  return new Map([...suspects].filter(([path]) => path.startsWith(`base/${oid}/`)));
}

/** A change of the schema touches a catalog, which is none of these tables. */
function areAmong(paths: readonly string[], oid: string, tables: readonly Table[]): boolean {
  const own = new Set(tables.map(({ file }) => `base/${oid}/${file}`));
  return paths.every((path) => own.has(path));
}

/** The relations whose files were written since. Null: a file belongs to none of the known ones. */
function relationsOf({ files, tables }: State): readonly Relation[] | null {
  const relations: Relation[] = [];
  for (const path of files.paths) {
    const [, database = '', file] = /^base\/(\d+)\/(\d+)(?:_\w+)?$/.exec(path) ?? [];
    const oid = tables.get(database)?.find((table) => table.file === file)?.oid;
    if (oid === undefined) return null;
    relations.push({ database: Number(database), oid });
  }
  return relations;
}

/**
 * The suspects by the names of their databases. Null: one is not in a known table, as after a change of the
 * schema.
 */
function knownTablesOf(
  { tables, names }: State,
  suspects: Suspects,
): ReadonlyMap<string, readonly Wanted[]> | null {
  const known = new Map<string, Wanted[]>();
  for (const [path, tuples] of suspects) {
    const [, oid = '', file] = path.split('/');
    const table = tables.get(oid)?.find((one) => one.file === file);
    if (table === undefined) return null;
    known.set(names.get(oid)!, [...(known.get(names.get(oid)!) ?? []), [table, tuples]]);
  }
  return known;
}
