/**
 * Decides when a leader runs the commands that wait, which databases call group commit. A batch costs a
 * timeout, a message to each follower and an fsync on each replica, and that is more than several commands
 * cost. So a command that arrives while others are on their way waits for those, and briefly for their
 * clients to send the next ones. A lone client never waits.
 */

/** A batch begins at most so long after the one before, also if entries take longer to commit. */
const gapMaxMs = 10;

export class Batching {
  readonly #wake: () => void;
  /** The most commands that have been at the leader at once since the last batch. */
  #expected = 0;
  #beganAtMs = -Infinity;
  #dueAtMs = -Infinity;
  #timer: NodeJS.Timeout | undefined;

  /** @param wake is called when a batch is due */
  constructor(wake: () => void) {
    this.#wake = wake;
  }

  /** If it returns true, the batch counts as begun. */
  isDue(waiting: number, uncommitted: number): boolean {
    const nowMs = performance.now();
    this.#expected = Math.max(this.#expected, waiting + uncommitted);
    const before = this.#dueAtMs;
    // Clients that answer at once need less time than the commit did.
    if (uncommitted === 0) this.#dueAtMs = Math.min(before, nowMs + (nowMs - this.#beganAtMs));
    const isDue = waiting >= this.#expected || nowMs >= this.#dueAtMs;
    if (isDue || this.#dueAtMs !== before) {
      clearTimeout(this.#timer);
      this.#timer = undefined;
    }
    if (!isDue) {
      this.#timer ??= setTimeout(() => {
        this.#dueAtMs = -Infinity;
        this.#wake();
      }, this.#dueAtMs - nowMs).unref();
      return false;
    }
    this.#expected = 0;
    this.#beganAtMs = nowMs;
    this.#dueAtMs = nowMs + gapMaxMs;
    return true;
  }
}
