/** The open files of a program, by descriptor. */
import { dirname } from 'node:path/posix';
import type { DiskError, FileHandle } from '../../../../core/ports.ts';
import { unsupported } from '../../errors/errors.ts';
import type { Descriptors, Device } from '../../program/descriptors.ts';
import { readNow, writeNow } from '../../program/descriptors.ts';
import { constants } from './constants.ts';
import type { Notes } from './notes.ts';
import { newNotes } from './notes.ts';
import { Problem } from './problems.ts';
import type { FileTrace, User } from './trace.ts';
import type { Volume } from './volume.ts';
import { isInstalled } from './volume.ts';
import type { FoundEntry } from './walk.ts';

/** An fsync, synchronous or in the background. */
export interface Sync {
  /** @returns its duration in microseconds */
  readonly now: () => number;
  /** null: there is nothing to make durable. */
  readonly start: ((token: number) => void) | null;
}

interface OpenFile {
  readonly path: string;
  readonly flags: number;
  readonly found: FoundEntry;
  /** null: a folder, or a file of the image. */
  readonly handle: FileHandle | null;
  position: number;
  /** In a recorded run. */
  readonly use: Use | null;
}

/** A request's use of an open file. */
interface Use {
  readonly user: User;
  readonly before: string | null;
  hasRead: boolean;
  /**
   * The content that the request has given the file; undefined: none. Other requests may change the file
   * before it is closed.
   */
  after: string | null | undefined;
}

const SIZE_MAX = 2 ** 31;
/** Lower descriptors belong to every program, or to Node itself. */
const FIRST = 20;
/** Standard input, output and error. */
const STANDARD = 3;
const standard = ['/dev/stdin', '/dev/stdout', '/dev/stderr'];
const terminal: FoundEntry = {
  kind: 'file',
  size: 0,
  id: 1,
  notes: newNotes('file', 0o620, 0),
  onDisk: true,
};
const { O_WRONLY, O_CREAT, O_EXCL, O_TRUNC, O_APPEND, O_DIRECTORY, O_NOFOLLOW } = constants;

export class OpenFiles {
  readonly #volume: Volume;
  readonly #print: (text: string) => void;
  readonly #trace: FileTrace | null;
  readonly #inherited: Descriptors;
  readonly #opened: () => void;
  readonly #files: (OpenFile | null)[] = [];

  /**
   * @param print receives text for the log
   * @param inherited the descriptors that the process got from its parent
   * @param opened called for each file that it opens on the disk
   */
  constructor(
    volume: Volume,
    print: (text: string) => void,
    trace: FileTrace | null,
    inherited: Descriptors,
    opened = (): void => {},
  ) {
    this.#opened = opened;
    this.#inherited = inherited;
    this.#volume = volume;
    this.#trace = trace;
    this.#print = print;
  }

