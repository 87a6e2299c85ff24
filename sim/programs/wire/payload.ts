/** A body or a message that a program sends, and what the readers of all protocols share. */
import type { BrokerCommand } from './broker.ts';

export interface Payload {
  readonly data: Uint8Array;
  readonly transport: 'HTTP' | 'WebSocket' | 'TCP' | 'UDP' | 'gRPC' | 'net/rpc' | 'broker';
  /** The path and the query of its request, or of its WebSocket. Empty: the transport has none. */
  readonly route: string;
  /** A request of HTTP or gRPC and its response have the same number within their connection. */
  readonly exchange: number | null;
  readonly isResponse: boolean;
  /** Whether a WebSocket has sent it as binary data, and not as text. */
  readonly isBinary?: boolean;
  /** Set if a message of gRPC could not be decompressed. */
  readonly isCompressed?: true;
  /** Set if Stormglass sees only its cipher text, because the program does TLS itself, as Go does. */
  readonly isEncrypted?: true;
  /** For gRPC: how many messages its sender has sent on the same stream before it. */
  readonly place?: number;
  /**
   * Its content, if that can only be decoded together with the earlier bytes of its connection. Null: it has
   * none that matters, like the response to a call that has failed.
   */
  readonly value?: unknown;
  /** For a command to a broker: what it does. */
  readonly command?: BrokerCommand;
  /**
   * Set for a write of raw TCP that may be a message, or framing, or a part of either. These are the JSON
   * objects that end in it. They follow it as payloads of their own, with the same `data`.
   */
  readonly objects?: readonly Uint8Array[];
  /** The position of its end in the latest write. */
  readonly end: number;
}

/** Reads both directions of one connection. */
export interface Reader {
  read(isClient: boolean, data: Uint8Array): Payload[];
}

/** The reader of a protocol that was only guessed. It returns null as soon as the bytes do not fit. */
export interface GuessedReader {
  read(isClient: boolean, data: Uint8Array): Payload[] | null;
}

export function withoutExchange(transport: Payload['transport'], data: Uint8Array, end: number): Payload {
  return { data, transport, route: '', exchange: null, isResponse: false, end };
}

/** Makes one thing for the server's direction, and one for the client's. */
export function eachWay<T>(make: () => T): (isClient: boolean) => T {
  const ofServer = make();
  const ofClient = make();
  return (isClient) => (isClient ? ofClient : ofServer);
}
