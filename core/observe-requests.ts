/**
 * The facts that a server states about each request in a traced run. Checkers and reports decide by these,
 * and never parse the text of a request. All of it is plain data.
 */

/** The work that made a program send a request. */
export type Cause =
  /** A client's operation, by the `id` in `invoked`. */
  | { readonly kind: 'call'; readonly id: number }
  /** A function that checks the outcome of the run. */
  | { readonly kind: 'check'; readonly name: string }
  /** A request that the program had taken. */
  | { readonly kind: 'request'; readonly id: string }
  /** One run of a timer that the program set by itself. */
  | { readonly kind: 'timer'; readonly id: string }
  /** The program's own start or loop. `boot` counts the starts of its host from 1; 0: unknown. */
  | { readonly kind: 'boot'; readonly host: number; readonly boot: number };

/** The facts that are known when a server takes a request. Only the first five are required. */
export interface RequestFacts {
  /**
   * - `command`: it runs in one step, or waits for data.
   * - `statement`: it may pause or wait for locks, and the note `statementRan` tells its end.
   * - `file`: a program uses a file of its own host. Only reports have these.
   */
  readonly kind: 'http' | 'command' | 'statement' | 'file';
  /** `POST`, `SET`, `UPDATE`, `orders.updateOne` */
  readonly name: string;
  /**
   * The request with `*` and `?` in place of its values: `SET lock:*`. Repro files store shapes, so they must
   * not change between releases.
   */
  readonly shape: string;
  /** The effect that the request asks for. The later notes say what it really did. */
  readonly effect: 'reads' | 'writes';
  /** The grammar by which reports shorten its text: a name with arguments, a method call, or SQL. */
  readonly syntax: 'words' | 'call' | 'sql';

  /** How it writes or waits, where that matters to a timeline. */
  readonly action?: 'sets' | 'removes' | 'appends' | 'publishes' | 'subscribes' | 'script';
  /** The digest of the script that it runs, whether it has sent the text or that digest. @internal */
  readonly scriptHash?: string;
  /** The commands that the text of its script names, if it has sent that text. @internal */
  readonly scriptCalls?: readonly string[];
  /** The request replaces or removes a whole value without looking at it. */
  readonly isBlind?: boolean;
  /** The tables or collections that it names. The keys of a command come in the notes `dataUsed`. */
  readonly touches?: readonly Touched[];
  /** The notes `dataUsed` tell all that this statement changes, as they do for every command. */
  readonly notesChanges?: boolean;
  /** The effect of a simple statement on the rows of one table. */
  readonly rows?: RowFacts;
  /** The fields of documents that a statement uses. Missing: it may read all. @internal */
  readonly access?: FieldAccess;
  /** Without `rows`: each table that it reads has its name in one of these. Missing: it may read any. */
  readonly identifiers?: readonly string[];

  /** The request's part in a transaction. The two kinds for savepoints name theirs in `savepoint`. */
  readonly transaction?: 'begin' | 'commit' | 'rollback' | 'savepoint' | 'rollback-to-savepoint';
  readonly savepoint?: string;
  /** Statements run inside a transaction that belongs to their connection, from `begin` to its end. */
  readonly hasConnectionTransactions?: boolean;
  /** The request neither reads nor changes data: it controls a transaction or a session. */
  readonly isControl?: boolean;
  /** The request locks rows that it only reads, or a whole table. */
  readonly locks?: 'rows' | 'table';
  /** The rules by which it compares texts, as JSON, if its text does not show them. */
  readonly collation?: string;
  /** The request first reads and then writes, and others can act in between. */
  readonly readsThenWrites?: boolean;
  /** The words with which timelines tell that this statement did not run at one moment. */
  readonly pauseWords?: PauseWords;

  /** The request waits for data, and takes effect when it is answered. */
  readonly blocks?: boolean;
  /** After it, it matters which connection the next requests take. */
  readonly bindsConnection?: boolean;
  /** A loop that sends it with the same values again has begun a new round. */
  readonly mayPoll?: boolean;
  /** A worker may take its next job with it. */
  readonly mayTakeJob?: boolean;
  /** Drivers send it for themselves. They go on if an `optional` one fails. */
  readonly routine?: 'required' | 'optional';
  /** Packages prepare a new connection with it, so a page leaves it out of a call. */
  readonly preparesConnection?: boolean;
}

/**
 * The fields of a hash, or the columns of a table, that a request uses. The empty name stands for the key
 * itself: the value of a string, or the existence of a hash. @internal
 */
export interface FieldAccess {
  readonly read: readonly string[];
  readonly written: readonly string[];
  /** The new values of the fields that it has incremented. The program gets them, and may ignore them. */
  readonly results?: { readonly [field: string]: string };
}

/** A table or a collection that a statement names. */
export interface Touched {
  readonly name: string;
  /** The values that the rows or documents have in common. Empty: it may mean all. */
  readonly where: { readonly [field: string]: string };
  /** A write puts values in place of others, whatever those were. */
  readonly replaces: boolean;
}

