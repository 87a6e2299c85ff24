/** The messages of connections: one segment in each datagram. */
import { mixed } from '../digest.ts';

/** The data of a stream: bytes, or whole messages. Both are counted, cut and joined in the same way. */
export type Data = Uint8Array | readonly unknown[];

/** A part of a stream. */
export interface Piece<D extends Data = Uint8Array> {
  /** The amount of data before it. The end of the stream counts as one. */
  readonly seq: number;
  readonly data: D | null;
  /** The stream ends after `data`. */
  readonly fin: boolean;
}

export function endOf({ seq, data, fin }: Piece<Data>): number {
  return seq + (data?.length ?? 0) + (fin ? 1 : 0);
}

/**
 * `connect` requests a connection, `accept` answers, and the first `data` after that opens it for both ends.
 * `data` also acknowledges, `probe` asks for an acknowledgement, and `reset` breaks the connection.
 */
export type SegmentType = 'connect' | 'accept' | 'data' | 'probe' | 'reset';

/** One datagram of a connection. */
export interface Segment<D extends Data = Uint8Array> extends Piece<D> {
  readonly type: SegmentType;
  /** Ports of the sender and of the receiver. */
  readonly from: number;
  readonly to: number;
  /** Distinguishes a connection from earlier ones between the same ports. */
  readonly connection: number;
  /** Whether its sender has requested the connection. Only descriptions need it. */
  readonly isFromClient: boolean;
  /** Everything before this was received. */
  readonly ack: number;
  /** How much more data the sender accepts. */
  readonly room: number;
}

/** Whether a message of the world is a segment. Processes may also send other messages. */
export function isSegment(message: unknown): message is Segment {
  return typeof message === 'object' && message !== null && 'connection' in message && 'seq' in message;
}

export function digestOfSegment<D extends Data>(segment: Segment<D>, digestOf: (data: D) => number): number {
  let h = mixed(segment.type.charCodeAt(0), segment.from);
  h = mixed(mixed(h, segment.to), segment.seq | 0);
  h = mixed(mixed(h, segment.ack | 0), segment.fin ? 1 : 0);
  return segment.data === null ? h : mixed(h, digestOf(segment.data));
}

/** A segment is digested when it arrives, and again for each copy. */
const digests = new WeakMap<Uint8Array, number>();
/** Less data is digested faster than it is remembered. */
const REMEMBERED_BYTES_MIN = 1024;

export function digestOfBytes(data: Uint8Array): number {
  if (data.length < REMEMBERED_BYTES_MIN) return digestAnew(data);
  let digest = digests.get(data);
  if (digest === undefined) digests.set(data, (digest = digestAnew(data)));
  return digest;
}

function digestAnew(data: Uint8Array): number {
  const { length } = data;
  let h = length;
  let i = 0;
  for (const end = length - 3; i < end; i += 4) {
    const word =
      (data[i] as number) |
      ((data[i + 1] as number) << 8) |
      ((data[i + 2] as number) << 16) |
      ((data[i + 3] as number) << 24);
    h = mixed(h, word);
  }
  for (; i < length; i += 1) h = mixed(h, data[i] as number);
  return h;
}
