/**
 * An open file of a member. Both the member and the journal's checkpoints sync it.
 *
 * It has one fsync in flight at a time, and keeps the first error. A kernel reports a failed write only once,
 * so a second fsync would succeed without the bytes (Rebello and others, "Can Applications Recover from fsync
 * Failures?", ATC 2020).
 */
import type { Disk, DiskError, FileHandle } from '../ports.ts';
import type { Done } from './syncs.ts';

export type StartSync = (file: FileHandle, done: Done) => void;

export class MemberFile {
  readonly handle: FileHandle;
  path: string;
  /** The journal holds bytes of this file up to here. */
  journaledEnd = 0;
  /** The member has removed it, so its bytes need no checkpoint. */
  isRemoved = false;
  error: DiskError | null = null;

  readonly #disk: Disk;
  readonly #startSync: StartSync;
  /** Fsyncs of the file itself have covered it up to here. */
  #syncedEnd = 0;
  #running: { readonly end: number; readonly waiting: Done[] } | null = null;
  #next: Done[] = [];
  #closes = false;

  constructor(disk: Disk, startSync: StartSync, handle: FileHandle, path: string) {
    this.#disk = disk;
    this.#startSync = startSync;
    this.handle = handle;
    this.path = path;
  }

  /** Makes all bytes durable that were written so far. */
  sync(done: Done): void {
    this.#next.push(done);
    this.#continue();
  }

  /**
   * Makes the first `end` bytes durable. It starts an fsync only if none covers them, so it may call `done`
   * at once.
   */
  syncUpTo(end: number, done: Done): void {
    if (this.error !== null || end <= this.#syncedEnd) done(this.error);
    else if (this.#running !== null && end <= this.#running.end) this.#running.waiting.push(done);
    else this.sync(done);
  }

  /** Makes the file independent of the journal. It may call `done` at once. */
  checkpoint(done: Done): void {
    if (this.isRemoved) done(null);
    else this.syncUpTo(this.journaledEnd, done);
  }

  /** Closes the file after a last checkpoint, once no fsync of it is in flight. */
  close(): void {
    // A later checkpoint finds the error, and keeps the journal.
    this.checkpoint(() => {});
    this.#closes = true;
    this.#continue();
  }

  #continue(): void {
    if (this.#running !== null) return;
    if (this.#next.length > 0) this.#start();
    else if (this.#closes) {
      this.#closes = false;
      this.#disk.close(this.handle);
    }
  }

  #start(): void {
    const running = { end: this.#disk.size(this.handle), waiting: this.#next };
    this.#running = running;
    this.#next = [];
    this.#startSync(this.handle, (error) => {
      this.#running = null;
      this.error ??= error;
      if (this.error === null) this.#syncedEnd = running.end;
      for (const done of running.waiting) done(this.error);
      this.#continue();
    });
  }
}
