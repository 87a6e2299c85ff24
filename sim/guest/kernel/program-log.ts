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
const KEPT_LINES = 40;
const frame = /^\s+at .*(:\d+\)?|<anonymous>\)?)( \{)?$/;
const errorMessage = /(Error|Exception)( \[\w+\])?: |\berror: |\b(ERROR|FATAL)\b/;

export function printLines(guest: Guest, level: 'log' | 'warn' | 'error', text: string): void {
  if (!isBuiltIn(guest)) notePrinted(text);
  if (guest.program.process !== undefined && redirects(guest, level, text)) return;
  printsFor(guest);
  const { printed } = guest.machine;
  for (const line of text.split('\n')) {
    guest.ports.emit({ kind: 'printed', level, text: line.slice(0, LINE_MAX) });
    if (line.trim() === '' || frame.test(line)) continue;
    printed.push(line);
    if (printed.length > KEPT_LINES) printed.shift();
  }
}

/**
 * The last printed lines often give the reason why a program ends. They have the last message of an error,
 * and no frames.
 */
export function lastLinesOf({ printed }: Machine): readonly string[] {
  const lines = printed.map((line) => plain(line).slice(0, LINE_MAX));
  const from = Math.max(0, lines.length - LAST_LINES);
  const at = lines.findLastIndex((line) => errorMessage.test(line));
  if (at < 0 || at >= from) return lines.slice(from);
  return [lines[at]!, ...(at === from - 1 ? [] : ['…']), ...lines.slice(from)];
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
