/**
 * Finds lost updates of rows in tables. It follows rows by the values that simple statements name and return.
 * Changes count from their commit on, and so does the update that undoes them.
 */
import type { RequestFacts, RowFacts } from '../../../core/observe-requests.ts';
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import { factsOfResult } from '../requests/facts.ts';
import { rowOf, sum } from '../requests/rows.ts';
import type { Row } from '../requests/rows.ts';
import { stepOf } from './lost-update.ts';
import type { LostUpdate, Step } from './lost-update.ts';
import { isSame, isTime } from './parts.ts';
import type { DataRequest } from './tasks.ts';

/** A row as a task has read it. */
interface Reading {
  readonly table: string;
  readonly step: Step;
  readonly host: number;
  readonly row: Row;
  /** The number of changes that were committed before. */
  readonly since: number;
  /** Columns that the task has written after that. */
  readonly written: Set<string>;
}

interface Change {
  /** Null: it is not known for whom. */
  readonly step: Step | null;
  readonly host: number;
  readonly statement: RowFacts;
  /** The earlier reading of the task that made the change. */
  readonly reading: Reading | undefined;
  /** The end of its transaction. Null: it had none. */
  commit: Step | null;
}

/** A host has got the result of a statement, when this number of changes was committed. */
interface Result {
  readonly host: number;
  readonly since: number;
  /** Whether this row may be in it. */
  readonly mayRead: (row: Reading) => boolean;
}

/** The moment at which a statement had its snapshot and gave way, after this number of committed changes. */
interface Snapshot {
  readonly note: ObservationOf<'statementPaused'>;
  readonly envelope: Envelope;
  readonly since: number;
}

const RESULTS_MAX = 200;

/** The work of a transaction so far. */
interface Transaction {
  readonly changes: Change[];
  readonly lost: LostUpdate[];
  /** The number of changes and of lost updates at each savepoint. */
  readonly savepoints: Map<string, readonly [changes: number, lost: number]>;
}

export class RowUpdates {
  /** The open transaction of each connection. */
  readonly #transactions = new Map<string, Transaction>();
  /** The readings of each task. */
  readonly #readings = new Map<string, readonly Reading[]>();
  readonly #committed: Change[] = [];
  /** The latest ones, of all tasks. */
  readonly #results: Result[] = [];
  /** `members.points`: columns that statements have changed. The others identify a row. */
  readonly #changing = new Set<string>();
  /** By request, until it ends. */
  readonly #snapshots = new Map<string, Snapshot>();

  paused(note: ObservationOf<'statementPaused'>, envelope: Envelope): void {
    this.#snapshots.set(note.request, { note, envelope: { ...envelope }, since: this.#committed.length });
  }

  /** @returns the updates that are lost for good now */
  ran(o: ObservationOf<'statementRan'>, envelope: Envelope, asked: DataRequest): readonly LostUpdate[] {
    const { session, inTransaction } = o;
    const { status } = factsOfResult(o);
    const isControl = asked.facts?.isControl === true;
    const isUndone = !inTransaction && (status === 'failed' || status === 'rolled-back');
    const known = isUndone ? undefined : this.#transactions.get(session);
    const transaction: Transaction = known ?? { changes: [], lost: [], savepoints: new Map() };
    this.#transactions.set(session, transaction);
    if (status !== 'failed' && asked.facts !== null) mark(transaction, asked.facts);
    if (status !== 'failed' && !isControl) this.#follow(o, envelope, asked, transaction);
    this.#snapshots.delete(o.request);
    if (inTransaction) return [];
    this.#transactions.delete(session);
    for (const change of transaction.changes) {
      if (change.step !== null && isControl)
        change.commit = stepOf(change.step.task, o, envelope, `committed for ${change.step.task.by}`);
      this.#committed.push(change);
    }
    return transaction.lost;
  }

  /** The task has ended. */
  forget(task: string): void {
    this.#readings.delete(task);
  }

