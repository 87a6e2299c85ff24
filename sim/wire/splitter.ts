/** Recognises the protocol of a connection, and splits what its ends write into parts. */
import { joined } from './bytes.ts';
import { formatChunk } from './format.ts';
import type { Exchange } from './http-messages.ts';
import { HttpMessages, isStartOfHttp } from './http-messages.ts';
import { formatMongodb, isMongodb } from '../servers/mongodb/wire.ts';
import type { Part } from './part.ts';
import { formatPostgres, isStartOfPostgres } from '../servers/postgres/wire.ts';
import { formatRedis } from '../servers/redis/wire.ts';
import { WebSocketMessages } from './websocket.ts';

const TEXT_MAX = 2_000;
const decoder = new TextDecoder();

export class Splitter {
  #first: 'http' | 'postgres' | 'mongodb' | 'redis' | 'other' | null = null;
  readonly #exchange: Exchange = { methods: [], upgrade: null };
  /** The server's, then the client's. */
  readonly #http = [new HttpMessages(this.#exchange), new HttpMessages(this.#exchange)] as const;
  readonly #frames = [new WebSocketMessages(), new WebSocketMessages()] as const;

  get protocol(): 'http' | 'websocket' | 'postgres' | 'mongodb' | 'redis' | 'other' {
    return this.#exchange.upgrade ?? this.#first ?? 'other';
  }

  /** Whether a built-in server tells the requests in it, and leaves out those of its handshake. */
  get hasHandshake(): boolean {
    return this.#first === 'postgres' || this.#first === 'mongodb';
  }

  split(isClient: boolean, chunks: readonly Uint8Array[]): readonly Part[] {
    const data = joined(chunks);
    if (data.length === 0) return [];
    this.#first ??= protocolOf(data);
    const side = isClient ? 1 : 0;
    const parts = this.protocol === 'http' ? this.#http[side].read(data) : [];
    // Another protocol may begin right after the head that agrees to it.
    const at = parts.at(-1)?.to ?? 0;
    if (this.protocol === 'http' || at === data.length) return parts;
    const rest = data.subarray(at);
    const more: readonly Part[] =
      this.protocol === 'websocket'
        ? this.#frames[side].read(rest)
        : [{ form: 'bytes', from: 0, to: rest.length, text: this.textOf(rest, isClient) }];
    return [...parts, ...more.map((part) => ({ ...part, from: part.from + at, to: part.to + at }))];
  }

  /** A chunk that has no parts of its own. */
  textOf(data: Uint8Array, isClient: boolean): string {
    if (this.protocol === 'postgres') return formatPostgres(data, isClient) ?? '';
    // Its monitors greet the server all the time.
    if (this.protocol === 'mongodb')
      return /^command (?!hello|ismaster).*/i.exec(formatMongodb(data, isClient) ?? '')?.[0] ?? '';
    const words = this.protocol === 'redis' ? formatRedis(startOf(data), isClient) : null;
    return words === null || words === '' ? formatChunk(data) : words;
  }
}

function protocolOf(first: Uint8Array): 'http' | 'postgres' | 'mongodb' | 'redis' | 'other' {
  if (isStartOfHttp(first)) return 'http';
  if (isStartOfPostgres(first)) return 'postgres';
  if (isMongodb(first)) return 'mongodb';
  return formatRedis(startOf(first), true) === null ? 'other' : 'redis';
}

function startOf(data: Uint8Array): string {
  return decoder.decode(data.subarray(0, TEXT_MAX));
}
