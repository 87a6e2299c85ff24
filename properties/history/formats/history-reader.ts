/**
 * Reads a recorded history event by event while it arrives: bytes to text, text to events, events to requests
 * and answers. It keeps one event in memory, and the open operation of each process. Only while it is unknown
 * whether values have keys does it keep more (`shape-finder.ts`).
 */
import { checkNotNegative } from '../../../core/text/bad-option.ts';
import type { HistoryFault } from '../history-fault.ts';
import type { Operation } from '../history.ts';
import { readEdn } from './edn/edn-events.ts';
import { EdnForms } from './edn/edn-forms.ts';
import { EventPairs, type Ending } from './event-pairs.ts';
import { HistoryError, type TextPlace } from './history-error.ts';
import { readEdnHeader } from './edn/edn-header.ts';
import type { FirstValue, HistoryEvent, HistoryFormat, HistoryLayout, SaidEvent } from './history-event.ts';
import { isJepsenLog, isJepsenText, JepsenLines } from './jepsen-log.ts';
import { JepsenJson, type Cutter } from './jepsen-json.ts';
import { JsonArray } from './json-array.ts';
import { readJsonElement, readJsonLine, type JsonLine } from './json-lines.ts';
import { historyLimits, type HistoryLimits } from './limits.ts';
import { binaryKind, markedEncoding, recognise } from './recognise.ts';
import { TextLines } from './text-lines.ts';
import type { ValueShape } from './value-shape.ts';

/** How to read a history. */
export interface HistoryReadOptions {
  /** Default: detected from the text. */
  readonly format?: HistoryFormat;
  /** The name of the history in error messages, usually a file name. */
  readonly name?: string;
  /**
   * Whether values in EDN and in Jepsen's logs are `[key value]`, as `jepsen.independent` writes them.
   * Default: yes if an invocation shows it, such as a read of `[key nil]` or a cas of `[key [from to]]`.
   */
  readonly keyed?: boolean;
  /**
   * Whether a cas that ends `fail` without an error has found another value. Otherwise it proves nothing, as
   * in Jepsen. The default is `by-format`: only in the JSON Lines and the EDN of this package.
   */
  readonly strictCas?: boolean | 'by-format';
  /**
   * Whether the model takes a number in Jepsen's `:ok` of this operation of a lock as its response.
   * Otherwise the `:ok` only means that it was done. Default: yes.
   * @internal
   */
  readonly hasToken?: (f: string) => boolean;
  /** Has no effect: the order of the file is decisive, not the times in it. */
  readonly ignoreTimes?: boolean;
  readonly limits?: Partial<HistoryLimits>;
}

/** A decoder puts this character in place of bytes that its encoding does not have. */
const replacement = '\uFFFD';
const badByte = 'a byte that UTF-8 does not have there';

/** Converts chunks of one format to events. */
type Decoder = {
  push(text: string): readonly Said[];
  end(): readonly Said[];
};
type Said = SaidEvent | { readonly operation: Operation; readonly place: TextPlace };

/**
 * ```ts
 * const reader = new HistoryReader({ name: 'etcd.edn' });
 * for (const chunk of chunks) for (const event of reader.push(chunk)) …
 * for (const event of reader.end()) …
 * ```
 *
 * Every method throws `HistoryError`. After an error, the reader cannot be used again.
 */
export class HistoryReader {
  readonly #options: HistoryReadOptions;
  readonly #limits: HistoryLimits;
  readonly #pairs: EventPairs;
  #text = new TextDecoder('utf-8', { fatal: true });
  #head = '';
  #decoder: Decoder | null = null;
  #format: HistoryFormat | null;
  /** Set while the text is read as a log of Jepsen that has had no event yet: the error if none comes. */
  #unlessEvent: HistoryError | null = null;
  #model: string | null = null;
  #initial: FirstValue | null = null;
  #isArray = false;
  #hasEdnHeader = false;
  #json: { readonly isJepsens: boolean } | null = null;
  #began = false;
  #charsSinceEvent = 0;
  /** The position after the text that was read, for error messages. */
  #line = 1;
  #column = 1;
  /** How values are wrapped, as far as it is known. */
  #shape: Partial<ValueShape>;
  #first: 'event' | 'operation' | null = null;

