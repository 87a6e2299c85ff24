/** Finds the messages that programs pass each other through the channels, lists and streams of Redis. */
import type { Broker, BrokerCommand, Words } from '../../../wire/broker.ts';
import { joined } from '../../../wire/bytes.ts';

export const broker: Broker = { newReader: (isClient) => new WordReader(isClient), meaningOf };

const LINE_FEED = 0x0a;
const decoder = new TextDecoder();
const encoder = new TextEncoder();

function meaningOf(words: readonly Uint8Array[]): BrokerCommand {
  const texts = (from: number, to?: number): string[] =>
    words.slice(from, to).map((word) => decoder.decode(word));
  const [name = '', channel = ''] = texts(0, 2);
  const command = name.toUpperCase();
  if (/^(S?PUBLISH|[LR]PUSHX?)$/.test(command))
    return { posts: words.slice(2).map((data) => ({ channel, data })) };
  // An entry of a stream may have other fields beside the message, such as its sender.
  const longest = words.slice(2).reduce((a, b) => (b.length >= a.length ? b : a), new Uint8Array());
  if (command === 'XADD') return { posts: [{ channel, data: longest }] };
  if (/^S?SUBSCRIBE$/.test(command)) return { reads: texts(1) };
  if (command === 'PSUBSCRIBE') return { patterns: texts(1).map(expressionOf) };
  if (/^B[LR]POP$/.test(command)) return { reads: texts(1, -1) };
  if (/^([LR]POP|B?RPOPLPUSH|B?LMOVE)$/.test(command)) return { reads: [channel] };
  if (!command.startsWith('XREAD')) return {};
  // The keys follow the word STREAMS, and then comes an id for each.
  const rest = texts(texts(0).findIndex((word) => word.toUpperCase() === 'STREAMS') + 1);
  return { reads: rest.slice(0, rest.length / 2) };
}

/** Of the patterns of Redis, only `*` and `?` are usual in the names of channels. */
function expressionOf(pattern: string): string {
  const escaped = pattern.replace(/[^\w*?]/g, '\\$&');
  return `^${escaped.replaceAll('*', '.*').replaceAll('?', '.')}$`;
}

/**
 * Of a client, it returns the words of each command. Of the server, it returns each text of a reply alone,
 * however deep it is nested (https://redis.io/docs/latest/develop/reference/protocol-spec/).
 */
class WordReader {
  readonly #isClient: boolean;
  /** The beginning of a line or a text whose end is still to come. */
  #rest: Uint8Array = new Uint8Array();
  /** The words of the open command, and how many it has in all. */
  #words: Uint8Array[] = [];
  #count = 1;

  constructor(isClient: boolean) {
    this.#isClient = isClient;
  }

  read(chunk: Uint8Array): Words[] {
    const data = joined([this.#rest, chunk]);
    const found: Words[] = [];
    let at = 0;
    for (let next = data.indexOf(LINE_FEED) + 1; next > 0; next = data.indexOf(LINE_FEED, at) + 1) {
      const line = decoder.decode(data.subarray(at, next)).trim();
      const length = /^\$\d+$/.test(line) ? Number(line.slice(1)) : null;
      const end = length === null ? next : next + length + 2;
      if (end > data.length) break;
      if (length !== null) this.#words.push(data.subarray(next, next + length));
      else if (this.#isClient) this.#begin(line);
      if (this.#words.length >= this.#count)
        found.push({ words: this.#words.splice(0), to: end - this.#rest.length });
      at = end;
    }
    this.#rest = data.subarray(at);
    return found;
  }

  /** A command is a list of texts, or else one line of words. */
  #begin(line: string): void {
    const isList = line.startsWith('*');
    this.#words = isList ? [] : line.split(' ').map((word) => encoder.encode(word));
    this.#count = Math.max(1, isList ? Number(line.slice(1)) : this.#words.length);
  }
}
