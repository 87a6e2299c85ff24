/** Detects the format of a history from its beginning, or reports what it found. */
import { HistoryError, quoted } from './history-error.ts';
import type { HistoryFormat } from './history-event.ts';
import { isJepsenLog, isJepsenText } from './jepsen-log.ts';

/** The number of characters after which detection gives up. A log may begin with other lines. */
export const recognisedWithin = 65_536;

const next = '--format jepsen-edn, jepsen-log, porcupine or json-lines, if it is one of these';

/**
 * @param head the beginning of a text, or all of it
 * @param ended whether this is the whole text
 * @returns `null` if more text is needed
 * @throws HistoryError EMPTY_HISTORY, UNKNOWN_FORMAT
 */
export function recognise(head: string, ended: boolean): HistoryFormat | null {
  // Ignore EDN comments.
  const text = head.replace(/^(?:\s+|;[^\n]*(?:\n|$))+/, '');
  const lines = text.split('\n');
  const first = lines[0]!.trimEnd();
  const enough = ended || lines.length > 1 || head.length >= recognisedWithin;
  if (text === '') {
    if (ended)
      throw new HistoryError(
        'EMPTY_HISTORY',
        null,
        'it contains no event',
        'check whether anything was recorded',
      );
    if (head.length < recognisedWithin) return null;
    throw unknown(head.slice(0, 80), head);
  }
  if (!enough) return null;
  if (isJepsenLog(first) || isJepsenText(first)) return 'jepsen-log';
  const open = !ended && head.length < recognisedWithin;
  if (open && /^[[({]?\s*[{]?\s*$/.test(text)) return null;
  if (/^(\{\s*("|\}|$)|\[\s*\{\s*")/.test(text)) return 'json-lines';
  if (/^[[(]?\s*(\{\s*:|#[A-Za-z][\w.]*\s*\{|[\])])/.test(text)) {
    // Porcupine's text has no comments.
    if (head.trimStart().startsWith(';')) return 'jepsen-edn';
    const end = text.indexOf('}');
    return end < 0 && open ? null : ednKind(end < 0 ? text : text.slice(0, end));
  }
  const [cut, complete] = [lines.at(-1)!, lines.slice(0, -1)];
  if ([...complete, ...(ended ? [cut] : [])].some(isJepsenLog)) return 'jepsen-log';
  if (open && !/^[[{(<]/.test(text)) return null;
  throw unknown(first, head, lineOf(head, text));
}

/** Porcupine's maps have a key, but no index or time. */
function ednKind(event: string): HistoryFormat {
  return /:f\s+:(get|put|append)\b/.test(event) && /:key\s/.test(event) && !/:(index|time)\s/.test(event)
    ? 'porcupine'
    : 'jepsen-edn';
}

function lineOf(head: string, text: string): number {
  return head.slice(0, head.length - text.length).split('\n').length;
}

function unknown(first: string, head: string, line = 1): HistoryError {
  const units = [...head.slice(0, 8)].map((c) => c.charCodeAt(0).toString(16).padStart(2, '0')).join(' ');
  return new HistoryError(
    'UNKNOWN_FORMAT',
    { line, column: 1 },
    `it has an unknown format, and begins with ${quoted(first)} (first bytes ${units})`,
    next,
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