  constructor(options: HistoryReadOptions = {}) {
    this.#options = options;
    for (const [name, limit] of Object.entries(options.limits ?? {}))
      checkNotNegative(`limits.${name}`, limit ?? 0);
    this.#limits = { ...historyLimits, ...options.limits };
    this.#format = options.format ?? null;
    this.#shape = options.keyed === undefined ? {} : { keyed: options.keyed };
    this.#pairs = new EventPairs(this.#limits, {
      failedCas: () => this.#failedCas(),
      isJepsens: () => this.#isJepsens,
      hasToken: options.hasToken ?? (() => true),
    });
  }

  /** Whether a cas that ends `fail` without an error has found another value. @internal */
  get isCasStrict(): boolean {
    const { strictCas = 'by-format' } = this.#options;
    return strictCas === 'by-format' ? !this.#isJepsens : strictCas;
  }

  get #isJepsens(): boolean {
    return this.#json?.isJepsens ?? !this.#hasEdnHeader;
  }

  #failedCas(): Ending {
    const ending: Ending = this.isCasStrict
      ? { type: 'ok', value: false }
      : { type: 'fail', value: undefined };
    return this.#options.strictCas === undefined ? ending : { ...ending, isFailedCas: true };
  }

  /** About the length of the text since the last whole event, which is parsed at once. @internal */
  get charsSinceEvent(): number {
    // A log may have any number of lines between two events.
    return this.#format === 'jepsen-log' ? this.#column : this.#charsSinceEvent;
  }

  /** `null` until it is known. */
  get format(): HistoryFormat | null {
    return this.#unlessEvent === null ? this.#format : null;
  }

  /** How the history is laid out, as far as it has been read. */
  get layout(): HistoryLayout {
    return { isArray: this.#isArray, ...(this.#isJepsens && { isJepsens: true }), ...this.#pairs.layout };
  }

  /**
   * The line of an event, or of a whole operation, by its number in the history from 1; `undefined` if it was
   * forgotten.
   */
  lineOf(number: number): number | undefined {
    return this.#pairs.lineOf(number);
  }

  /**
   * The actions of the nemesis so far. Whole operations have no place among them, so they have none.
   * @internal
   */
  get faults(): readonly HistoryFault[] {
    return this.#first === 'operation' ? [] : this.#pairs.faults;
  }

  /** The model that the history names; `null` if it names none. */
  get model(): string | null {
    return this.#model;
  }

  /** The initial value of each object, if the history contains it. */
  get initial(): FirstValue | null {
    return this.#initial;
  }

  /**
   * Reads a chunk, and returns the events that it completes. Bytes are UTF-8, or UTF-16 with a byte order
   * mark.
   */
  push(chunk: string | Uint8Array): readonly HistoryEvent[] {
    return this.#named(() =>
      typeof chunk === 'string' ? this.#take(chunk, false) : this.#takeBytes(chunk, true),
    );
  }

  /** The remaining events. @throws HistoryError EMPTY_HISTORY, CUT_HISTORY */
  end(): readonly HistoryEvent[] {
    return this.#named(() => {
      const events = [
        ...this.#takeBytes(new Uint8Array(), false),
        ...this.#take('', true),
        ...this.#pairs.end(this.#shape),
      ];
      if (this.#pairs.operations > 0) return events;
      if (this.#unlessEvent !== null) throw this.#unlessEvent;
      throw new HistoryError(
        'EMPTY_HISTORY',
        null,
        'it contains no operation of a client',
        'check whether anything was recorded',
      );
    });
  }

  /** The whole events that were still held back, for a text that is given up before its end. @internal */
  interrupt(): readonly HistoryEvent[] {
    return this.#named(() => this.#pairs.end(this.#shape));
  }

  #named<T>(read: () => T): T {
    try {
      return read();
    } catch (error) {
      const { name } = this.#options;
      throw error instanceof HistoryError && name !== undefined ? error.of(name) : error;
    }
  }

  #takeBytes(bytes: Uint8Array, stream: boolean): readonly HistoryEvent[] {
    if (!this.#began && bytes.length > 0) {
      this.#began = true;
      const marked = markedEncoding(bytes);
      if (marked !== null) this.#text = new TextDecoder(marked, { fatal: true });
      const kind = binaryKind(bytes);
      if (kind !== null) {
        throw new HistoryError(
          'BINARY_HISTORY',
          { line: 1, column: 1 },
          `it is not text: ${kind}`,
          'unpack or convert it first',
        );
      }
    }
    let text: string;
    try {
      text = this.#text.decode(bytes, { stream });
    } catch {
      return this.#takeBadBytes(bytes);
    }
    return this.#take(text, false);
  }

  /**
   * Java writes a log in the encoding of its machine, and Jepsen's last line has characters outside ASCII. So
   * in a log, bytes that are not UTF-8 are an error only within the value of an event.
   */
  #takeBadBytes(bytes: Uint8Array): readonly HistoryEvent[] {
    this.#text = new TextDecoder(this.#text.encoding);
    const text = this.#text.decode(bytes, { stream: true });
    const good = text.split(replacement, 1)[0]!;
    // Read the text before the bad byte first, so that an earlier error is reported.
    const before = this.#take(good, false);
    const error = this.#binary(badByte);
    if (this.#format !== 'jepsen-log') throw error;
    this.#unlessEvent &&= error;
    return [...before, ...this.#take(text.slice(good.length), false)];
  }

  #binary(what: string, place: TextPlace = { line: this.#line, column: this.#column }): HistoryError {
    return new HistoryError(
      'BINARY_HISTORY',
      place,
      `it is not text: there is ${what}`,
      'choose a history that is text',
    );
  }

  /** Text contains no NUL. */
  #take(text: string, ended: boolean): readonly HistoryEvent[] {
    const nul = text.indexOf('\0');
    if (nul < 0) return this.#takeText(text, ended);
    this.#takeText(text.slice(0, nul), false);
    throw this.#binary('a NUL byte');
  }

  #takeText(text: string, ended: boolean): readonly HistoryEvent[] {
    this.#pass(text);
    this.#charsSinceEvent += text.length;
    let chunk = text;
    if (this.#decoder === null) {
      this.#head += text;
      const isAll = ended || this.#head.length > this.#limits.eventChars;
      const found = this.#format === null ? recognise(this.#head, isAll) : { format: this.#format };
      // The first character tells an array from lines.
      if (found === null || (!isAll && this.#head.trim() === '')) return [];
      this.#format = found.format;
      this.#unlessEvent = found.unlessEvent ?? null;
      this.#decoder = this.#decoderOf(found.format);
      chunk = this.#head;
      this.#head = '';
    }
    const said = this.#decoder.push(chunk);
    if (said.length > 0) this.#charsSinceEvent = 0;
    return this.#eventsOf(ended ? [...said, ...this.#decoder.end()] : said);
  }

  /** Advances the position to the end of the text. */
  #pass(text: string): void {
    let from = 0;
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', from)) {
      this.#line += 1;
      this.#column = 1;
      from = end + 1;
    }
    this.#column += text.length - from;
  }

  #eventsOf(said: readonly Said[]): readonly HistoryEvent[] {
    const events: HistoryEvent[] = [];
    for (const one of said) {
      const kind = 'operation' in one ? 'operation' : 'event';
      const isOfClient = 'operation' in one || one.isOfNemesis !== true;
      if (isOfClient) this.#first ??= kind;
      if (isOfClient && kind !== this.#first) {
        throw new HistoryError(
          'MIXED_FORMATS',
          one.place,
          `the history began with ${this.#first}s, and this line is ${kind === 'event' ? 'an event' : 'an operation'}`,
          'write either events or whole operations',
        );
      }
      if ('operation' in one) events.push(this.#pairs.whole(one.operation, one.place));
      else this.#pairs.take(one, this.#shape, events);
    }
    return events;
  }

  #decoderOf(format: HistoryFormat): Decoder {
    if (format === 'jepsen-edn' || format === 'porcupine') return this.#ednDecoder();
    if (format === 'json-lines') return this.#jsonDecoder();
    const events = new JepsenLines(this.#limits);
    return decoderOf(new TextLines(this.#limits), (line) => {
      if (this.#unlessEvent !== null && !isJepsenLog(line.text) && !isJepsenText(line.text)) return null;
      this.#unlessEvent = null;
      const said = events.read(line);
      const isDamaged =
        !this.#text.fatal &&
        said !== null &&
        said.isOfNemesis !== true &&
        JSON.stringify([said.value]).includes(replacement);
      if (isDamaged) throw this.#binary(badByte, said.place);
      return said;
    });
  }

  #jsonDecoder(): Decoder {
    let first = true;
    const said = (read: JsonLine, place: TextPlace): Said | null => {
      const isFirst = first;
      first = false;
      if (read.says === 'event') return read.event;
      if (read.says === 'operation') return { operation: read.operation, place };
      this.#model = read.model;
      this.#initial = read.initial;
      if (isFirst) return null;
      throw new HistoryError(
        'BAD_EVENT',
        place,
        'there is a header in the middle',
        'keep one history in each file',
      );
    };
    const limits = this.#limits;
    this.#isArray = this.#head.trimStart().startsWith('[');
    if (this.#isArray) {
      const elements = new JepsenJson(new JsonArray(limits), true);
      this.#json = elements;
      return decoderOf(elements, (one) => said(readJsonElement(one, limits, elements.isJepsens), one.place));
    }
    const lines = new JepsenJson(new TextLines(limits), false);
    this.#json = lines;
    return decoderOf(lines, (one) =>
      said(readJsonLine(one, limits, lines.isJepsens), { line: one.line, column: 1 }),
    );
  }

  #ednDecoder(): Decoder {
    let version = 0;
    const forms = new EdnForms(this.#limits, (comment) => {
      const found = readEdnHeader(comment);
      if (found === null) return;
      version = found.version;
      this.#hasEdnHeader = true;
      this.#model ??= found.model;
      this.#initial ??= found.initial;
      if (found.keyed !== null) this.#shape = { keyed: found.keyed, ...this.#shape, versioned: false };
    });
    return decoderOf(forms, (event) => {
      const said = readEdn(event);
      // In version 1, a failed cas had compared nothing.
      return said !== null && version === 1 && said.type === 'fail' ? { ...said, hasError: true } : said;
    });
  }
}

/**
 * Splits a chunk, then reads each part. If splitting fails in the middle of a chunk, the parts before it are
 * read first.
 */
function decoderOf<Part>(cutter: Cutter<Part>, read: (part: Part) => Said | null): Decoder {
  const all = (parts: Iterable<Part>): Said[] => {
    const events: Said[] = [];
    for (const part of parts) {
      const said = read(part);
      if (said !== null) events.push(said);
    }
    return events;
  };
  return { push: (text) => all(cutter.push(text)), end: () => all(cutter.end()) };
}
