/**
 * The store of a server can save its data, list what has changed since, and put the data back, while programs
 * stay connected. The cost follows what has changed, not what is stored. Call all of it between events.
 *
 * Only data is put back. Clocks, connections and the memory of programs go on.
 */
import type { Json } from '../core/observe-requests.ts';
import { CannotRun } from './cannot-run.ts';

export type { Json };

/** One row, document or key that differs. A number that JavaScript would round is text. */
export interface Change {
  /** The table, the collection, or the number of a database of keys. */
  readonly place: string;
  /** Absent if the table has no primary key. An update then counts as a delete and an insert. */
  readonly key?: Json;
  /** Absent after an insert. */
  readonly before?: Json;
  /** Absent after a delete. */
  readonly after?: Json;
}

export interface UniqueKey {
  /** The table or the collection. */
  readonly place: string;
  readonly fields: readonly string[];
}

/** A unique index that may mend a race. */
export interface UniqueIndex {
  /** The table or the collection, without its schema or database. */
  readonly place: string;
  /** For people: `members (email)`. */
  readonly label: string;
  /** What it forbids, in plain words. */
  readonly rule?: string;
  /** Those of its key. */
  readonly columns?: readonly string[];
  /**
   * The fields in which two rows agree if their keys are equal, apart from the case of letters: `email` for
   * `lower(email)`, and `data.email` for `data->>'email'`. A key such as `date(at)` adds none.
   */
  readonly equalFields?: readonly string[];
  /** The columns in the condition of a partial index. An update of one can bring a row into the index. */
  readonly filterColumns?: readonly string[];
  /** Builds it, in the language of its server. */
  readonly statement: string;
  /** The error for a write that it refuses: its code, and a part of its message. */
  readonly error: { readonly code: string; readonly text: string };
}

export interface Column {
  readonly name: string;
  /** Of a list, the type of its items. */
  readonly type:
    | 'text'
    | 'integer'
    | 'number'
    | 'boolean'
    | 'date'
    | 'timestamp'
    | 'time'
    | 'uuid'
    | 'objectId'
    | 'json'
    | 'other';
  readonly isList?: true;
  /** It must not be null, and has no default. */
  readonly isRequired?: true;
  /** It alone is the primary key. */
  readonly isKey?: true;
  /** It alone has a unique index. */
  readonly isUnique?: true;
  /** The values of its enum, or those that a check of the column lists. */
  readonly choices?: readonly string[];
  readonly maxLength?: number;
  /** Its foreign key. */
  readonly references?: { readonly place: string; readonly column: string };
}

/** A table. A collection has the fields of its documents as columns. */
export interface Table {
  /** As in `Change`. */
  readonly place: string;
  readonly columns: readonly Column[];
  /** The first rows, as `Change` has them. */
  readonly rows: readonly Json[];
}

/** One fact of a schema, in the words of its server. */
export interface SchemaLine {
  /** Its table, view or collection. Empty: it holds for the whole database. */
  readonly place: string;
  /**
   * - `shape`: a column, an index or a constraint; without a place, a type or an extension.
   * - `code`: a trigger, a view, a policy or a function. It may use other tables.
   * - `setting`: an option of a database or a role.
   */
  readonly kind: 'shape' | 'code' | 'setting' | 'row';
  readonly text: string;
}

/** Values are written as `Change` has them, and take the type of their column. */
export interface RowEdit {
  /** As in `Change`. */
  readonly place: string;
  /** The rows with these values are updated. Absent: a row is inserted. */
  readonly where?: { readonly [column: string]: Json };
  readonly set: { readonly [column: string]: Json };
  /** For a store without a schema: the types that JSON does not show. */
  readonly types?: { readonly [column: string]: Column['type'] };
}

/** The first row that an edit has written, or why it has written none. */
export type EditResult = { readonly row: Json } | { readonly error: string };

/** `Table.rows` has at most this many. */
export const ROWS_MAX = 50;

