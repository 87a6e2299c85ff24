/**
 * The changes that survive a crash. A change is visible at once, and durable only after the next flush. The
 * disk decides how long that takes; the entries stay with the simulator, where no damage reaches them.
 */
import { decode, encode } from '../values/codec.ts';
import type { Doc } from '../values/value.ts';

/** `storage.journal.commitIntervalMs` */
const FLUSH_MS = 100;

export class Journal {
  readonly #durable: Uint8Array[];
  readonly #sync: () => Promise<void>;
  #pending: Doc[] = [];
  #timer: NodeJS.Timeout | undefined;
  /** Resolves when all that has left `#pending` is durable. */
  #flushed = Promise.resolve();

  /** @param durable outlives the program */
  constructor(durable: Uint8Array[], sync: () => Promise<void>) {
    this.#durable = durable;
    this.#sync = sync;
  }

  entries(): Doc[] {
    return this.#durable.map((bytes) => decode(bytes));
  }

  /** For a set-up, whose sessions mean nothing to a run. */
  withoutReceipts(): Uint8Array[] {
    return this.entries().map((entry) => encode(new Map([...entry].filter(([name]) => name !== 'receipt'))));
  }

  append(entry: Doc): void {
    this.#pending.push(entry);
    this.#timer ??= setTimeout(() => void this.flush(), FLUSH_MS);
  }

  /** Resolves when all earlier entries are durable. */
  flush(): Promise<void> {
    return (this.#flushed = this.#flushed.then(() => this.#write()));
  }

  async #write(): Promise<void> {
    const entries = this.#pending;
    if (entries.length === 0) return;
    this.#pending = [];
    clearTimeout(this.#timer);
    this.#timer = undefined;
    await this.#sync();
    for (const entry of entries) this.#durable.push(encode(entry));
  }
}
