/**
 * Lets a process make only a few connections to one address at a time. With hundreds of clients, it could
 * finish no handshake in time otherwise, and would begin them all again and again.
 */

const atOnce = 4;

export class DialQueue {
  /** The attempts for each address, in order. The first few are under way. */
  readonly #lines = new Map<string, (() => void)[]>();

  /** Calls `begin` when it is its turn. @returns ends the turn, or the wait for it */
  enter(address: string, begin: () => void): () => void {
    const line = this.#lines.get(address) ?? [];
    this.#lines.set(address, line);
    if (line.push(begin) <= atOnce) begin();
    return () => {
      const at = line.indexOf(begin);
      if (at < 0) return;
      line.splice(at, 1);
      if (line.length === 0) this.#lines.delete(address);
      else if (at < atOnce) line[atOnce - 1]?.();
    };
  }
}
