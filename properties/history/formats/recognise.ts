/**
 * Detects the format of a history. EDN and JSON show in the first event. Any other text may be a log of
 * Jepsen, whose first operation comes after the whole set-up of the database, so only its end can rule that
 * out.
 */
import { isEtcdReport } from './etcd/is-etcd-report.ts';
import { HistoryError, quoted, type TextPlace } from './history-error.ts';
import type { HistoryFormat } from './history-event.ts';
import { isJepsenLog, isJepsenText } from './jepsen-log.ts';
import { csvError, etcdReportError, porcupineJsonError } from './other-formats.ts';

/** The number of characters, after blank lines and comments, that are enough to show the first event. */
const recognisedWithin = 65_536;
/** The number of lines that show whether a text is a table. */
const rowsShown = 5;

export interface Recognised {
  readonly format: HistoryFormat;
  /** Set if the format is only the last possibility: the error for a text in which no event follows. */
  readonly unlessEvent?: HistoryError;
}

/**
 * @param head the beginning of a text, or all of it
 * @param ended whether no more text is to be waited for
 * @returns `null` if more text is needed
 * @throws HistoryError EMPTY_HISTORY, UNKNOWN_FORMAT
 */
export function recognise(head: string, ended: boolean): Recognised | null {
  const text = head.slice(endOfComments(head));
  if (text === '') {
    if (!ended) return null;
    throw new HistoryError(
      'EMPTY_HISTORY',
      null,
      'it contains no event',
      'check whether anything was recorded',
    );
  }
  const open = !ended && text.length < recognisedWithin;
  const lines = text.split('\n').map((line) => line.replace(/\r$/, ''));
  if (open && lines.length === 1) return null;
  if (isJepsenLog(lines[0]!) || isJepsenText(lines[0]!)) return { format: 'jepsen-log' };
  if (open && /^[[({]?\s*[{]?\s*$/.test(text)) return null;
  const place = { line: head.slice(0, head.length - text.length).split('\n').length, column: 1 };
  if (isOtherDocument(lines[0]!)) return asLog(lines, head, place, ended, open);
  if (/^(\{\s*("|\}|$)|(\[\s*)+\{\s*")/.test(text)) {
    // A document on several lines tells what it is only when it is whole.
    if (open && !/\}[\s,\]]*$/.test(lines[0]!)) return null;
    const json = text.slice(0, recognisedWithin);
    const refusal = isEtcdReport(json) ? etcdReportError(place) : porcupineJsonError(json, place);
    if (refusal !== null) throw refusal;
    return { format: 'json-lines' };
  }
  if (/^[[(]?\s*(\{\s*:|#[A-Za-z][\w.]*\s*\{|[\])]|;)/.test(text)) {
    // Porcupine's text has no comments.
    if (head.trimStart().startsWith(';')) return { format: 'jepsen-edn' };
    const end = text.indexOf('}');
    return end < 0 && open ? null : { format: ednKind(end < 0 ? text : text.slice(0, end)) };
  }
  return asLog(lines, head, place, ended, open);
}

/** A log may begin with a printed map, or with a line that another logger wrote as JSON. */
function isOtherDocument(line: string): boolean {
  return /^\{.*\}\s*$/.test(line) && !/[:"](process|type|f|history|invokedAt|op|input|kind)\b/i.test(line);
}

/** Reads a text as a log of Jepsen, once there are enough lines to say what else it is. */
function asLog(
  lines: readonly string[],
  head: string,
  place: TextPlace,
  ended: boolean,
  open: boolean,
): Recognised | null {
  const whole = (ended ? lines : lines.slice(0, -1)).filter((line) => line.trim() !== '');
  if (open && whole.length < rowsShown && !whole.some(isJepsenLog)) return null;
  const rows = whole.slice(0, rowsShown);
  const unlessEvent =
    emptyLogError(rows) ?? csvError(rows, place) ?? unknown(lines[0]!.trimEnd(), head, place);
  return { format: 'jepsen-log', unlessEvent };
}

/** The offset after the blank lines and EDN comments with which a text begins. */
function endOfComments(text: string): number {
  const skipped = /\s+|;[^\n]*/y;
  let end = 0;
  while (skipped.test(text)) end = skipped.lastIndex;
  return end;
}

/** Porcupine's maps have a key, but no index or time. */
function ednKind(event: string): HistoryFormat {
  return /:f\s+:(get|put|append)\b/.test(event) && /:key\s/.test(event) && !/:(index|time)\s/.test(event)
    ? 'porcupine'
    : 'jepsen-edn';
}

function emptyLogError(lines: readonly string[]): HistoryError | null {
  if (!lines.some((line) => /\b(INFO|WARN|DEBUG)\b.*\bjepsen\b/.test(line))) return null;
  return new HistoryError(
    'EMPTY_HISTORY',
    null,
    'it is a log of Jepsen, but no line of it is an operation such as "jepsen.print: 4 :invoke :read nil"',
    'check history.edn of the same test, or look in the log whether the test ended during its set-up',
  );
}

function unknown(first: string, head: string, place: TextPlace): HistoryError {
  const units = [...head.slice(0, 8)].map((c) => c.charCodeAt(0).toString(16).padStart(2, '0')).join(' ');
  return new HistoryError(
    'UNKNOWN_FORMAT',
    place,
    `it has an unknown format, and begins with ${quoted(first)} (first bytes ${units})`,
    "pass Jepsen's history.edn, history.txt or jepsen.log, or JSON Lines; docs/histories/check.md#formats shows each format",
  );
}

/**
 * The encoding of a byte order mark, except for UTF-8. Windows PowerShell writes redirected output in UTF-16.
 */
export function markedEncoding(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | null {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  return bytes[0] === 0xfe && bytes[1] === 0xff ? 'utf-16be' : null;
}

/** The kind of a binary file, from its first bytes; `null` if it looks like text. */
export function binaryKind(bytes: Uint8Array): string | null {
  const begins = (...magic: number[]): boolean => magic.every((byte, i) => bytes[i] === byte);
  if (begins(0x1f, 0x8b)) return 'it is compressed by gzip';
  if (begins(0x28, 0xb5, 0x2f, 0xfd)) return 'it is compressed by zstd';
  if (begins(0x50, 0x4b, 0x03, 0x04)) return 'it is a zip archive';
  return null;
}
