/** The first statements of a new database, from a file of the user. */
import { CannotRun } from '../../cannot-run.ts';
import { errorField, messagesOf } from './protocol.ts';

export interface Schema {
  readonly text: string;
  /** The path of the file, for messages. */
  readonly file: string;
}

/**
 * Parts that cannot contain the end of a statement (quoted texts, bodies of functions, comments), or that
 * end.
 */
const PARTS = /--.*|\/\*[^]*?\*\/|'(?:''|[^'])*'|"[^"]*"|(\$\w*\$)[^]*?\1|;/g;

/** Data that follows its statement, as pg_dump writes it. */
const COPY = /^\s*COPY\b[^;]*\bFROM\s+STDIN\b/im;

/** @param answer of PostgreSQL to these statements. @throws CannotRun with the line of the first mistake */
export function checkSchema({ text, file }: Schema, answer: Uint8Array): void {
  const messages = messagesOf(answer);
  const reason = errorField(messages, 'M');
  if (reason === '') return;
  const position = errorField(messages, 'P');
  const done = messages.filter(({ type }) => type === 'C').length;
  const before = position === '' ? textBefore(text, done) : [...text].slice(0, Number(position) - 1).join('');
  const line = before.split('\n').length;
  const detail = errorField(messages, 'D');
  throw new CannotRun(
    'BAD_SCHEMA',
    `${file}, line ${line}: PostgreSQL refuses the schema: ${reason}${detail === '' ? '' : `. ${detail}`}`,
    COPY.test(text)
      ? 'Write INSERT in place of COPY … FROM stdin, as pg_dump --inserts does.'
      : 'Correct that line.',
  );
}

/** Everything before the statement that follows `done` others. */
function textBefore(text: string, done: number): string {
  const ends = [...text.matchAll(PARTS)].filter(([part]) => part === ';');
  const start = done === 0 ? 0 : (ends[done - 1]?.index ?? -1) + 1;
  return text.slice(0, start + text.slice(start).search(/\S|$/));
}
