/** Makes commits with `synchronous_commit = off` durable a little later, as PostgreSQL's WAL writer does. */
import { setTimeout as sleep } from 'node:timers/promises';

export class LogWriter {
  readonly #delayMs: number;
  readonly #flush: () => Promise<void>;
  #isDue = false;

  constructor(delayMs: number, flush: () => Promise<void>) {
    this.#delayMs = delayMs;
    this.#flush = flush;
  }

  /** Call it after a commit that has not waited for the disk. */
  async flushLater(): Promise<void> {
    if (this.#isDue) return;
    this.#isDue = true;
    await sleep(this.#delayMs);
    this.#isDue = false;
    await this.#flush();
  }
}
