/**
 * The changes that survive a crash. A change is visible at once, and durable only after the next flush. The
 * disk decides how long that takes; the entries stay with the simulator, where no damage reaches them.
 */
import { decode, encode } from '../values/codec.ts';
import type { Doc } from '../values/value.ts';

/** `storage.journal.commitIntervalMs` */
const FLUSH_MS = 100;

/** The journal of a moment: its first entries are still the same, and `rest` has those that were cut off. */
export interface Mark {
  common: number;
  rest: readonly Uint8Array[];
}

export class Journal {
  /** Hears of the newest entry that has become durable. */
  onDurable: ((entry: Doc) => void) | null = null;
  readonly #durable: Uint8Array[];
  readonly #sync: () => Promise<void>;
  readonly #pending: Doc[] = [];
  /** The entries that wait for the disk. */
  #writing: Doc[] = [];
  readonly #marks = new Set<Mark>();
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

  mark(): Mark {
    const mark = { common: this.#durable.length + this.#writing.length + this.#pending.length, rest: [] };
    this.#marks.add(mark);
    return mark;
  }

  forget(mark: Mark): void {
    this.#marks.delete(mark);
  }

  /** Makes the journal what it was at the mark. All of that is durable at once. */
  returnTo(mark: Mark): void {
    this.#store([...this.#writing.splice(0), ...this.#takePending()]);
    const { common, rest } = mark;
    const cut = this.#durable.splice(common);
    for (const other of this.#marks) {
      if (other.common <= common) continue;
      other.rest = [...cut.slice(0, other.common - common), ...other.rest];
      other.common = common;
    }
    for (const bytes of rest) this.#durable.push(bytes);
    mark.common = this.#durable.length;
    mark.rest = [];
  }

  async #write(): Promise<void> {
    if (this.#pending.length === 0) return;
    this.#writing = this.#takePending();
    await this.#sync();
    this.#store(this.#writing.splice(0));
  }

  #takePending(): Doc[] {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    return this.#pending.splice(0);
  }

  #store(entries: readonly Doc[]): void {
    for (const entry of entries) this.#durable.push(encode(entry));
    if (entries.length > 0) this.onDurable?.(entries.at(-1)!);
  }
}
