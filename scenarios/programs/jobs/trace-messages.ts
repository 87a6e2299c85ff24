/** Describes the messages in a trace of programs: their connections, and what they say. */
import type { Codec } from '../../../core/ports.ts';
import { oneLine } from '../../../reports/words/visible-text.ts';
import { isSegment, type Segment } from '../../../sim/streams/segment.ts';
import { Splitter } from '../../../sim/programs/wire/splitter.ts';
import type { SentMessage } from '../../../sim/observer.ts';

export interface TracedMessage {
  /** `2>0 #4 GET /15  [conn 3]` */
  readonly text: string;
  /** An acknowledgement, or a probe that asks for one. */
  readonly isAck: boolean;
  /** The same for its retransmissions. Null: it has no data. */
  readonly identity: string | null;
}

interface Connection {
  /** From 1, in the order in which connections begin. */
  readonly number: number;
  readonly splitter: Splitter;
}

const TEXT_MAX = 160;

export class TraceMessages {
  readonly #codec: Codec;
  readonly #connections = new Map<string, Connection>();
  /** The decoded WebSocket frames of data, by its identity; empty for other protocols. */
  readonly #frames = new Map<string, string>();

  constructor(codec: Codec) {
    this.#codec = codec;
  }

  /** Call it for all messages, in the order in which they are sent. */
  read({ from, to, number, message }: SentMessage): TracedMessage {
    const name = `${from}>${to} #${number}`;
    const words = this.#codec.describe?.(message) ?? '';
    if (!isSegment(message)) return { text: `${name} ${words}`, isAck: false, identity: null };
    const { isFromClient, type, data, fin, seq } = message;
    const connection = this.#connectionOf(`${isFromClient ? from : to} ${message.connection}`);
    const identity = data === null ? null : `${connection.number} ${isFromClient} ${seq}`;
    if (identity !== null && !this.#frames.has(identity))
      this.#frames.set(identity, framesIn(message, connection.splitter));
    const frames = this.#frames.get(identity ?? '') ?? '';
    const text = `${name} ${frames || words || `${data?.length} bytes`}  [conn ${connection.number}]`;
    return { text, identity, isAck: type === 'probe' || (type === 'data' && data === null && !fin) };
  }

  #connectionOf(key: string): Connection {
    const { size } = this.#connections;
    const connection = this.#connections.get(key) ?? { number: size + 1, splitter: new Splitter() };
    this.#connections.set(key, connection);
    return connection;
  }
}

/** Frames may be masked or compressed, so a segment alone cannot be read. */
function framesIn({ isFromClient, data, fin }: Segment, splitter: Splitter): string {
  const parts = splitter.split(isFromClient, [data!]);
  if (splitter.protocol !== 'websocket' || parts.length === 0) return '';
  return `${oneLine(parts.map(({ text }) => text).join('; '), TEXT_MAX)}${fin ? ' and closes' : ''}`;
}
