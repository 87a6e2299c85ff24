/**
 * The `Disk` port on a real file system. Reads and writes are synchronous and go to the page cache. An fsync
 * runs in libuv's threads, so that the process can handle messages and timers meanwhile.
 *
 * The core relies on this: a successful fsync of a file makes its bytes and its length durable; that of a
 * folder makes the names in it durable; a rename replaces its target atomically.
 */
import {
  close,
  closeSync,
  fstatSync,
  fsync,
  ftruncateSync,
  open,
  openSync,
  readdirSync,
  readSync,
  renameSync,
  statSync,
  unlinkSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { DiskError } from '../../ports.ts';
import type { Disk, FileHandle } from '../../ports.ts';
import { isFull } from './disk-advice.ts';
import { canSyncFolders } from './durable-folder.ts';
import { systemCode } from '../host-error.ts';
import { fileMode, makeOwnFolder } from './owner-only.ts';

const largeFileBytes = 4 * 1024 * 1024;
/** Node refuses to read or write 2 GiB in one call, and a snapshot may be larger. */
const bytesPerCall = 2 ** 30;

/** Called when an fsync has ended. */
export type SyncEnded = (token: number, error: DiskError | null) => void;

function diskError(error: unknown, path: string): DiskError {
  const code = systemCode(error);
  const known = isFull(error) ? 'ENOSPC' : code === 'ENOENT' || code === 'EEXIST' ? code : 'EIO';
  return new DiskError(known, `${path} (${code})`);
}

/**
 * The system frees the blocks of a removed file when its last descriptor is closed. For a large file that
 * takes long, so one of libuv's threads closes it.
 */
function removeFile(path: string): void {
  if (statSync(path).size < largeFileBytes) return unlinkSync(path);
  const file = openSync(path, 'r');
  try {
    unlinkSync(path);
  } finally {
    close(file, () => {});
  }
}

/** One replica's files below a folder. A handle is the descriptor of the open file. */
export class FileDisk implements Disk {
  readonly #root: string;
  readonly #ended: SyncEnded;
  readonly #files = new Map<FileHandle, { readonly path: string; size: number }>();
  #syncing = 0;
  #idle: (() => void) | null = null;

  /**
   * @param root an existing folder
   * @param ended called after each fsync
   */
  constructor(root: string, ended: SyncEnded) {
    this.#root = root;
    this.#ended = ended;
  }

  makeFolder(path: string): void {
    this.#try(path, () => makeOwnFolder(this.#at(path)));
  }

  list(folder: string): readonly string[] {
    try {
      return readdirSync(this.#at(folder)).sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
    } catch (error) {
      if (systemCode(error) === 'ENOENT') return [];
      throw diskError(error, folder);
    }
  }

  create(path: string): FileHandle {
    return this.#opened(path, 'wx+');
  }

  open(path: string): FileHandle {
    return this.#opened(path, 'r+');
  }

  close(file: FileHandle): void {
    const { path } = this.#file(file);
    this.#files.delete(file);
    this.#try(path, () => closeSync(file));
  }

  size(file: FileHandle): number {
    return this.#file(file).size;
  }

  read(file: FileHandle, offset: number, length: number): Uint8Array {
    const { path, size } = this.#file(file);
    if (!(offset >= 0 && length >= 0)) throw new RangeError(`read of ${length} bytes from ${offset} on`);
    const bytes = new Uint8Array(Math.max(0, Math.min(length, size - offset)));
    this.#try(path, () => {
      for (let done = 0; done < bytes.length;) {
        const read = readSync(file, bytes, done, Math.min(bytes.length - done, bytesPerCall), offset + done);
        if (read === 0) throw new DiskError('EIO', `${path} ended at ${offset + done}, not at ${size}`);
        done += read;
      }
    });
    return bytes;
  }

  append(file: FileHandle, bytes: Uint8Array, length: number): void {
    const known = this.#file(file);
    this.#try(known.path, () => {
      for (let done = 0; done < length;) {
        const written = writeSync(file, bytes, done, Math.min(length - done, bytesPerCall), known.size);
        done += written;
        known.size += written;
      }
    });
  }

  truncate(file: FileHandle, length: number): void {
    const known = this.#file(file);
    this.#try(known.path, () => ftruncateSync(file, length));
    known.size = length;
  }

  rename(from: string, to: string): void {
    this.#try(from, () => renameSync(this.#at(from), this.#at(to)));
  }

  unlink(path: string): void {
    this.#try(path, () => removeFile(this.#at(path)));
  }

  fsync(file: FileHandle, token: number): void {
    const { path } = this.#file(file);
    this.#syncing += 1;
    fsync(file, (error) => this.#end(token, path, error));
  }

  fsyncFolder(folder: string, token: number): void {
    this.#syncing += 1;
    if (!canSyncFolders) return void setImmediate(() => this.#end(token, folder, null));
    open(this.#at(folder), 'r', (error, descriptor) => {
      if (error !== null) return this.#end(token, folder, error);
      fsync(descriptor, (failed) => {
        try {
          closeSync(descriptor);
        } catch (notClosed) {
          failed ??= notClosed as NodeJS.ErrnoException;
        }
        this.#end(token, folder, failed);
      });
    });
  }

  /** Waits until no fsync is in flight, then closes all files. @throws DiskError if one fails */
  async shut(): Promise<void> {
    if (this.#syncing > 0) await new Promise<void>((resolve) => (this.#idle = resolve));
    let failure: unknown = null;
    for (const file of [...this.#files.keys()]) {
      try {
        this.close(file);
      } catch (error) {
        failure ??= error;
      }
    }
    if (failure !== null) throw failure as DiskError;
  }

  #end(token: number, path: string, error: NodeJS.ErrnoException | null): void {
    this.#syncing -= 1;
    this.#ended(token, error === null ? null : diskError(error, path));
    if (this.#syncing === 0) this.#idle?.();
  }

  #opened(path: string, flags: 'wx+' | 'r+'): FileHandle {
    return this.#try(path, () => {
      const file = openSync(this.#at(path), flags, fileMode);
      this.#files.set(file, { path, size: fstatSync(file).size });
      return file;
    });
  }

  #file(file: FileHandle): { readonly path: string; size: number } {
    const known = this.#files.get(file);
    if (known === undefined) throw new Error(`file handle ${file} is not open`);
    return known;
  }

  #at(path: string): string {
    return join(this.#root, path);
  }

  #try<T>(path: string, act: () => T): T {
    try {
      return act();
    } catch (error) {
      throw error instanceof DiskError ? error : diskError(error, path);
    }
  }
}
