/** The fsyncs of a host, with callbacks in place of tokens. */
import type { Disk, DiskError, FileHandle } from '../ports.ts';

/** Called once, when a sync has ended. With an error nothing may be assumed durable. */
export type Done = (error: DiskError | null) => void;

export class Syncs {
  readonly #disk: Disk;
  #lastToken = 0;
  readonly #inFlight = new Map<number, Done>();

  constructor(disk: Disk) {
    this.#disk = disk;
  }

  file(file: FileHandle, done: Done): void {
    this.#disk.fsync(file, this.#tokenOf(done));
  }

  folder(folder: string, done: Done): void {
    this.#disk.fsyncFolder(folder, this.#tokenOf(done));
  }

  ended(token: number, error: DiskError | null): void {
    const done = this.#inFlight.get(token);
    this.#inFlight.delete(token);
    done?.(error);
  }

  #tokenOf(done: Done): number {
    this.#lastToken += 1;
    this.#inFlight.set(this.#lastToken, done);
    return this.#lastToken;
  }
}

/**
 * Starts a sync for each item. Calls `done` with the first error when all have ended, and at once if there
 * are no items.
 */
export function syncAll<T>(items: readonly T[], start: (item: T, done: Done) => void, done: Done): void {
  let left = items.length + 1;
  let firstError: DiskError | null = null;
  const ended: Done = (error) => {
    firstError ??= error;
    left -= 1;
    if (left === 0) done(firstError);
  };
  for (const item of items) start(item, ended);
  ended(null);
}