export interface Store {
  /** Why the data cannot be saved now, such as "a transaction is open". Null: it can. */
  obstacle(): string | null;
  /** Saving does not change the run. @throws CannotRun if there is an obstacle */
  save(): SavedState;
  /** Whether its data only follows that of another server. Then it cannot be saved. */
  isReplica?(): boolean;
  /**
   * Lets its sequences go on from `first`, `first + apart` and so on, so that their numbers are found in any
   * text. A sequence that is higher already, or cannot get so high, stays. There must be no obstacle.
   */
  moveSequences?(first: number, apart: number): void;
  /** Its unique indexes. Listing does not change the run. There must be no obstacle. */
  uniqueKeys?(): readonly UniqueKey[];
  /** There must be no obstacle. @returns why it cannot be built; null: it was */
  addUniqueIndex?(index: UniqueIndex): string | null;
  /**
   * Also the collections that a program has searched before they exist. Listing does not change the run.
   * There must be no obstacle.
   */
  tables?(): readonly Table[];
  /** Its whole schema, and all rows. Listing does not change the run. There must be no obstacle. */
  schema?(): readonly SchemaLine[];
  /** Writes and commits at once. Transactions may be open: an edit that meets a lock fails. */
  edit?(edit: RowEdit): EditResult;
  /** The numbers by which it knows its connections, if a statement can store them. */
  sessions?(): readonly number[];
}

/**
 * Many states may be saved at once, and put back in any order, again and again. A state lasts until it is
 * released, or until the program of its server ends. After that its methods throw `CannotRun`.
 */
export interface SavedState {
  /**
   * How the committed data differs from this state, ordered by place and key. Listing does not change the
   * run, and transactions may be open.
   */
  changes(): readonly Change[];
  /** Why the data cannot be put back now. Null: it can. */
  obstacle(): string | null;
  /** No crash brings back a change that this has undone. @throws CannotRun if there is an obstacle */
  restore(): void;
  /** Lists the changes and restores, if that costs less than the two apart. @throws CannotRun as `restore` */
  undo?(): readonly Change[];
  /** Until then, each write of the server also keeps what it replaces. */
  release(): void;
}

/**
 * Adds the refusals to the store of a server, which only has to name its obstacles.
 * @param name of its host
 * @param isRunning whether the program that offered the store still runs
 */
export function withRefusals(store: Store, name: string, isRunning: () => boolean): Store {
  const ended = (): string | null => (isRunning() ? null : 'its server has stopped or restarted');
  const refuse = (action: string, obstacle: string | null): void => {
    if (obstacle === null) return;
    const message = `The data of ${name} cannot be ${action}: ${obstacle}.`;
    throw new CannotRun('UNSUPPORTED', message, 'Choose another moment of the run, or make a fresh run.');
  };
  const checked = (state: SavedState): SavedState => {
    let isReleased = false;
    const gone = (): string | null => (isReleased ? 'the saved state was released' : ended());
    const obstacle = (): string | null => gone() ?? state.obstacle();
    return {
      obstacle,
      changes() {
        refuse('compared', gone());
        return state.changes();
      },
      restore() {
        refuse('put back', obstacle());
        state.restore();
      },
      undo() {
        refuse('put back', obstacle());
        if (state.undo !== undefined) return state.undo();
        const changes = state.changes();
        state.restore();
        return changes;
      },
      release() {
        if (gone() === null) state.release();
        isReleased = true;
      },
    };
  };
  const obstacle = (): string | null => ended() ?? store.obstacle();
  return {
    obstacle,
    isReplica: () => store.isReplica?.() ?? false,
    uniqueKeys: () => store.uniqueKeys?.() ?? [],
    ...(store.addUniqueIndex !== undefined && { addUniqueIndex: store.addUniqueIndex.bind(store) }),
    tables: () => store.tables?.() ?? [],
    ...(store.schema !== undefined && { schema: store.schema.bind(store) }),
    edit(edit) {
      const error = ended();
      return error === null ? (store.edit?.(edit) ?? { error: 'its server has no rows' }) : { error };
    },
    sessions: () => store.sessions?.() ?? [],
    moveSequences(first, apart) {
      refuse('changed', obstacle());
      store.moveSequences?.(first, apart);
    },
    save() {
      refuse('saved', obstacle());
      return checked(store.save());
    },
  };
}