/** A statement with one table, whose conditions compare columns with values. SQL's NULL is `'null'`. */
export interface RowFacts {
  /** An `INSERT … ON CONFLICT (id) DO UPDATE` is an update of the row with this id. */
  readonly kind: 'select' | 'insert' | 'update' | 'delete';
  /** With its schema, unless that is `public`. */
  readonly table: string;
  /** The columns that a `SELECT` or a `RETURNING` names; `*` stands for all. */
  readonly reads: readonly string[];
  /**
   * The columns behind the names in a result that differ: `{ "m_points": "points" }`. Null: an expression.
   */
  readonly aliases: { readonly [name: string]: string | null };
  /** The values that the rows have in common. Empty: all rows. */
  readonly where: { readonly [column: string]: string };
  /**
   * The new values. Null: an expression, such as `points + 1`. Empty if an `INSERT` names no columns, or has
   * several rows.
   */
  readonly set: { readonly [column: string]: string | null };
  /** The amounts that expressions add to their columns: -5 for `points = points - 5`. */
  readonly adds: { readonly [column: string]: string };
  /**
   * Whether nobody else can change these rows before the transaction ends. Only a `SELECT` without
   * `FOR UPDATE` or `FOR SHARE` allows it.
   */
  readonly locks: boolean;
}

/** Parts of sentences about a statement that stopped. Timelines fill in the names in braces. */
export interface PauseWords {
  /** The statement paused by chance: `took its snapshot, and gave way to other statements for a moment`. */
  readonly paused: string;
  /** A fault stopped it at the first place where it can stop, or at a later one. */
  readonly stoppedFirst: string;
  readonly stoppedLater: string;
  /** `had to wait for a lock` */
  readonly waited: string;
  /** Another statement changed its data meanwhile. With `{began}`, `{writer}` and `{committed}`. */
  readonly overtaken: string;
  /** The same, if it then wrote on the basis of what it had read before. */
  readonly overtakenUnseen: string;
}

/** The facts that are known when a statement has run. */
export interface ResultFacts {
  /** `committed`, `rolled-back`: it asked for that end of its transaction, or to go back to a savepoint. */
  readonly status: 'done' | 'failed' | 'committed' | 'rolled-back';
  readonly hasChanged: boolean;
  /** The statement found or changed no row. */
  readonly isEmpty: boolean;
  /** The statement only read, and returned a result. */
  readonly isQuery: boolean;
  /** The number of rows or documents before which a fault can stop it. */
  readonly stops: number;
  /** Others see these writes of the statement when its transaction commits. */
  readonly writes: readonly StatementWrite[];
}

/** One write of a statement. */
export interface StatementWrite {
  /** `row`: it adds rows or documents. */
  readonly kind: 'row' | 'change' | 'removal';
  /** The table or the collection. */
  readonly target: string;
  /** For people: `INSERT INTO orders`. */
  readonly label: string;
  /** False: it was carried out and changed nothing, as with `ON CONFLICT DO NOTHING`. */
  readonly hasChanged: boolean;
}

/** The facts of a response. */
export interface AnswerFacts {
  /** The server's message, if the response is an error. */
  readonly error?: string;
  /** Clients provoke this error on purpose, and go on. */
  readonly isExpected?: boolean;
  /** The server will run the request when its transaction commits. */
  readonly isQueued?: boolean;
  /** The request has taken an item, perhaps while another request ran. */
  readonly hasTaken?: boolean;
  /** The request published a message that nobody got. */
  readonly isUnheard?: boolean;
}

/** The frames of a program and of its packages that led to a request, the innermost first. */
export type CallStack = readonly {
  /** `src/shop.ts:14` */
  readonly line: string;
  /** It tells two calls on one line apart. The loader moves columns, so no reader sees it. */
  readonly column?: number;
  /** The name of its package; empty: the file is the program's own. */
  readonly owner: string;
  /** Where its function begins: `src/shop.ts:12:7`. */
  readonly start: string;
  /** The stack was too long, and frames before this one may be missing. @internal */
  readonly isAfterGap?: true;
}[];

export type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

/** The meaning of one change in a server's data. */
export interface ChangeFacts {
  /** `record`: a row or a document. `request`: one that an outside service has carried out. */
  readonly kind: 'record' | 'key' | 'request' | 'mail';
  /** The table, the collection, or the key as `dataUsed` names it. Of a request, its method and path. */
  readonly name: string;
  /** The primary key of a record, if it has one. */
  readonly key?: Json | undefined;
  /** Absent after an insert. */
  readonly before?: Json | undefined;
  /** Absent after a delete. */
  readonly after?: Json | undefined;
  /** When a key expires, in milliseconds since the epoch. */
  readonly expiresAtMs?: number | undefined;
  /** The headers of a request, and the response to it. */
  readonly headers?: { readonly [name: string]: Json } | undefined;
  readonly response?: Json | undefined;
  readonly isRefused?: boolean;
  /** As in the note `stubAsked`. */
  readonly effect?: RequestFacts['effect'] | undefined;
}
