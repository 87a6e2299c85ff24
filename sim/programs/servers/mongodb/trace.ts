/** In a recorded run: tells what one command asks, which documents it uses, and what it answers. */
import type { Tracer } from '../../index.ts';
import { simulator } from '../simulator.ts';
import type { Watcher } from './commands/request.ts';
import type { ParsedCommand } from './facts.ts';
import { toJson } from './values/text.ts';
import type { Doc } from './values/value.ts';
import { cut, parseCommand, parseWait, replyWords } from './words.ts';

/** Drivers send these for themselves. */
const OF_DRIVER = /^(hello|ismaster|ping|buildinfo|sasl\w+|endSessions)$/i;
/** The trace records at most this many of the documents that one command reads. */
const READS_MAX = 100;

export class Trace implements Watcher {
  /** The id of the request. */
  readonly id: string;
  /** The number of places at which the command could give way. */
  places = 0;
  readonly #tracer: Tracer<ParsedCommand>;
  readonly #socket: object;
  readonly #command: Doc;
  readonly #name: string;
  readonly #parsed: ParsedCommand;
  #reads = 0;
  /** A retry that gets its first result again has none. */
  #changes = 0;

  /**
   * Null if the run is not recorded, or the command is not worth it.
   * @param waits whether it waits for the events of a change stream
   * @param left the number of bytes that have arrived since the beginning of its message
   */
  static of(command: Doc, waits: boolean, socket: object, left: number): Trace | null {
    const tracer = simulator()?.tracer;
    const [name = ''] = command.keys();
    if (!tracer || OF_DRIVER.test(name)) return null;
    return new Trace(tracer, socket, command, waits ? parseWait(command) : parseCommand(command), left);
  }

  private constructor(tracer: Tracer, socket: object, command: Doc, parsed: ParsedCommand, left: number) {
    this.#tracer = tracer;
    this.#socket = socket;
    this.#command = command;
    [this.#name = ''] = command.keys();
    this.#parsed = parsed;
    this.id = this.#tracer.take(socket, parsed, left);
  }

  read(namespace: string, doc: Doc, fields?: readonly string[]): void {
    if ((this.#reads += 1) > READS_MAX) return;
    const text = textOf(doc);
    this.#tracer.use(this.id, { key: keyOf(namespace, doc), before: text, after: text, how: 'read', fields });
  }

  used(namespace: string, doc: Doc): void {
    if ((this.#reads += 1) <= READS_MAX) this.wrote(namespace, doc, doc, []);
  }

  changed(): void {
    this.#changes += 1;
  }

  waits(): void {
    this.#tracer.waits(this.id, []);
  }

  wrote(namespace: string, before: Doc | null, after: Doc | null, overwritten: readonly string[]): void {
    const replaces = before !== null && after !== null && overwritten.length > 0;
    const texts = { before: textOf(before), after: textOf(after) };
    const hasHiddenChange =
      before !== after && texts.before === texts.after && toJson(before) !== toJson(after);
    this.#tracer.use(this.id, {
      key: keyOf(namespace, (before ?? after)!),
      ...texts,
      ...(hasHiddenChange && { hasHiddenChange }),
      ...(replaces && { how: 'replaced', fields: overwritten }),
    });
  }

  /** @param place at which a trigger has stopped it */
  pauses(place?: number): void {
    this.#tracer.pauses(this.id, place);
  }

  ran(reply: Doc): void {
    const command = this.#command;
    const isPart = command.get('autocommit') === false;
    const session = isPart
      ? toJson([command.get('lsid') ?? null, command.get('txnNumber') ?? null])
      : this.id;
    const done = this.#doneBy(reply, isPart);
    const goesOn = isPart && !['', 'COMMIT', 'ROLLBACK'].includes(done);
    this.#tracer.ran(this.id, session, { done, rows: [] }, goesOn, this.places);
  }

  /** Call it before the reply is written. @param length of its message */
  answered(reply: Doc, length: number): void {
    this.#tracer.answer(this.#socket, this.id, replyWords(this.#name, reply), length);
  }

  /** As in the note `statementRan`. Outside a transaction, what came before an error stays. */
  #doneBy(reply: Doc, inTransaction: boolean): string {
    const words = replyWords(this.#name, reply);
    if (words.startsWith('error ') && (inTransaction || this.#changes === 0)) return '';
    if (words === 'COMMIT' || words === 'ROLLBACK') return words;
    if (this.#parsed.waits === true && words === 'nothing') return 'NOTHING';
    return this.#parsed.isWrite ? `CHANGED ${this.#changes}` : 'FOUND';
  }
}

/** A TTL index has removed the document just now. */
export function traceExpiry(namespace: string, doc: Doc): void {
  simulator()?.tracer?.expired(keyOf(namespace, doc), textOf(doc) ?? '', 0);
}

/** `shop.orders:7` */
function keyOf(namespace: string, doc: Doc): string {
  return `${namespace}:${toJson(doc.get('_id') ?? null).replace(/^"|"$/g, '')}`;
}

function textOf(doc: Doc | null): string | null {
  return doc === null ? null : cut(toJson(doc));
}
