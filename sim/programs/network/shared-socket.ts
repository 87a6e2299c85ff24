/**
 * Sockets that several processes may hold: the ends of pipes, and connections that were sent to another
 * process. A socket closes with its last holder.
 */
import type { Connection } from '../../streams/connection.ts';

/** The default size of a Unix socket's buffer on Linux. Node's pipes are such sockets. */
const PIPE_BYTES = 212_992;

/** A socket on its way to another process. */
export interface Passed {
  readonly socket: SharedSocket;
  /** The addresses of both ends; null: it is not a TCP socket. */
  readonly ends: object | null;
  readonly release: () => void;
}

/** The data of one write. */
export interface Parcel {
  readonly data: Uint8Array;
  /** In a recorded run, the request for which it was written. */
  readonly request?: string | undefined;
  readonly passed?: Passed | undefined;
}

export abstract class SharedSocket {
  /** The name of the error that follows the data: `EOF` is the usual end. Null: more may come. */
  ending: string | null = null;
  protected isClosed = false;
  protected readonly unread: Parcel[] = [];
  readonly #holders = new Set<{ readonly wake: () => void }>();

  /** @returns the number of bytes that fit; null: the other end is closed */
  abstract write(parcel: Parcel): number | null;
  /** Ends the writing side, for all holders. */
  abstract shutdown(): void;
  protected abstract took(length: number): void;
  protected abstract closes(): void;

  /**
   * @param wake called when there may be data or room. It must call no code of a program
   * @returns a function that releases the socket; more calls do nothing
   */
  hold(wake: () => void = () => {}): () => void {
    const holder = { wake };
    this.#holders.add(holder);
    return () => {
      if (!this.#holders.delete(holder) || this.#holders.size > 0) return;
      this.isClosed = true;
      for (const { passed } of this.unread.splice(0)) passed?.release();
      this.closes();
    };
  }

  get hasData(): boolean {
    return this.unread.length > 0;
  }

  /** Takes the oldest parcels, up to this many bytes. */
  read(length: number): readonly Parcel[] {
    const parcels: Parcel[] = [];
    let left = length;
    while (left > 0 && this.hasData) {
      const parcel = this.unread.shift()!;
      const { data, request } = parcel;
      if (data.length > left) this.unread.unshift({ data: data.subarray(left), request });
      parcels.push({ ...parcel, data: data.subarray(0, left) });
      left -= Math.min(left, data.length);
    }
    if (left < length) this.took(length - left);
    return parcels;
  }

  protected arrives(parcel: Parcel): void {
    this.unread.push(parcel);
    this.wake();
  }
  protected ends(ending: string): void {
    this.ending ??= ending;
    this.wake();
  }
  protected wake(): void {
    for (const { wake } of [...this.#holders]) wake();
  }
}

export class PipeEnd extends SharedSocket {
  #peer: PipeEnd = this;
  #unreadBytes = 0;

  static pair(): readonly [PipeEnd, PipeEnd] {
    const [one, other] = [new PipeEnd(), new PipeEnd()];
    one.#peer = other;
    other.#peer = one;
    return [one, other];
  }

  override write(parcel: Parcel): number | null {
    const peer = this.#peer;
    if (peer.isClosed || peer.ending !== null) return null;
    const data = parcel.data.subarray(0, PIPE_BYTES - peer.#unreadBytes);
    peer.#unreadBytes += data.length;
    if (data.length > 0) peer.arrives({ ...parcel, data });
    return data.length;
  }
  override shutdown(): void {
    this.#peer.ends('EOF');
  }
  protected override took(length: number): void {
    this.#unreadBytes -= length;
    this.#peer.wake();
  }
  protected override closes(): void {
    this.shutdown();
  }
}

/** The names of the errors with which connections break. */
export const brokenCodes = {
  refused: 'ECONNREFUSED',
  reset: 'ECONNRESET',
  'timed-out': 'ETIMEDOUT',
  unreachable: 'EHOSTUNREACH',
} as const;

export class SharedConnection extends SharedSocket {
  readonly connection: Connection;
  readonly isAccepted: boolean;

  /** @param unread what its first holder had not read: data, or the name of an error */
  constructor(connection: Connection, isAccepted: boolean, unread: readonly (Uint8Array | string)[]) {
    super();
    this.connection = connection;
    this.isAccepted = isAccepted;
    for (const what of unread)
      if (typeof what === 'string') this.ends(what);
      else this.arrives({ data: what });
    connection.events = {
      connected() {},
      data: (data) => this.arrives({ data }),
      ended: () => this.ends('EOF'),
      drained: () => this.wake(),
      closed: (why) => this.ends(why === null ? 'EOF' : brokenCodes[why]),
    };
  }

  override write({ data }: Parcel): number | null {
    const { connection } = this;
    if (!connection.isOpen) return null;
    if (!connection.hasRoom) return 0;
    connection.write(data);
    return data.length;
  }
  override shutdown(): void {
    this.connection.end();
  }
  protected override took(length: number): void {
    this.connection.consumed(length);
  }
  protected override closes(): void {
    this.connection.close();
  }
}
