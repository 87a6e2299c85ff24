/**
 * The fsyncs of all members of a host, under tokens of the host. Members that sync the same folder at once share one sync: when a host starts, each member syncs the
 * folder that holds the folders of the groups. Each group has files of its own, so that their syncs cannot be shared.
 */
import type { Disk, FileHandle } from '../ports.ts';

/** A member that waits for a sync, and the token that it gave. */
export interface Waiting<T> {
  readonly owner: T;
  readonly token: number;
}

export class GroupSyncs<T> {
  readonly #disk: Disk;
  #lastToken = 0;
  readonly #waiting = new Map<number, readonly Waiting<T>[]>();
  /** Files that each member has open. */
  readonly #open = new Map<T, Set<FileHandle>>();
  /** Members that have left, and whose last syncs have not ended. */
  readonly #leaving = new Set<T>();
  /** Folders whose sync starts when this input has been handled. */
  #folders = new Map<string, Waiting<T>[]>();

  constructor(disk: Disk) {
    this.#disk = disk;
  }

  /** The host's disk, as one member sees it. @param asked called when a sync waits for `start` */
  diskOf(owner: T, asked: () => void): Disk {
    const disk = this.#disk;
    const files = new Set<FileHandle>();
    this.#open.set(owner, files);
    const opened = (file: FileHandle): FileHandle => {
      files.add(file);
      return file;
    };
    return {
      makeFolder: (path) => disk.makeFolder(path),
      list: (folder) => disk.list(folder),
      create: (path) => opened(disk.create(path)),
      open: (path) => opened(disk.open(path)),
      close: (file) => {
        files.delete(file);
        disk.close(file);
      },
      size: (file) => disk.size(file),
      read: (file, offset, length) => disk.read(file, offset, length),
      append: (file, bytes, length) => disk.append(file, bytes, length),
      truncate: (file, length) => disk.truncate(file, length),
      rename: (from, to) => disk.rename(from, to),
      unlink: (path) => disk.unlink(path),
      fsync: (file, token) => disk.fsync(file, this.#tokenOf([{ owner, token }])),
      fsyncFolder: (folder, token) => {
        const waiting = this.#folders.get(folder);
        if (waiting === undefined) this.#folders.set(folder, [{ owner, token }]);
        else waiting.push({ owner, token });
        asked();
      },
    };
  }

  /** Starts the syncs of folders. Called when an input has been handled. */
  start(): void {
    if (this.#folders.size === 0) return;
    const folders = this.#folders;
    this.#folders = new Map();
    for (const [folder, waiting] of folders) this.#disk.fsyncFolder(folder, this.#tokenOf(waiting));
  }

  /** A sync has ended. @returns the members that waited for it */
  ended(token: number): readonly Waiting<T>[] {
    const waiting = this.#waiting.get(token) ?? [];
    this.#waiting.delete(token);
    if (this.#leaving.size > 0)
      for (const { owner } of waiting) if (this.#leaving.has(owner)) this.leave(owner);
    return waiting;
  }

  /** Closes the files of a member that has left, once no sync of them is in flight. */
  leave(owner: T): void {
    const isSyncing = [...this.#waiting.values()].some((waiting) =>
      waiting.some((one) => one.owner === owner),
    );
    if (isSyncing) {
      this.#leaving.add(owner);
      return;
    }
    this.#leaving.delete(owner);
    for (const file of this.#open.get(owner) ?? []) this.#disk.close(file);
    this.#open.delete(owner);
  }

  #tokenOf(waiting: readonly Waiting<T>[]): number {
    this.#lastToken += 1;
    this.#waiting.set(this.#lastToken, waiting);
    return this.#lastToken;
  }
}
