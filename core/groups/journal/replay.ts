/**
 * Puts the writes of the last boot's journal back into the members' files, and removes that journal.
 *
 * A file is never changed in place. It is copied with the journal's writes, and the copy replaces it once it
 * is durable. So a crash at any step leaves the file and the journal as they were. A file that looks complete
 * is copied too: after a failed fsync, the page cache shows bytes that no fsync will write.
 *
 * Members open the copies at once. Their syncs wait until the replay has ended, so no new file gets a name
 * that the old journal knows.
 */
import { DiskError } from '../../ports.ts';
import type { Disk, FileHandle, Ports } from '../../ports.ts';
import { lostWritesName } from '../../wal/file-names.ts';
import { syncAll } from '../syncs.ts';
import type { Done, Syncs } from '../syncs.ts';
import { readJournal } from './frames.ts';
import type { JournalWrite } from './frames.ts';
import { copyPath, folderOf, isJournalSegment, journalFolder, journalPath, fileNameOf } from './names.ts';

export function hasJournal(disk: Disk): boolean {
  return disk.list('').includes(journalFolder);
}

function readFile(disk: Disk, path: string): Uint8Array {
  const file = disk.open(path);
  try {
    return disk.read(file, 0, disk.size(file));
  } finally {
    disk.close(file);
  }
}

function byPath(writes: readonly JournalWrite[]): Map<string, JournalWrite[]> {
  const found = new Map<string, JournalWrite[]>();
  for (const write of writes) {
    const earlier = found.get(write.path);
    if (earlier === undefined) found.set(write.path, [write]);
    else earlier.push(write);
  }
  return found;
}

/** Keeps the bytes after the writes, because the member may have synced them itself. */
function withWrites(content: Uint8Array, writes: readonly JournalWrite[]): Uint8Array {
  const length = writes.reduce((end, one) => Math.max(end, one.offset + one.bytes.length), content.length);
  const whole = new Uint8Array(length);
  whole.set(content);
  for (const { offset, bytes } of writes) whole.set(bytes, offset);
  return whole;
}

function isMissing(content: Uint8Array, { offset, bytes }: JournalWrite): boolean {
  return bytes.some((byte, i) => content[offset + i] !== byte);
}

export class Replay {
  readonly #ports: Ports;
  readonly #syncs: Syncs;
  readonly #segments: readonly string[];
  /** All paths that the journal names. */
  #paths: ReadonlySet<string> = new Set();
  /** Copies that have not replaced their file yet, by the path of that file. */
  readonly #copies = new Map<string, FileHandle>();
  /** Folders whose names have changed. */
  readonly #folders = new Set<string>();

  constructor(ports: Ports, syncs: Syncs) {
    this.#ports = ports;
    this.#syncs = syncs;
    // Any other file would look like a damaged segment, and would be removed.
    this.#segments = ports.disk.list(journalFolder).filter(isJournalSegment);
  }

  holds(path: string): boolean {
    return this.#paths.has(path);
  }

  /** Where the whole content of a file is now. */
  pathOf(path: string): string {
    return this.#copies.has(path) ? copyPath(path) : path;
  }

  /** On return members can read their files, unless `done` was called with an error. */
  run(done: Done): void {
    const syncs = this.#syncs;
    const steps: readonly ((next: Done) => void)[] = [
      (next) => {
        this.#restore();
        syncAll([...this.#copies.values()], (copy, ended) => syncs.file(copy, ended), next);
      },
      (next) => {
        this.#nameCopies();
        syncAll([...this.#folders], (folder, ended) => syncs.folder(folder, ended), next);
      },
      (next) => {
        for (const name of this.#segments) this.#ports.disk.unlink(journalPath(name));
        // The folder is synced even without segments: the last boot may have removed them only in the page
        // cache.
        syncs.folder(journalFolder, next);
      },
    ];
    const continueAt = (place: number, error: DiskError | null): void => {
      const step = steps[place];
      if (error !== null || step === undefined) return done(error);
      try {
        step((next) => continueAt(place + 1, next));
      } catch (thrown) {
        if (!(thrown instanceof DiskError)) throw thrown;
        done(thrown);
      }
    };
    continueAt(0, null);
  }

  #restore(): void {
    const { disk } = this.#ports;
    const { writes, isDamaged } = readJournal(
      this.#segments.map((name) => ({ name, bytes: readFile(disk, journalPath(name)) })),
    );
    const files = byPath(writes);
    this.#paths = new Set(files.keys());
    let restored = 0;
    for (const [path, own] of files) restored += this.#copy(path, own);
    if (isDamaged) this.#markAllGroups();
    this.#ports.emit({ kind: 'journalReplayed', writes: writes.length, restored, damaged: isDamaged });
  }

  /** @returns how many of the writes the file had lost */
  #copy(path: string, writes: readonly JournalWrite[]): number {
    const { disk } = this.#ports;
    const names = disk.list(folderOf(path));
    const copy = copyPath(path);
    if (names.includes(fileNameOf(copy))) disk.unlink(copy);
    // A newer segment has replaced the file, or its group was deleted.
    if (!names.includes(fileNameOf(path))) return 0;
    const content = readFile(disk, path);
    const whole = withWrites(content, writes);
    const file = disk.create(copy);
    this.#copies.set(path, file);
    disk.append(file, whole, whole.length);
    return writes.filter((write) => isMissing(content, write)).length;
  }

  /**
   * A damaged frame does not say whose writes it held. So every log must be repaired, also one that is opened
   * later.
   */
  #markAllGroups(): void {
    const { disk } = this.#ports;
    for (const folder of disk.list('').filter((name) => /^\d+$/.test(name))) {
      if (!disk.list(folder).includes(lostWritesName)) disk.close(disk.create(`${folder}/${lostWritesName}`));
      this.#folders.add(folder);
    }
  }

  #nameCopies(): void {
    const { disk } = this.#ports;
    for (const [path, file] of this.#copies) {
      disk.close(file);
      this.#copies.delete(path);
      // The folder of a removed group may have been deleted meanwhile.
      if (!disk.list(folderOf(path)).includes(fileNameOf(copyPath(path)))) continue;
      disk.rename(copyPath(path), path);
      this.#folders.add(folderOf(path));
    }
  }
}
