/**
 * Reads and writes a shared socket for one handle of a program. Writes that do not fit wait here, and are
 * lost if the program ends.
 */
import type { Parcel, SharedSocket } from '../../network/shared-socket.ts';
import type { Request, Surroundings } from '../handles/handle.ts';

/** The size of libuv's buffer for reads. */
const READ_BYTES = 65_536;

/** The handle, as its transfer sees it. */
export interface Reader {
  wantsData(): boolean;
  /** The result of one read. */
  receive(parcels: readonly Parcel[]): void;
  /** @param status the number of the end, or of an error */
  receiveEnd(status: number): void;
  soon(callback: () => void): void;
}

interface Write {
  readonly request: Request;
  parcel: Parcel;
}

export class Transfer {
  readonly socket: SharedSocket;
  readonly #around: Surroundings;
  readonly #reader: Reader;
  readonly #release: () => void;
  readonly #writes: Write[] = [];
  #isAwake = false;

  constructor(around: Surroundings, socket: SharedSocket, reader: Reader) {
    this.socket = socket;
    this.#around = around;
    this.#reader = reader;
    const release = socket.hold(() => this.wake());
    this.#release = around.guest.sockets.own(() => {
      release();
      for (const { parcel } of this.#writes) parcel.passed?.release();
    });
  }

  get isWriting(): boolean {
    return this.#writes.length > 0;
  }
  get waitingBytes(): number {
    return this.#writes.reduce((sum, { parcel }) => sum + parcel.data.length, 0);
  }

  /** @returns the number of an error; 0: none; null: the request completes later */
  write(request: Request, parcel: Parcel): number | null {
    // The code around `process.exit` still runs. An error would block the stream for the listeners of `exit`.
    if (this.#around.guest.hasEnded) {
      parcel.passed?.release();
      return 0;
    }
    const write = { request, parcel };
    const status = this.#writes.length === 0 ? this.#try(write) : null;
    if (status === null) this.#writes.push(write);
    return status;
  }

  close(): void {
    this.#release();
    for (const { request } of this.#writes.splice(0))
      this.#reader.soon(() => request.oncomplete(this.#around.code('ECANCELED')));
  }

  /** Schedules a turn, if there may be something to do. */
  wake(): void {
    if (this.#isAwake || (this.#writes.length === 0 && !this.#canRead)) return;
    this.#isAwake = true;
    this.#reader.soon(() => this.#moveData());
    // In a callback of its own, because the ticks that follow from the data come first.
    this.#reader.soon(() => this.#emitEnd());
  }

  get #canRead(): boolean {
    return this.#reader.wantsData() && (this.socket.hasData || this.socket.ending !== null);
  }

  #moveData(): void {
    this.#isAwake = false;
    while (this.#reader.wantsData() && this.socket.hasData)
      this.#reader.receive(this.socket.read(READ_BYTES));
    while (this.#writes.length > 0) {
      const status = this.#try(this.#writes[0]!);
      if (status === null) return;
      this.#writes.shift()!.request.oncomplete(status);
    }
  }

  #emitEnd(): void {
    const { hasData, ending } = this.socket;
    if (this.#canRead && !hasData) this.#reader.receiveEnd(this.#around.code(ending!));
  }

  /** @returns as `write` does */
  #try(write: Write): number | null {
    const { data, request, passed } = write.parcel;
    const written = this.socket.write(write.parcel);
    if (written === null) {
      passed?.release();
      return this.#around.code('EPIPE');
    }
    if (written === data.length) return 0;
    if (written > 0) write.parcel = { data: data.subarray(written), request };
    return null;
  }
}