  /**
   * @param user for whom the file is opened, in a recorded run
   * @returns the lowest free descriptor, as in Linux. So closing a descriptor twice may close another file
   */
  open(path: string, flags: number, permissions: number, user?: User): number {
    const before = user === undefined ? null : this.#trace!.contentOf(path);
    const use = user === undefined ? null : { user, before, hasRead: false, after: undefined };
    const file = { ...this.#open(path, flags, permissions), use };
    if (user !== undefined) this.#trace!.opened(user, path);
    if (user !== undefined && (flags & O_TRUNC) !== 0) this.#trace!.emptied(user, path, before !== null);
    if (file.handle !== null) this.#opened();
    const free = this.#files.indexOf(null);
    const at = free < 0 ? this.#files.length : free;
    this.#files[at] = file;
    return FIRST + at;
  }

  /**
   * Gives an open file to a child process. It stays open there when this program closes it. Null: there is
   * none.
   */
  share(descriptor: number): Device | null {
    const file = this.#files[descriptor - FIRST];
    if (file === undefined || file === null) return null;
    const volume = this.#volume;
    const copy = new OpenFiles(volume, this.#print, this.#trace, this.#inherited);
    const handle = file.handle === null ? null : volume.disk.open(volume.nameOf(file.path));
    copy.#files.push({ ...file, handle, use: null });
    let holders = 0;
    return {
      read: (length) => copy.read(FIRST, length, null),
      write: (bytes) => void copy.write(FIRST, bytes, null),
      hold() {
        holders += 1;
        return () => void ((holders -= 1) === 0 && copy.close(FIRST));
      },
    };
  }

  close(descriptor: number): void {
    if (descriptor >= STANDARD && this.#inherited.get(descriptor) !== undefined)
      return this.#inherited.close(descriptor);
    const { handle, path, flags, use } = this.#file(descriptor);
    if (use?.after !== undefined) {
      this.#trace!.used(
        use.user,
        path,
        use.before,
        use.after,
        (flags & O_TRUNC) === 0 ? undefined : 'replaced',
      );
    }
    if (handle !== null) this.#volume.disk.close(handle);
    this.#files[descriptor - FIRST] = null;
  }

  /** The program has ended. A removed file keeps its room on the disk while it is open. */
  closeAll(): void {
    try {
      for (const file of this.#files)
        if (typeof file?.handle === 'number') this.#volume.disk.close(file.handle);
    } catch {
      // The host has crashed, which has closed all files.
    }
    this.#files.length = 0;
  }

  /**
   * @param position null: the current position
   * @param into memory for `length` bytes, which the result may use
   */
  read(descriptor: number, length: number, position: number | null, into?: Uint8Array): Uint8Array {
    const inherited = this.#inherited.get(descriptor);
    if (inherited !== undefined) return readNow(inherited, length) ?? refuseWaiting(descriptor);
    const file = this.#file(descriptor);
    if (file.path === standard[0]) return this.read(0, length, null);
    if ((file.flags & 3) === O_WRONLY) throw new Problem('EBADF');
    if (file.found.kind === 'folder') throw new Problem('EISDIR');
    const from = position ?? file.position;
    const bytes =
      file.handle === null
        ? this.#volume.readImage(file.path, from, length, into)
        : this.#volume.disk.read(file.handle, from, length);
    if (position === null) file.position += bytes.length;
    if (file.use?.hasRead === false && file.use.after === undefined) {
      const content = this.#trace!.contentOf(file.path);
      this.#trace!.used(file.use.user, file.path, content, content, 'read');
      file.use.hasRead = true;
    }
    return bytes;
  }

  /** False for pipes, devices and the files of the image, which no fault of the disk reaches. */
  isOnDisk(descriptor: number): boolean {
    return typeof this.#files[descriptor - FIRST]?.handle === 'number';
  }

  /** Whether each write is followed by an fsync. O_SYNC includes the bit of O_DSYNC. */
  syncsWrites(descriptor: number): boolean {
    return this.isOnDisk(descriptor) && (this.#file(descriptor).flags & constants.O_DSYNC) !== 0;
  }

  isLog(descriptor: number): boolean {
    return this.#inherited.get(descriptor) === 'log';
  }

  /** @returns the number of bytes that fit */
  write(descriptor: number, bytes: Uint8Array, position: number | null, user?: User): number {
    const inherited = this.#inherited.get(descriptor);
    if (typeof inherited === 'object') {
      const written = writeNow(inherited, bytes);
      if (written === null) throw new Problem('EPIPE');
      if (written === 0 && bytes.length > 0) throw new Problem('EAGAIN');
      return written;
    }
    if (inherited === 'log') {
      if (bytes.length > 0) this.#print(new TextDecoder().decode(bytes));
      return bytes.length;
    }
    const { path, found } = this.#file(descriptor);
    if (found.kind === 'device') {
      const stream = standard.indexOf(path);
      return stream < 0 ? bytes.length : this.write(stream, bytes, null);
    }
    const file = this.#writable(descriptor);
    const { disk } = this.#volume;
    const size = disk.size(file.handle);
    const at = (file.flags & O_APPEND) === 0 ? (position ?? file.position) : size;
    mustFit(at + bytes.length);
    if (at > size) disk.append(file.handle, new Uint8Array(at - size), at - size);
    let written = bytes.length;
    try {
      disk.write(file.handle, at, bytes, bytes.length);
    } catch (error) {
      written = disk.size(file.handle) - at;
      // An overwrite that fails with EIO has written nothing.
      if (written <= 0 || (at < size && (error as DiskError).code === 'EIO')) throw error;
    }
    if (position === null) file.position = at + written;
    this.#wrote(file, bytes.subarray(0, written), user);
    return written;
  }

  truncate(descriptor: number, length: number, user?: User): void {
    if ((this.#file(descriptor).flags & 3) === 0) throw new Problem('EINVAL');
    const file = this.#writable(descriptor);
    const { disk } = this.#volume;
    mustFit(length);
    const more = length - disk.size(file.handle);
    if (more > 0) disk.append(file.handle, new Uint8Array(more), more);
    else disk.truncate(file.handle, length);
    this.#wrote(file, length, user);
  }

  /** The `stat` of an open file. */
  look(descriptor: number): FoundEntry {
    if (this.#inherited.get(descriptor) !== undefined) return terminal;
    const { found, handle } = this.#file(descriptor);
    return handle === null ? found : { ...found, size: this.#volume.disk.size(handle) };
  }

  changeNotes(descriptor: number, update: (notes: Notes) => void): void {
    const { found, path } = this.#file(descriptor);
    const notes = found.onDisk ? found.notes : this.#volume.own(this.#volume.find(path));
    this.#volume.changeNotes(path, found.kind, notes, update);
  }

  sync(descriptor: number): Sync {
    const { handle, path, found } = this.#file(descriptor);
    const { disk } = this.#volume;
    if (handle !== null)
      return { now: () => disk.fsyncNow(handle), start: (token) => disk.fsync(handle, token) };
    if (found.kind === 'file') return { now: () => 0, start: null };
    // The folder may have been renamed since it was opened.
    const name = disk.folderWith(found.notes) ?? this.#volume.nameOf(path);
    // A folder of the image without changes.
    if (disk.entry(name) === null) return { now: () => 0, start: null };
    return { now: () => disk.fsyncFolderNow(name), start: (token) => disk.fsyncFolder(name, token) };
  }

  pathOf(descriptor: number): string {
    return this.#file(descriptor).path;
  }

  #open(path: string, flags: number, permissions: number): Omit<OpenFile, 'use'> {
    const volume = this.#volume;
    const writes = (flags & 3) !== 0;
    const follows = (flags & O_NOFOLLOW) === 0 && (flags & (O_CREAT | O_EXCL)) !== (O_CREAT | O_EXCL);
    if ((flags & O_CREAT) !== 0) this.#install(dirname(path));
    const place = volume.locate(path, follows);
    const opened = { path: place.path, flags, position: 0 };
    if (place.found === null) {
      if ((flags & O_CREAT) === 0) throw new Problem('ENOENT');
      const handle = volume.createFile(place, newNotes('file', permissions & ~volume.mask, volume.nowMs));
      return { ...opened, handle, found: volume.find(place.path).found };
    }
    const { found } = place;
    if ((flags & (O_CREAT | O_EXCL)) === (O_CREAT | O_EXCL)) throw new Problem('EEXIST');
    if (found.kind === 'link') throw new Problem('ELOOP');
    if (found.kind === 'socket') throw new Problem('ENXIO');
    if (found.kind === 'folder') {
      if (writes || (flags & O_CREAT) !== 0) throw new Problem('EISDIR');
      return { ...opened, handle: null, found };
    }
    if ((flags & O_DIRECTORY) !== 0) throw new Problem('ENOTDIR');
    if (found.kind === 'device' || (!writes && !found.onDisk)) return { ...opened, handle: null, found };
    volume.own({ ...place, found });
    const own = found.onDisk ? found : volume.find(place.path).found;
    const handle = volume.disk.open(volume.nameOf(place.path));
    if ((flags & O_TRUNC) !== 0 && own.size > 0) {
      volume.disk.truncate(handle, 0);
      this.#touch(own.notes);
    }
    if ((flags & O_TRUNC) !== 0) volume.watches.written(place.path);
    return { ...opened, handle, found: own };
  }

  #install(folder: string): void {
    if (!isInstalled(folder)) return;
    const place = this.#volume.locate(folder);
    if (place.found !== null) return;
    this.#volume.makeFolder(place, 0o755);
    this.#volume.disk.keepNewestName();
  }

  #file(descriptor: number): OpenFile {
    const file = this.#files[descriptor - FIRST];
    if (file === undefined || file === null) throw new Problem('EBADF');
    return file;
  }

  #writable(descriptor: number): OpenFile & { readonly handle: FileHandle } {
    const file = this.#file(descriptor);
    if ((file.flags & 3) === 0 || file.handle === null) throw new Problem('EBADF');
    return file as OpenFile & { handle: FileHandle };
  }

  #wrote({ path, found, use }: OpenFile, change: Uint8Array | number, user?: User): void {
    this.#touch(found.notes);
    this.#volume.watches.written(path);
    if (use === null) return;
    use.after = this.#trace!.contentOf(path);
    this.#trace!.written(use.user, user, path, change);
  }

  #touch(notes: Notes): void {
    notes.mtimeMs = notes.ctimeMs = this.#volume.nowMs;
  }
}

function refuseWaiting(descriptor: number): never {
  throw unsupported(
    `Waiting in node:fs for data on descriptor ${descriptor}`,
    'Read it as a stream: process.stdin, or new net.Socket({ fd }).',
  );
}

/** Files are kept in memory, with their holes. */
function mustFit(size: number): void {
  if (size > SIZE_MAX) throw unsupported(`A file of ${size} bytes`, 'Use at most two gigabytes.');
}
