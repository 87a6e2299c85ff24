/**
 * Errors in recorded histories: a code, the position in the file, a message with the text found there, and
 * what to do next.
 */

/** Line and column, both from 1. Columns count UTF-16 code units. */
export interface TextPlace {
  readonly line: number;
  readonly column: number;
}

/**
 * The codes of errors in histories.
 *
 * - `EMPTY_HISTORY` it contains no operation · `BINARY_HISTORY` it is not text · `UNKNOWN_FORMAT` the format
 *   is not supported · `MIXED_FORMATS` it begins in one format and continues in another · `CUT_HISTORY` it
 *   ends in the middle of an event
 * - `BAD_EDN`, `BAD_JSON`, `BAD_LINE` it cannot be parsed · `BAD_EVENT` it can be parsed, but an event has a
 *   missing or invalid field
 * - `EVENT_TOO_LONG`, `NESTED_TOO_DEEP`, `TOO_MANY_OPERATIONS`, `TOO_MANY_PENDING` it exceeds a limit (see
 *   `HistoryLimits`)
 * - `DUPLICATE_ID` two operations have the same id · `NOT_INVOKED` a completion without an invocation ·
 *   `PROCESS_BUSY` an invocation by a process whose last operation has not ended · `TIME_GOES_BACK` an
 *   operation that completed before it was invoked
 * - `NOT_WRITABLE` the output format cannot express an operation
 */
export type HistoryErrorCode =
  | 'EMPTY_HISTORY'
  | 'BINARY_HISTORY'
  | 'UNKNOWN_FORMAT'
  | 'MIXED_FORMATS'
  | 'CUT_HISTORY'
  | 'BAD_EDN'
  | 'BAD_JSON'
  | 'BAD_LINE'
  | 'BAD_EVENT'
  | 'EVENT_TOO_LONG'
  | 'NESTED_TOO_DEEP'
  | 'TOO_MANY_OPERATIONS'
  | 'TOO_MANY_PENDING'
  | 'DUPLICATE_ID'
  | 'NOT_INVOKED'
  | 'PROCESS_BUSY'
  | 'TIME_GOES_BACK'
  | 'NOT_WRITABLE';

/**
 * Thrown by all functions that read or write histories. The message begins with the position:
 * `etcd.edn, line 12, column 5: …`.
 */
export class HistoryError extends Error {
  readonly code: HistoryErrorCode;
  /** `null` if it concerns the whole history. */
  readonly place: TextPlace | null;
  /** The problem, without the position. */
  readonly what: string;
  /** How to correct it, in a sentence. */
  readonly next: string;
  constructor(code: HistoryErrorCode, place: TextPlace | null, what: string, next: string, name?: string) {
    const where = [
      ...(name === undefined ? [] : [name]),
      ...(place === null ? [] : [`line ${place.line}, column ${place.column}`]),
    ].join(', ');
    super(where === '' ? what : `${where}: ${what}`);
    this.name = 'HistoryError';
    this.code = code;
    this.place = place;
    this.what = what;
    this.next = next;
  }

  /** The same error with the name of the history. */
  of(name: string): HistoryError {
    return new HistoryError(this.code, this.place, this.what, this.next, name);
  }
}

/** The number of characters that a message quotes. */
const quotedMax = 60;

/** Quotes text from a history: shortened, with visible control characters. */
export function quoted(text: string): string {
  return JSON.stringify(text.length > quotedMax ? `${text.slice(0, quotedMax - 1)}…` : text);
}

/**
 * For a text that ends inside an event. To drop an event could change the verdict, so nothing advises that.
 */
export const cutAdvice = 'complete that event, or get the whole file if it was cut';
