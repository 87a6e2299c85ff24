/** With overrides: lets a transaction wait until others have ended. */

const TURN_MS = 1_000;

export class Turns {
  readonly #waiting = new Set<() => void>();

  /** @returns false if no transaction has ended for too long */
  next(): Promise<boolean> {
    return new Promise((resolve) => {
      const end = (isInTime = true): void => {
        clearTimeout(timer);
        this.#waiting.delete(end);
        resolve(isInTime);
      };
      const timer = setTimeout(() => end(false), TURN_MS);
      this.#waiting.add(end);
    });
  }

  transactionEnded(): void {
    for (const end of this.#waiting) end();
  }
}
