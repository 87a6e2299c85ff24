/**
 * The send buffer of a connection. It cuts data into pieces that fit the peer's window, and keeps them until
 * they are acknowledged.
 */
import { endOf } from './segment.ts';
import type { Data, Piece } from './segment.ts';

export const PIECE_MAX = 65_536;
/** The greatest amount of data in flight or unread. */
export const WINDOW = 262_144;

export class Outgoing<D extends Data> {
  #written: D[] = [];
  #writtenLength = 0;
  /** The sequence number of what is sent next. */
  seq: number;
  #received: number;
  readonly #onTheirWay: Piece<D>[] = [];
  #peerRoom = WINDOW;
  #ends = false;
  #endSent = false;

  constructor(start: number) {
    this.seq = start;
    this.#received = start;
  }

  /** The amount of data that the peer has not acknowledged. */
  get unacknowledged(): number {
    return this.seq - this.#received;
  }

  /** Whether a program should go on writing. */
  get hasRoom(): boolean {
    return this.#writtenLength + this.unacknowledged < WINDOW;
  }

  /** Whether it waits for an acknowledgement, or for free space at the peer. */
  get waits(): boolean {
    return this.#onTheirWay.length > 0 || this.#writtenLength > 0;
  }

  /** Whether the peer has received everything, including the end of the stream. */
  get isDone(): boolean {
    return this.#endSent && this.#onTheirWay.length === 0;
  }

  write(data: D): void {
    this.#written.push(data);
    this.#writtenLength += data.length;
  }

  end(): void {
    this.#ends = true;
  }

  /**
   * The next piece to send; null: there is none, or no space for it.
   * @param firstPartOf how much of a write of this length may travel in one piece
   */
  next(firstPartOf: (length: number) => number): Piece<D> | null {
    const hasData = this.#writtenLength > 0;
    if (hasData ? this.unacknowledged >= Math.min(WINDOW, this.#peerRoom) : !this.#ends || this.#endSent)
      return null;
    const data = hasData ? this.#take(firstPartOf) : null;
    const fin = this.#ends && this.#writtenLength === 0;
    const piece = { seq: this.seq, data, fin };
    this.seq = endOf(piece);
    this.#endSent = fin;
    this.#onTheirWay.push(piece);
    return piece;
  }

  /** The first piece that the peer has not received. */
  get missed(): Piece<D> | undefined {
    return this.#onTheirWay[0];
  }

  /**
   * The peer has received everything before `ack`, and has `room` for more.
   * @returns whether this is progress
   */
  acknowledge(ack: number, room: number): boolean {
    // A later acknowledgement overtook it.
    if (ack < this.#received) return false;
    this.#peerRoom = room;
    if (ack === this.#received) return false;
    this.#received = ack;
    while (this.missed !== undefined && endOf(this.missed) <= ack) this.#onTheirWay.shift();
    return true;
  }

  /** Cuts a piece off the written data. */
  #take(firstPartOf: (length: number) => number): D {
    const parts: D[] = [];
    let room = PIECE_MAX;
    while (room > 0 && this.#written.length > 0) {
      const first = this.#written[0] as D;
      const length = firstPartOf(Math.min(room, first.length));
      room -= length;
      if (length === first.length) parts.push(this.#written.shift() as D);
      else {
        parts.push(partOf(first, 0, length));
        this.#written[0] = partOf(first, length);
        break;
      }
    }
    this.#writtenLength -= PIECE_MAX - room;
    return joined(parts);
  }
}

/** Bytes are not copied, because large texts are cut often. */
function partOf<D extends Data>(data: D, from: number, to?: number): D {
  return (data instanceof Uint8Array ? data.subarray(from, to) : data.slice(from, to)) as D;
}

function joined<D extends Data>(parts: readonly D[]): D {
  const [first] = parts;
  if (parts.length === 1) return first as D;
  if (!(first instanceof Uint8Array)) return parts.flat() as unknown as D;
  const all = new Uint8Array(parts.reduce((length, part) => length + part.length, 0));
  let at = 0;
  for (const part of parts as readonly unknown[] as readonly Uint8Array[]) {
    all.set(part, at);
    at += part.length;
  }
  return all as unknown as D;
}
