/** Flow control: how much one end may send before the other has used it (RFC 9113, section 5.2). */

/** The window of a new connection, in bytes. */
export const CONNECTION_WINDOW = 65_535;

/** The receiving side of a stream, or of a connection. */
export class Receiving {
  /** The most that the other end may send ahead. */
  size: number;
  /** Received since the last update. */
  #received = 0;
  /** … and used by the program. */
  #used = 0;

  constructor(size: number) {
    this.size = size;
  }
  get received(): number {
    return this.#received;
  }
  get window(): number {
    return this.size - this.#received;
  }
  /** A smaller window does not take back what the other end may already send. */
  resize(size: number): void {
    if (size < this.size) this.#received += size - this.size;
    this.size = size;
  }
  receive(length: number): void {
    this.#received += length;
  }
  /**
   * @returns by how much the other end may go on; 0: it is not told yet. nghttp2 waits until half of the
   *   window is used
   */
  use(length: number): number {
    this.#used += length;
    const update = Math.min(this.#used, this.#received);
    if (update <= 0 || update < this.size / 2) return 0;
    this.#received -= update;
    this.#used -= update;
    return update;
  }
}
