/**
 * Events as Jepsen prints them: process, type, name, value, and an error if there is one. In Jepsen's log
 * they follow other text, which ends with the name of a namespace: `jepsen.util`, today `jepsen.print`. On
 * the console there may be a space after it (`INFO [2026-08-01 10:00:00,123] jepsen worker 0 -
 * jepsen.print 0 :invoke :read nil`), in a file there is a colon, and in old versions a dash. There are other
 * lines: the test map before the events, the results after them. In `history.txt` each event has its own
 * line.
 */
import { EdnForms } from './edn-forms.ts';
import { readEdnValue } from './edn-values.ts';
import { HistoryError, quoted } from './history-error.ts';
import type { EventType, SaidEvent } from './history-event.ts';
import type { HistoryLimits } from './limits.ts';
import { camelCase } from './meaning.ts';
import type { TextLine } from './text-lines.ts';

const marker = /jepsen\.(?:util|print)(?: -|:)?\s+/;
const event = /^(-?\d+|:[\w-]+)\s+:(invoke|ok|fail|info)\s+:([\w-]+)(?:\s+(.*))?$/;
const beginning = /^(-?\d+|:[\w-]+)\s+:\w+/;
/** An event of another format, at the beginning of a line. In a printed map, lines are indented. */
const foreign =
  /^(?:\[?\s*(?:#[\w.]+\s*)?\{(?=.*:process\s)(?=.*:type\s+:)|\{(?=.*"process"\s*:)(?=.*"type"\s*:))/;

/** Whether a line of a log contains an operation. */
export function isJepsenLog(line: string): boolean {
  const found = marker.exec(line);
  return found !== null && beginning.test(line.slice(found.index + found[0].length));
}

/** Whether a line has the format of `history.txt`. */
export function isJepsenText(line: string): boolean {
  return beginning.test(line) && /^\S+\s+:(invoke|ok|fail|info)(\s|$)/.test(line);
}

export class JepsenLines {
  readonly #limits: HistoryLimits;
  /** Whether events stand on lines of their own; `null` before the first. */
  #areBare: boolean | null = null;
  /** An error may continue on the next lines. */
  #hadError = false;

  constructor(limits: HistoryLimits) {
    this.#limits = limits;
  }

  /**
   * @returns `null` for a line without a client's operation.
   * @throws HistoryError BAD_LINE, BAD_EDN, CUT_HISTORY, MIXED_FORMATS
   */
  read(line: TextLine): SaidEvent | null {
    const { text } = line;
    if (this.#areBare === null && (isJepsenLog(text) || isJepsenText(text))) {
      this.#areBare = !isJepsenLog(text);
    }
    const found = this.#areBare === true ? null : marker.exec(text);
    const from = found === null ? 0 : found.index + found[0].length;
    if (this.#areBare !== true && found === null) return notForeign(line);
    const matched = event.exec(text.slice(from));
    if (matched === null) {
      // Jepsen logs other messages under the same name.
      const isOther = this.#areBare === true ? this.#hadError : !isJepsenLog(text);
      if (line.whole && isOther) return null;
      throw badLine(line, from);
    }
    const [, process, type, f, rest] = matched;
    const said = { f: camelCase(f!), type: type as EventType, chars: text.length };
    const { value, hasError } = this.#valueOf(rest, line);
    this.#hadError = hasError;
    if (process === ':nemesis') return null;
    return {
      ...said,
      process: process!.startsWith(':') ? process! : Number(process),
      place: { line: line.line, column: from + 1 },
      value,
      ...(hasError && { hasError }),
    };
  }

  /** The end of a line: a value in EDN, and after a tab an error as free text. */
  #valueOf(rest: string | undefined, { text, line }: TextLine): { value: unknown; hasError: boolean } {
    if (rest === undefined) return { value: undefined, hasError: false };
    const tab = rest.indexOf('\t');
    const output = tab < 0 ? rest : rest.slice(0, tab);
    const [value, ...others] = valuesIn(output, line, text.length - rest.length + 1, this.#limits);
    return { value, hasError: others.length > 0 || (tab >= 0 && rest.slice(tab).trim() !== '') };
  }
}

function notForeign({ text, line }: TextLine): null {
  if (!foreign.test(text)) return null;
  throw new HistoryError(
    'MIXED_FORMATS',
    { line, column: 1 },
    `the history began as Jepsen's log lines, and this line is of another format: ${quoted(text)}`,
    'use one format in each file',
  );
}

function badLine({ text, line, whole }: TextLine, from: number): HistoryError {
  return new HistoryError(
    whole ? 'BAD_LINE' : 'CUT_HISTORY',
    { line, column: from + 1 },
    `an operation looks like "4 :invoke :read nil"; this ${whole ? 'line' : 'last line, which has no line end,'} is ${quoted(text.slice(from))}`,
    whole ? 'correct the line' : 'remove the line, if the file was cut; or record again',
  );
}

function valuesIn(text: string, line: number, column: number, limits: HistoryLimits): readonly unknown[] {
  // The scanner takes an outer vector for the bracket around all events, so the text gets another one around
  // it.
  const forms = new EdnForms(limits);
  try {
    return [...forms.push(`[${text}]`), ...forms.end()].map(readEdnValue);
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    const at = column + (error.place?.column ?? 2) - 2;
    throw new HistoryError(error.code, { line, column: at }, error.what, error.next);
  }
}
