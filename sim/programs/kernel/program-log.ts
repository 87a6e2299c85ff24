/** The lines that a program prints become observations. */
import { stripVTControlCharacters } from 'node:util';
import { notePrinted } from '../errors/simulator-errors.ts';
import { redirects } from '../node/child-process/stdio.ts';
import type { Guest } from '../program/guest.ts';
import type { Machine } from '../program/machine.ts';
import { isBuiltIn, printsFor } from '../trace/tracing.ts';

const LINE_MAX = 500;
const LAST_LINES = 5;
/** The message of an error may come long before the end: its fields and its causes follow. */
const KEPT_WRITES = 40;
/** A longer write loses its middle. */
const WRITE_LINES_MAX = 200;
const frame = /^\s+at .*(:\d+\)?|<anonymous>\)?)( \{)?$/;
const errorMessage = /(Error|Exception)( \[\w+\])?: |\berror: |\b(ERROR|FATAL)\b/;
/** A program may log further errors while it shuts down. This one is more often the cause. */
const thrownError = /(Error|Exception)( \[\w+\])?: /;
const severityField = /^\s+\w+: '(ERROR|FATAL)',?$/;

export function printLines(
  guest: Guest,
  level: 'log' | 'warn' | 'error',
  text: string,
  continues = false,
): void {
  if (!isBuiltIn(guest)) notePrinted(text);
  if (guest.program.process !== undefined && redirects(guest, level, text)) return;
  printsFor(guest);
  const { printed } = guest.machine;
  if (printed.length === 0 || (!continues && printed.at(-1)!.length > 0)) printed.push([]);
  if (printed.length > KEPT_WRITES) printed.shift();
  const kept = printed.at(-1)!;
  for (const line of text.split('\n')) {
    guest.ports.emit({ kind: 'printed', level, text: line.slice(0, LINE_MAX) });
    if (line.trim() === '' || frame.test(line)) continue;
    if (kept.push(line) > WRITE_LINES_MAX) kept.splice(WRITE_LINES_MAX / 2, 1);
  }
}

function isErrorMessage(line: string): boolean {
  return errorMessage.test(line) && !severityField.test(line);
}

/**
 * The last printed lines often give the reason why a program ends. They have the first line of the last
 * write, the last message of an error, and no frames.
 */
export function lastLinesOf({ printed }: Machine): readonly string[] {
  const lines = printed.flat().map((line) => plain(line).slice(0, LINE_MAX));
  const firstOfLast = lines.length - (printed.findLast((one) => one.length > 0)?.length ?? 0);
  const message = lines.findLastIndex(isErrorMessage);
  const thrown = lines.findLastIndex((line) => thrownError.test(line));
  const shown = [...lines.keys()].filter(
    (i) => i === firstOfLast || i === message || i === thrown || i >= lines.length - LAST_LINES,
  );
  return shown.flatMap((i, n) => (n > 0 && shown[n - 1] !== i - 1 ? ['…', lines[i]!] : lines[i]!));
}

interface Entry {
  readonly msg?: unknown;
  readonly message?: unknown;
  readonly err?: Entry | null;
  readonly error?: Entry | null;
}

/** Loggers such as pino write JSON, with the message at the end of a line that may be too long to show. */
function plain(line: string): string {
  if (line.length <= LINE_MAX || !line.startsWith('{')) return stripVTControlCharacters(line);
  try {
    const { msg, message, err, error } = JSON.parse(line) as Entry;
    const texts = [msg, message, (err ?? error)?.message].filter((one) => typeof one === 'string');
    return texts.length === 0 ? line : [...new Set(texts)].join(': ').replaceAll(/\s+/g, ' ');
  } catch {
    return line;
  }
}
