/** Runs the files of a schema as psql does: each file in a new session, and each statement by itself. */
import { CannotRun } from '../../../../cannot-run.ts';
import { heartbeat } from '../../../../heartbeat.ts';
import { limitIn } from '../limits.ts';
import type { Names } from '../names.ts';
import type { InDatabase, Query } from '../own-session.ts';
import { DEFAULT_NAME } from '../processes/login.ts';
import type { Message } from '../protocol.ts';
import { errorField, messagesOf, rowsOf, stateAfter } from '../protocol.ts';
import type { Command, Statement } from './script.ts';
import { partsOf } from './script.ts';

export interface Schema {
  readonly text: string;
  /** The path of the file, for messages. */
  readonly file: string;
}

/** These commands of psql concern only its output and its own safety. */
const WITHOUT_EFFECT =
  /^((un)?restrict|q?echo|warn|pset|timing|[axt]|conninfo|[dl]\w*\+?|encoding|(un)?set (ON_ERROR_STOP|QUIET|ECHO|VERBOSITY))( |$)/i;
/** Only these statements can name a role or a database. */
const MAY_NAME = /^(ALTER|GRANT|REVOKE|CREATE|COMMENT|REASSIGN|DO|SET\s+(\w+\s+)?(ROLE|AUTHORIZATION))\b/i;
/** pg_dumpall writes this statement, and psql goes on after its error. */
const CREATES_SUPERUSER = /^CREATE ROLE "?postgres"?$/;

/** @throws CannotRun with the line of the first mistake */
export function loadSchema(files: readonly Schema[], inDatabase: InDatabase, names: Names): void {
  for (const schema of files) {
    const parts = partsOf(schema.text);
    for (let database: string | null = DEFAULT_NAME; database !== null;) {
      const current: string = database;
      database = inDatabase(current, (run) => new ScriptSession(schema, run, names).runUntilConnect(parts));
      names.subjectToPolicies(current);
      if (database !== null) names.addDatabase(database);
    }
  }
}

class ScriptSession {
  readonly #schema: Schema;
  readonly #run: Query;
  readonly #names: Names;
  /** As in `ReadyForQuery`. */
  #state = 'I';

  constructor(schema: Schema, run: Query, names: Names) {
    this.#schema = schema;
    this.#run = run;
    this.#names = names;
  }

  /** @returns the database of the next session; null: the file has ended */
  runUntilConnect(parts: Iterator<Statement | Command>): string | null {
    for (let next = parts.next(); next.done !== true; next = parts.next()) {
      const part = next.value;
      heartbeat();
      if (part.kind === 'statement') this.#execute(part);
      else if (['c', 'connect'].includes(part.name)) return databaseIn(part.rest);
      else if (!WITHOUT_EFFECT.test(`${part.name} ${part.rest}`))
        throw new CannotRun(
          'UNSUPPORTED',
          `${this.#placeOf(part.at)}: The command \\${part.name} of psql is not simulated.`,
          /^i(r|nclude.*)?$/.test(part.name)
            ? 'List that file in the option schema of postgres().'
            : 'Write plain SQL in its place.',
        );
    }
    return null;
  }

  #execute(statement: Statement): void {
    if (CREATES_SUPERUSER.test(statement.text)) return;
    const answer = this.#answerTo(statement);
    if (errorField(answer, 'M') !== '') throw this.#mistake(statement, answer);
    this.#state = stateAfter(answer, this.#state);
    if (statement.givesStatements !== true) return;
    for (const text of rowsOf(answer).flat())
      if (text !== null) this.#execute({ kind: 'statement', at: statement.at, text });
  }

  /** A dump names roles and its database without creating them. So each missing one is added. */
  #answerTo({ text, rows }: Statement): readonly Message[] {
    const run = this.#run;
    if (!MAY_NAME.test(text)) return messagesOf(run(text, rows));
    const isInTransaction = this.#state === 'T';
    if (isInTransaction) run('SAVEPOINT stormglass');
    let answer = messagesOf(run(text));
    while (errorField(answer, 'M') !== '') {
      if (isInTransaction) run('ROLLBACK TO stormglass');
      if (!this.#names.addMissing(errorField(answer, 'M'))) return answer;
      answer = messagesOf(run(text));
    }
    if (isInTransaction) run('RELEASE stormglass');
    return answer;
  }

  #mistake({ at, text, rows }: Statement, answer: readonly Message[]): CannotRun {
    const [reason, detail] = [errorField(answer, 'M'), errorField(answer, 'D')];
    const before = [...text].slice(0, Number(errorField(answer, 'P') || 1) - 1).join('');
    const [, row] = (rows !== undefined && /^COPY .*?, line (\d+)/m.exec(errorField(answer, 'W'))) || [];
    const place =
      row === undefined ? this.#placeOf(at + before.length) : this.#placeOf(at + text.length, +row);
    const limit = limitIn(answer);
    return limit === null
      ? new CannotRun(
          'BAD_SCHEMA',
          `${place}: PostgreSQL refuses the schema: ${reason}${detail === '' ? '' : `. ${detail}`}`,
          'Correct that line.',
        )
      : new CannotRun(
          'UNSUPPORTED',
          `${place}: The simulated PostgreSQL answered: ${reason}.`,
          limit.instead,
        );
  }

  #placeOf(at: number, linesAfter = 0): string {
    const { file, text } = this.#schema;
    return `${file}, line ${text.slice(0, at).split('\n').length + linesAfter}`;
  }
}

/** pg_dump writes `\connect shop`, or `\connect -reuse-previous=on "dbname='my shop'"`. */
function databaseIn(args: string): string {
  const [, quoted, plain] = /^(?:-reuse-previous=\w+\s+)?(?:"((?:[^"]|"")*)"|'?([^\s;']*))/.exec(args)!;
  const target = quoted?.replaceAll('""', '"') ?? plain!;
  const [, inQuotes, word] = /\bdbname=(?:'((?:[^'\\]|\\.)*)'|(\S+))/.exec(target) ?? [];
  const name = inQuotes?.replace(/\\(.)/g, '$1') ?? word ?? target;
  return name === '' || name === '-' ? DEFAULT_NAME : name;
}
