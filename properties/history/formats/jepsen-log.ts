/**
 * Events as Jepsen prints them: process, type, name, value, and an error if there is one. In Jepsen's log
 * they follow other text, which ends with the name of a namespace: `jepsen.util`, today `jepsen.print`. On
 * the console there may be a space after it (`INFO [2026-08-01 10:00:00,123] jepsen worker 0 -
 * jepsen.print 0 :invoke :read nil`), in a file there is a colon, and in old versions a dash. There are other
 * lines: the test map before the events, the results after them. In `history.txt` each event has its own
 * line.
 */
import { LookAlikes } from './edn/edn-look-alikes.ts';
import { cutAdvice, HistoryError, quoted } from './history-error.ts';
import type { EventType, SaidEvent } from './history-event.ts';
import type { HistoryLimits } from './limits.ts';
import { camelCase } from './meaning.ts';
import { nemesisEvent } from './nemesis-events.ts';
import type { TextLine } from './text-lines.ts';
import { EdnParser, firstValue } from './edn/edn-parser.ts';

const marker = /jepsen\.(?:util|print)(?: -|:)?\s+/;
const event = /^(-?\d+|:[\w-]+)\s+:(invoke|ok|fail|info)\s+:([^\s,]+)(?:\s+(.*))?$/;
const beginning = /^(-?\d+|:[\w-]+)\s+:\w+/;
/** After its process, a line of the nemesis may hold anything that Clojure can print. */
const ofNemesis = /^(?::nemesis|"?nemesis"?)\s+(?::\w+\s+(:\S+)\s*(.*))?/;
/** Jepsen logs this once, before the first operation of a test. */
const testBegins = /jepsen\.core(?: -|:)?\s+Running test\b/;
/** An event of another format. An indented one does not match, because Jepsen logs its analysis that way. */
const foreign =
  /^(?:(?:\[\s*)?(?:#[\w.]+\s*)?\{(?=.*:process\s)(?=.*:type\s+:)|\{(?=.*"process"\s*:)(?=.*"type"\s*:))/;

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
  readonly #parser: EdnParser;
  readonly #alikes = new LookAlikes();
  /** Whether events stand on lines of their own; `null` before the first. */
  #areBare: boolean | null = null;
  /** Whether the last event may continue on the next lines, as an error or a value of the nemesis does. */
  #mayContinue = false;
  /** The line at which another test began, after the events of the first. */
  #nextTest: number | null = null;

  constructor(limits: HistoryLimits) {
    this.#parser = new EdnParser(limits);
  }

  /**
   * @returns `null` for a line without an event.
   * @throws HistoryError BAD_LINE, BAD_EDN, CUT_HISTORY, MIXED_FORMATS
   */
  read(line: TextLine): SaidEvent | null {
    const { text } = line;
    if (this.#areBare === null && (isJepsenLog(text) || isJepsenText(text))) {
      this.#areBare = !isJepsenLog(text);
    }
    if (this.#areBare === true) return this.#event(line, 0);
    const found = marker.exec(text);
    if (found !== null) return this.#event(line, found.index + found[0].length);
    if (this.#areBare !== null && testBegins.test(text)) this.#nextTest ??= line.line;
    return notForeign(line);
  }

  /** @param from the offset in the line at which an event would begin */
  #event(line: TextLine, from: number): SaidEvent | null {
    const text = line.text.slice(from);
    const fault = ofNemesis.exec(text);
    if (fault !== null) {
      this.#mayContinue = true;
      const [, f, value = ''] = fault;
      return f === undefined ? null : nemesisEvent(f, value, NaN, { line: line.line, column: from + 1 });
    }
    const matched = event.exec(text);
    if (matched === null) {
      // Jepsen logs other messages under the same name.
      const isOther =
        this.#areBare === true ? this.#mayContinue && !isJepsenText(text) : !beginning.test(text);
      if (isOther && (line.whole || !/^-?\d/.test(text))) return notForeign(line);
      throw badLine(line, from);
    }
    if (this.#nextTest !== null) throw severalTests(this.#nextTest);
    const process = matched[1]!;
    const type = matched[2] as EventType;
    const rest = matched[4];
    // An operation whose outcome is unknown has no answer, so its end may hold any text.
    const { value, hasError } =
      type === 'info' ? unparsed : valueAndError(rest, line, this.#parser, this.#alikes);
    this.#mayContinue = hasError;
    return {
      type,
      process: process.startsWith(':') ? process : Number(process),
      f: camelCase(matched[3]!),
      value,
      hasError,
      place: { line: line.line, column: from + 1 },
    };
  }
}

interface LineEnd {
  readonly value: unknown;
  readonly hasError: boolean;
}

const unparsed: LineEnd = { value: undefined, hasError: true };

/**
 * The end of a line: a value in EDN, and then an error as free text. A tab separates them, unless the log was
 * copied from a terminal or a web page.
 */
function valueAndError(
  rest: string | undefined,
  { text, line }: TextLine,
  parser: EdnParser,
  alikes: LookAlikes,
): LineEnd {
  if (rest === undefined) return { value: undefined, hasError: false };
  try {
    const value = firstValue(parser, rest, alikes);
    return { value, hasError: rest.slice(parser.at).trim() !== '' };
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    const column = text.length - rest.length + (error.place?.column ?? 1);
    throw new HistoryError(error.code, { line, column }, error.what, error.next);
  }
}

function severalTests(line: number): HistoryError {
  return new HistoryError(
    'BAD_LINE',
    { line, column: 1 },
    'a second test of Jepsen begins here, and each test starts with an empty database',
    "check each test's own jepsen.log or history.edn, from Jepsen's store folder",
  );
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
    whole ? 'correct the line' : cutAdvice,
  );
}
