/** Recognises the protocols that Go programs speak over raw TCP, and hands a connection to their readers. */
import { latin1Of } from './bytes.ts';
import { GobDecoder } from './gob.ts';
import { HashicorpStreams, isStartOfHashicorpRaft } from './hashicorp-raft.ts';
import { GobStreams, isStartOfJsonRpc, JsonRpcStreams } from './net-rpc.ts';
import { withoutExchange, type GuessedReader, type Payload, type Reader } from './payload.ts';

/** `rpc.DialHTTP` and its server exchange these two lines before the first call. */
const rpcGreeting = /^(CONNECT \S+ HTTP\/1\.0|HTTP\/1\.0 200 Connected to Go RPC)\n\n$/;
const GREETING_BYTES_MAX = 200;
/** A program with several protocols on one port, such as rqlite, first sends a few bytes that choose one. */
const PREFIX_BYTES_MAX = 64;

const encrypted: GuessedReader = {
  read: (_, data) => [{ ...withoutExchange('TCP', data, data.length), isEncrypted: true }],
};

export class GoStreams implements Reader {
  readonly #other: Reader;
  #reader: GuessedReader | null = null;
  /** What the client has sent before a protocol was recognised. Null: it is too much for a prefix. */
  #prefix: number[] | null = [];

  /** @param other reads all that is none of these protocols */
  constructor(other: Reader) {
    this.#other = other;
  }

  read(isClient: boolean, data: Uint8Array): Payload[] {
    if (data.length === 0 || (this.#reader === null && isGreeting(data))) return [];
    const hasPrefix = this.#reader === null && isClient && this.#beginsAfterOneByte(data);
    if (hasPrefix) {
      this.#prefix?.push(data[0]!);
      return this.read(isClient, data.subarray(1)).map((one) => ({ ...one, end: one.end + 1 }));
    }
    this.#reader ??= this.#readerFor(isClient, data);
    const found = this.#reader?.read(isClient, data) ?? null;
    if (found !== null) return found;
    const isTooLong = (this.#prefix?.length ?? 0) + data.length > PREFIX_BYTES_MAX;
    if (this.#reader !== null || isTooLong) this.#prefix = null;
    else if (isClient) this.#prefix?.push(...data);
    this.#reader = null;
    return this.#other.read(isClient, data);
  }

  #beginsAfterOneByte(data: Uint8Array): boolean {
    return this.#prefix?.length === 0 && isStartOfHashicorpRaft(data.subarray(1));
  }

  #readerFor(isClient: boolean, data: Uint8Array): GuessedReader | null {
    const prefix = this.#prefix ?? [];
    // The prefix may name a Raft group, as the query of a request may.
    const query = prefix.length === 0 ? '' : `?prefix=${prefix.join('-')}`;
    if (isClient && this.#prefix !== null) {
      if (isStartOfTls(data)) return encrypted;
      if (isStartOfHashicorpRaft(data)) return new HashicorpStreams(query);
      if (isStartOfJsonRpc(data)) return new JsonRpcStreams(query);
    }
    // Some programs begin a new stream of gob for each message, after its length.
    return new GobDecoder().beginsStream(data) ? new GobStreams(query) : null;
  }
}

function isGreeting(data: Uint8Array): boolean {
  return data.length <= GREETING_BYTES_MAX && rpcGreeting.test(latin1Of(data));
}

/** A record of the handshake, which holds a ClientHello (RFC 8446, sections 4 and 5.1). */
function isStartOfTls(data: Uint8Array): boolean {
  return data[0] === 22 && data[1] === 3 && data[5] === 1;
}
