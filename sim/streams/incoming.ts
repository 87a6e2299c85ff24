/**
 * The receive buffer of a connection. Pieces that arrive early wait for the ones before them, and unread data
 * takes up space.
 */
import { WINDOW } from './outgoing.ts';
import { endOf } from './segment.ts';
import type { Data, Piece } from './segment.ts';

export class Incoming<D extends Data> {
  /** Everything before this has arrived. */
  next: number;
  readonly #early = new Map<number, Piece<D>>();
  #unread = 0;
  hasEnded = false;

  constructor(start: number) {
    this.next = start;
  }

  get hasGap(): boolean {
    return this.#early.size > 0;
  }

  get unread(): number {
    return this.#unread;
  }

  get room(): number {
    return Math.max(0, WINDOW - this.#unread);
  }

  /** @returns what can be read now, in order. Nothing if the piece is early or a duplicate */
  add(piece: Piece<D>): readonly Piece<D>[] {
    if (piece.seq > this.next) this.#early.set(piece.seq, piece);
    const ready: Piece<D>[] = [];
    let next = piece.seq === this.next ? piece : undefined;
    while (next !== undefined) {
      this.#early.delete(next.seq);
      this.next = endOf(next);
      this.#unread += next.data?.length ?? 0;
      this.hasEnded = next.fin;
      ready.push(next);
      next = this.hasEnded ? undefined : this.#early.get(this.next);
    }
    return ready;
  }

  /** @returns whether this freed enough space to tell the peer */
  read(length: number): boolean {
    const wasFull = this.room <= WINDOW / 2;
    this.#unread -= length;
    return wasFull && this.room > WINDOW / 2;
  }
}
