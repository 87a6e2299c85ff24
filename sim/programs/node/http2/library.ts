/**
 * Node's library for HTTP/2 provides its binding with callbacks, and arrays through which both exchange
 * numbers.
 */
import type { Http2Session } from './session.ts';
import type { Http2Stream } from './stream.ts';

export interface Library {
  /** Callbacks. `this` is the session or the stream. */
  failed: (this: Http2Session, error: number) => void;
  settings: (this: Http2Session) => void;
  ping: (this: Http2Session, payload: Uint8Array) => void;
  headers: (
    this: Http2Session,
    stream: Http2Stream,
    id: number,
    category: number,
    flags: number,
    headers: readonly string[],
    sensitive: readonly string[],
  ) => void;
  notSent: (this: Http2Session, id: number, type: number, code: number) => void;
  goaway: (this: Http2Session, code: number, lastId: number, data: Uint8Array | undefined) => void;
  altsvc: (this: Http2Session, id: number, origin: string, service: string) => void;
  origin: (this: Http2Session, origins: readonly string[]) => void;
  wantsTrailers: (this: Http2Stream) => void;
  /** @returns false: the program does not know the stream */
  closed: (this: Http2Stream, code: number) => boolean;

  readonly settingsBuffer: Uint32Array;
  readonly optionsBuffer: Uint32Array;
  readonly sessionState: Float64Array;
  readonly streamState: Float64Array;
  /** @returns the settings in the buffer, as a frame holds them */
  readonly packSettings: () => Uint8Array;
}

/** Options of a session, and their places in the array. The last place tells which are set. */
const options = {
  promisesMax: 1,
  blockMax: 2,
  peerStreamsMax: 3,
  headersMax: 5,
  pingsMax: 6,
  settingsMax: 7,
  memoryMb: 8,
  settingsPerFrameMax: 9,
} as const;
const defaults: Limits = {
  promisesMax: 200,
  blockMax: 65_536,
  peerStreamsMax: 100,
  headersMax: 128,
  pingsMax: 10,
  settingsMax: 10,
  memoryMb: 10,
  settingsPerFrameMax: 32,
};

export type Limits = { readonly [O in keyof typeof options]: number };

export function limitsIn(array: Uint32Array): Limits {
  const flags = array.at(-1)!;
  const own = Object.entries(options).filter(([, at]) => (flags & (1 << at)) !== 0);
  return { ...defaults, ...Object.fromEntries(own.map(([name, at]) => [name, array[at]!])) };
}
