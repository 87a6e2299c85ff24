/** Names the step of each request of a run, and finds what it did and for which call. */
import type { Envelope, KnownObservation, ObservationOf } from '../../core/observe.ts';
import { hasStatements, shapeOf } from '../data/step.ts';

/** A request that a server has answered. */
export interface StepTaken {
  readonly request: string;
  /** `shop → db: UPDATE jobs SET state = ? WHERE id = ?` */
  readonly step: string;
  readonly text: string;
  readonly effect: 'reads' | 'writes';
  readonly isCommit: boolean;
  /** How many rows an SQL statement wrote or locked. */
  readonly rows: number;
  readonly sender: number;
  readonly server: number;
  readonly connection: string;
  readonly call: Call | null;
}

interface Call {
  readonly id: number;
  readonly client: number;
}

interface Open {
  readonly taken: ObservationOf<'requestTaken'>;
  hasWritten: boolean;
  inTransaction: boolean;
  rows: number;
}

const ends = /^(COMMIT|END|EXEC|commitTransaction)\b/i;
const changesSchema = /^(CREATE|ALTER|DROP|TRUNCATE)\b/;
const sqlWrite = /\b(INSERT INTO|UPDATE \S+( \S+){0,2} SET|DELETE FROM|MERGE INTO)\b/i;
/** These take something from Redis, perhaps while another request runs. */
const takes = /^(B[LRZ]\w+|XREADGROUP) /;

export class Steps {
  readonly #serviceOf: (host: number) => string;
  readonly #open = new Map<string, Open>();
  /** By request, also after its answer: a program may go on with it. */
  readonly #calls = new Map<string, Call>();
  /** By connection: the last write of its open transaction. */
  readonly #lastWrites = new Map<string, string>();

  constructor(serviceOf: (host: number) => string) {
    this.#serviceOf = serviceOf;
  }

  /** Takes every note of the run. @returns the step, if the note is an answer */
  hear(note: KnownObservation, { node }: Pick<Envelope, 'node'>): StepTaken | null {
    if (note.kind === 'requestTaken') this.#take(note);
    if (note.kind !== 'dataUsed' && note.kind !== 'statementRan' && note.kind !== 'requestAnswered')
      return null;
    const open = this.#open.get(note.request);
    if (open === undefined) return null;
    if (note.kind === 'requestAnswered') return this.#answer(open, note.text ?? '', node);
    if (note.kind === 'dataUsed') open.hasWritten ||= note.before !== note.after;
    else {
      open.hasWritten = hasChanged(open.taken.text, note.done);
      open.inTransaction = note.inTransaction;
      open.rows = rowsOf(note, open.hasWritten);
    }
    return null;
  }

  /** An SQL statement that has no answer yet, as if it wrote one row. Null for other requests. */
  underWay(request: string, { node: server }: Pick<Envelope, 'node'>): StepTaken | null {
    const taken = this.#open.get(request)?.taken;
    if (taken === undefined || !hasStatements(taken.protocol) || taken.via === undefined) return null;
    const { text, from: sender, via: connection } = taken;
    const step = this.#nameOf(sender, server, shapeOf(taken.protocol, text));
    const call = this.#calls.get(request) ?? null;
    return {
      request,
      step,
      text,
      effect: 'writes',
      isCommit: false,
      rows: 1,
      sender,
      server,
      connection,
      call,
    };
  }

  #nameOf(sender: number, server: number, what: string): string {
    return `${this.#serviceOf(sender)} → ${this.#serviceOf(server)}: ${what}`;
  }

  #take(taken: ObservationOf<'requestTaken'>): void {
    const { request, cause, from, protocol, text } = taken;
    const call = cause.startsWith('call ')
      ? { id: Number(cause.slice(5)), client: from }
      : this.#calls.get(cause);
    if (call !== undefined) this.#calls.set(request, call);
    if (taken.isPreparation === true) return;
    const hasWritten = protocol === 'http' && !/^(GET|HEAD|OPTIONS) /.test(text);
    this.#open.set(request, { taken, hasWritten, inTransaction: false, rows: 0 });
  }

  #answer(
    { taken, hasWritten, inTransaction, rows }: Open,
    answer: string,
    server: number,
  ): StepTaken | null {
    const { request, protocol, text, from: sender, via: connection } = taken;
    this.#open.delete(request);
    if (connection === undefined || sender === server) return null;
    const shape = shapeOf(protocol, text);
    const lastWrite = this.#lastWrites.get(connection);
    // Redis runs these at their `EXEC`.
    if (protocol === 'redis' && (shape === 'MULTI' || answer === 'QUEUED')) {
      if (shape !== 'MULTI') this.#lastWrites.set(connection, shape);
      return null;
    }
    if (!inTransaction) this.#lastWrites.delete(connection);
    else if (hasWritten) this.#lastWrites.set(connection, shape);
    const isEnd = protocol !== 'http' && ends.test(shape) && lastWrite !== undefined;
    const isCommit = hasStatements(protocol) ? isEnd || (hasWritten && !inTransaction) : isEnd && hasWritten;
    const hasTaken = protocol === 'redis' && takes.test(text) && !/^\(?(nil|null)/i.test(answer);
    const what = isEnd ? `${shape} after ${lastWrite}` : shape;
    return {
      request,
      step: this.#nameOf(sender, server, what),
      text,
      effect: hasWritten || isCommit || hasTaken ? 'writes' : 'reads',
      isCommit,
      rows: isEnd ? 0 : rows,
      sender,
      server,
      connection,
      call: this.#calls.get(request) ?? null,
    };
  }
}

/** The server's own count includes the rows of catalogs, and those that foreign keys lock. */
function rowsOf({ done, touched }: ObservationOf<'statementRan'>, hasWritten: boolean): number {
  if (changesSchema.test(done)) return 0;
  const changed = /^(?:INSERT 0|UPDATE|DELETE|MERGE) ([1-9]\d*)$/.exec(done)?.[1];
  return Number(changed ?? touched ?? hasWritten);
}

/** @param done as PostgreSQL says it: `UPDATE 1`, `SELECT 0`, `CREATE TABLE` */
function hasChanged(text: string, done: string): boolean {
  if (changesSchema.test(done)) return true;
  if (!/ [1-9]\d*$/.test(done)) return false;
  return !done.startsWith('SELECT') || sqlWrite.test(text.replace(/\s+/g, ' '));
}