  #follow(
    o: ObservationOf<'statementRan'>,
    envelope: Envelope,
    asked: DataRequest,
    { changes, lost }: Transaction,
  ): void {
    const { task, host, text, facts } = asked;
    const statement = facts?.rows ?? null;
    const mayRead = ({ table, row }: Reading): boolean =>
      statement === null
        ? mayName(facts, table)
        : table === statement.table && !this.#isOther(statement, row);
    // A plain read returns the rows of its snapshot. One that locks them returns their latest versions.
    const early =
      statement?.kind === 'select' && statement.locks !== true ? this.#snapshots.get(o.request) : undefined;
    const step =
      task === null
        ? null
        : stepOf(task, early?.note ?? o, early?.envelope ?? envelope, `ran for ${task.by}: ${text}`);
    const known = (task !== null && this.#readings.get(task.id)) || [];
    const hasRows = !factsOfResult(o).isEmpty;
    if (statement?.kind === 'update' && hasRows) {
      const { table, set } = statement;
      for (const column of Object.keys(set)) this.#changing.add(`${table}.${column}`);
      const own = known.filter(mayRead);
      if (step !== null) lost.push(...own.flatMap((reading) => this.#undone(statement, step, reading)));
      changes.push({ step, host, statement, reading: own.at(-1), commit: null });
      for (const { written } of own) for (const column of Object.keys(set)) written.add(column);
    }
    const since = early?.since ?? this.#committed.length;
    if (statement !== null && statement.kind !== 'select' && statement.reads.length === 0) return;
    this.#results.push({ host, since, mayRead });
    if (this.#results.length > RESULTS_MAX) this.#results.shift();
    if (task === null || step === null) return;
    // The task's next write may depend on the latest result.
    const kept = known.filter((one) => !mayRead(one));
    const read =
      statement?.kind !== 'select'
        ? []
        : o.rows.map((result): Reading => {
            const row = rowOf(statement, result);
            return { table: statement.table, step, host, row, since, written: new Set() };
          });
    this.#readings.set(task.id, [...kept, ...read]);
  }

  /** Whether a statement certainly means other rows: a column that never changes has another value there. */
  #isOther({ table, where }: RowFacts, row: Row): boolean {
    return Object.entries(where).some(
      ([column, value]) =>
        row.has(column) && !isSame(row.get(column), value) && !this.#changing.has(`${table}.${column}`),
    );
  }

  /** The columns that others changed after the task had read it, and that it now overwrites. */
  #undone({ table, where, set }: RowFacts, write: Step, reading: Reading): readonly LostUpdate[] {
    const { row, step: read, since, written, host } = reading;
    const now = new Map(row);
    const changedBy = new Map<string, number>();
    for (let i = since; i < this.#committed.length; i += 1) {
      const { statement } = this.#committed[i]!;
      if (statement.table !== table || !fits(statement.where, now)) continue;
      for (const [column, given] of Object.entries(statement.set)) {
        const before = now.get(column);
        const after = given ?? sum(before, statement.adds[column]);
        if (after === undefined) now.delete(column);
        else now.set(column, after);
        if (!isSame(before, after)) changedBy.set(column, i);
      }
    }
    // Otherwise it compares a version, or means another row.
    if (!fits(where, now)) return [];
    const lost: LostUpdate[] = [];
    for (const [column, next] of Object.entries(set)) {
      const [was, is, changedAt] = [row.get(column), now.get(column), changedBy.get(column)];
      if (next === null || was === undefined || is === undefined || changedAt === undefined) continue;
      const change = this.#committed[changedAt]!;
      const other = change.step;
      // The program knows the change. It may have got the row for this task, in the context of another one.
      const knows = (one: Result): boolean =>
        one.host === host && one.since > changedAt && one.mayRead(reading);
      if (other === null || this.#results.some(knows)) continue;
      if (written.has(column) || isSame(was, is) || isSame(is, next) || isTime(is) || isTime(next)) continue;
      if (other.task.id === write.task.id || (!other.task.isAsked && change.host === host)) continue;
      const before = change.reading;
      lost.push({
        data: table,
        part: column,
        row: where,
        read,
        change: other,
        commit: change.commit,
        otherRead: before === undefined ? null : [before.step, before.row.get(column)],
        write,
        values: [was, is, next],
      });
    }
    return lost;
  }
}

/** Follows savepoints. Going back to one undoes what came after it. */
function mark({ changes, lost, savepoints }: Transaction, { transaction, savepoint }: RequestFacts): void {
  if (savepoint === undefined) return;
  if (transaction === 'savepoint') savepoints.set(savepoint, [changes.length, lost.length]);
  else [changes.length, lost.length] = savepoints.get(savepoint) ?? [0, 0];
}

/** Whether a row certainly meets these conditions. */
function fits(where: RowFacts['where'], row: Row): boolean {
  return Object.entries(where).every(([column, value]) => row.has(column) && isSame(row.get(column), value));
}

/**
 * Whether a statement that is not simple may read this table. The name of a view often contains its table's.
 */
function mayName(facts: RequestFacts | null, table: string): boolean {
  const name = table.toLowerCase().split('.').at(-1)!;
  return facts?.identifiers?.some((identifier) => identifier.includes(name)) ?? true;
}
