/**
 * Keeps the requests that come during a hand-over. A client that is refused then waits before it asks again.
 * One that is refused after the hand-over learns the new leader, and asks it at once.
 */

/** Further requests go to the replica, which refuses them. */
const bytesMax = 4 * 1024 * 1024;

export class HeldRequests {
  #held: (() => void)[] | null = null;
  #bytes = 0;

  begin(): void {
    this.#held ??= [];
  }

  /** Delivers a request now, or at `release`. */
  pass(bytes: number, deliver: () => void): void {
    if (this.#held === null || this.#bytes + bytes > bytesMax) return deliver();
    this.#bytes += bytes;
    this.#held.push(deliver);
  }

  release(): void {
    const held = this.#held ?? [];
    [this.#held, this.#bytes] = [null, 0];
    for (const deliver of held) deliver();
  }
}
