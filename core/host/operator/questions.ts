/** Waits for the answers to questions, each for a limited time. */

export class Questions<Key, Answer> {
  readonly #open = new Map<Key, (answer: Answer | null) => void>();
  #isClosed = false;

  /** @returns null if no answer comes in time, or after `close` */
  ask(key: Key, withinMs: number, send: () => void): Promise<Answer | null> {
    if (this.#isClosed) return Promise.resolve(null);
    return new Promise((resolve) => {
      const timer = setTimeout(() => this.answer(key, null), withinMs);
      this.#open.set(key, (answer) => {
        clearTimeout(timer);
        resolve(answer);
      });
      send();
    });
  }

  /** An answer that comes too late is dropped. */
  answer(key: Key, answer: Answer | null): void {
    const resolve = this.#open.get(key);
    this.#open.delete(key);
    resolve?.(answer);
  }

  close(): void {
    this.#isClosed = true;
    for (const key of [...this.#open.keys()]) this.answer(key, null);
  }
}

/** A read that is served proves a quorum, and that the replica has every write acknowledged before it. */
export const anyRead = { type: 'read', op: { f: 'get', key: 'stormglass' } } as const;
