/**
 * The disk of a host whose members share their syncs.
 *
 * - Batches of the logs share the fsyncs of one journal (journal/journal.ts). A boot first replays the
 *   journal of the boot before (journal/replay.ts).
 * - Members that sync the same folder at once share one sync: when a host starts, each member syncs the
 *   folder that holds the folders of the groups.
 * - A plain `fsync` syncs the file itself.
 */
import { assert } from '../assert.ts';
import type { DiskError, FileHandle, Ports } from '../ports.ts';
import type { LogDisk } from '../wal/contract.ts';
import { forwardedDisk } from './forwarded-disk.ts';
import { Journal } from './journal/journal.ts';
import { hasJournal, Replay } from './journal/replay.ts';
import { MemberFile } from './member-file.ts';
import type { StartSync } from './member-file.ts';
import { Syncs } from './syncs.ts';
import type { Done } from './syncs.ts';

/** A member, as its disk sees it. */
export interface DiskUser {
  readonly group: number;
  /** The member has left work for `start`. */
  asked(): void;
  synced(token: number, error: DiskError | null): void;
}

export class SharedDisk {
  readonly #ports: Ports;
  readonly #syncs: Syncs;
  readonly #journal: Journal;
  /** The open files of each group. */
  readonly #open = new Map<number, Map<FileHandle, MemberFile>>();
  /**
   * Files that are closed when this input has been handled. If the member removes one before that, it needs
   * no checkpoint.
   */
  readonly #closed: MemberFile[] = [];
  /** Folders whose sync starts when this input has been handled. */
  readonly #folders = new Map<string, Done[]>();
  /** `null` when it has ended. */
  #replay: Replay | null = null;
  /** Syncs that wait for the end of the replay. */
  readonly #held: Done[] = [];
  /** The replay has failed, so the members' files may lack acknowledged writes. */
  #replayError: DiskError | null = null;

  /** @param segmentBytes a segment of the journal is full at this length */
  constructor(ports: Ports, segmentBytes: number) {
    this.#ports = ports;
    this.#syncs = new Syncs(ports.disk);
    this.#journal = new Journal(ports, this.#syncs, segmentBytes);
    if (!hasJournal(ports.disk)) return;
    this.#replay = new Replay(ports, this.#syncs);
    this.#replay.run((error) => this.#replayed(error));
  }

  /** The host's disk, as one member sees it. */
  diskOf(user: DiskUser): LogDisk {
    const { disk } = this.#ports;
    const files = new Map<FileHandle, MemberFile>();
    this.#open.set(user.group, files);
    const fileOf = (handle: FileHandle): MemberFile => {
      const file = files.get(handle);
      assert(file !== undefined, () => `file handle ${handle} is not open`);
      return file;
    };
    const opened = (handle: FileHandle, path: string): FileHandle => {
      files.set(handle, new MemberFile(disk, this.#startSync, handle, path));
      return handle;
    };
    const filesAt = (path: string): readonly MemberFile[] =>
      [...files.values(), ...this.#closed].filter((file) => file.path === path);
    const doneOf = (token: number): Done => {
      this.#requireReplayed();
      return (error) => user.synced(token, error);
    };
    return {
      ...forwardedDisk(disk),
      create: (path) => {
        this.#requireFree(path);
        return opened(disk.create(path), path);
      },
      open: (path) => {
        this.#requireReplayed();
        return opened(disk.open(this.#replay?.pathOf(path) ?? path), path);
      },
      close: (handle) => {
        this.#close(fileOf(handle));
        files.delete(handle);
        user.asked();
      },
      truncate: (handle, length) => {
        this.#requireFree(fileOf(handle).path);
        disk.truncate(handle, length);
      },
      rename: (from, to) => {
        this.#requireFree(from);
        this.#requireFree(to);
        disk.rename(from, to);
        for (const file of filesAt(from)) file.path = to;
      },
      unlink: (path) => {
        disk.unlink(path);
        for (const file of filesAt(path)) file.isRemoved = true;
      },
      fsync: (handle, token) => fileOf(handle).sync(doneOf(token)),
      fsyncFolder: (folder, token) => {
        const waiting = this.#folders.get(folder);
        if (waiting === undefined) this.#folders.set(folder, [doneOf(token)]);
        else waiting.push(doneOf(token));
        user.asked();
      },
      appendShared: (handle, bytes, length, token) => {
        const file = fileOf(handle);
        if (file.error !== null) throw file.error;
        const done = doneOf(token);
        const offset = disk.size(handle);
        disk.append(handle, bytes, length);
        const { group } = user;
        if (this.#replay !== null) file.sync(done);
        else this.#journal.add({ group, file, path: file.path, offset, bytes: bytes.slice(0, length), done });
        user.asked();
      },
    };
  }

  /** Starts the syncs that members have asked for. Called when an input has been handled. */
  start(): void {
    this.#journal.flush();
    if (this.#closed.length > 0) for (const file of this.#closed.splice(0)) file.close();
    if (this.#folders.size === 0) return;
    const folders = [...this.#folders];
    this.#folders.clear();
    for (const [folder, waiting] of folders) {
      const done: Done = (error) => waiting.forEach((one) => one(error));
      this.#afterReplay(() => this.#syncs.folder(folder, done), done);
    }
  }

  /** A sync has ended. Tells the members that waited for it. */
  synced(token: number, error: DiskError | null): void {
    this.#syncs.ended(token, error);
  }

  /** Closes the files of a member that has left. */
  leave(group: number): void {
    for (const file of this.#open.get(group)?.values() ?? []) this.#close(file);
    this.#open.delete(group);
  }

  #close(file: MemberFile): void {
    this.#journal.withdraw(file);
    this.#closed.push(file);
  }

  readonly #startSync: StartSync = (file, done) =>
    this.#afterReplay(() => this.#syncs.file(file, done), done);

  #afterReplay(start: () => void, done: Done): void {
    if (this.#replay === null) start();
    else this.#held.push((error) => (error === null ? start() : done(error)));
  }

  #replayed(error: DiskError | null): void {
    this.#replay = null;
    this.#replayError = error;
    if (error !== null) this.#ports.emit({ kind: 'journalFailed', code: error.code });
    for (const held of this.#held.splice(0)) held(error);
  }

  #requireReplayed(): void {
    if (this.#replayError !== null) throw this.#replayError;
  }

  /** A replay would put old bytes into a file that was cut, or that took over the name of another. */
  #requireFree(path: string): void {
    const isHeld = this.#replay?.holds(path) === true || this.#journal.holds(path);
    assert(!isHeld, () => `the journal holds writes to ${path}, so it may only grow or be removed`);
  }
}
