/**
 * The file system of a machine: its disk, layered over the image. A file of the image is copied to the disk
 * before it changes. Everything that is written is subject to the disk's fault model (sim/disk/disk.ts).
 */
import { dirname } from 'node:path/posix';
import type { FileHandle, Ports } from '../../../../core/ports.ts';
import type { ProgramDisk } from '../../../disk/program-disk.ts';
import { unsupported } from '../../errors/errors.ts';
import type { HostWatches } from './host-watches.ts';
import type { Image } from './image.ts';
import type { Kind, Notes } from './notes.ts';
import { kindOfMode, newNotes } from './notes.ts';
import { Problem } from './problems.ts';
import type { Existing, FoundEntry, Place } from './walk.ts';
import { walk } from './walk.ts';

const COPY_BYTES = 1 << 20;
/** Folders that an installer would create for a program. */
const installed = /^\/(data|mnt|run|srv|var\/(cache|lib|log))\/[^/]+$/;

export class Volume {
  readonly #ports: Ports;
  readonly #image: Image;
  readonly watches: HostWatches;
  readonly #maskOf: () => number;

  /** @param maskOf returns the permissions that the program takes from new files */
  constructor(ports: Ports, image: Image, watches: HostWatches, maskOf: () => number) {
    this.#ports = ports;
    this.watches = watches;
    this.#maskOf = maskOf;
    this.#image = image;
  }

  get disk(): ProgramDisk {
    const { disk } = this.#ports;
    if (disk.entry === undefined)
      throw unsupported('node:fs on a disk that keeps logs only', 'Use the disk of the simulated world.');
    return disk as ProgramDisk;
  }

  get nowMs(): number {
    return Math.floor(this.#ports.clock.wallUs() / 1000);
  }

  get mask(): number {
    return this.#maskOf();
  }

  /** The name on the disk. */
  nameOf(path: string): string {
    return path.slice(1);
  }

  /**
   * @param follows whether to follow a link at the end of the path. Throws `ENOENT` if a folder on the way is
   *   missing
   */
  locate(path: string, follows = true): Place {
    return walk(this.#image.ownPath(path), follows, (next, covered) => this.#look(next, covered));
  }

  /** @throws Problem `ENOENT` if there is nothing */
  find(path: string, follows = true): Existing {
    return existing(this.locate(path, follows));
  }

  readImage(path: string, offset: number, length: number, into?: Uint8Array): Uint8Array {
    return this.#image.read(path, offset, length, into);
  }

  /** The names in a folder, in the order of their code units. */
  list({ path, found, covered }: Place): readonly string[] {
    const isCovered = covered || found!.notes.covers === true || this.#image.entry(path) === null;
    const own = found!.onDisk ? this.disk.list(this.nameOf(path)) : [];
    const names = isCovered ? own : [...new Set([...own, ...this.#image.list(path)])];
    const inside = path === '/' ? '' : path;
    return names
      .filter((name) => this.#look(`${inside}/${name}`, isCovered) !== null)
      .sort((a, b) => (a < b ? -1 : 1));
  }

  /** Creates a file and opens it. */
  createFile(place: Place, notes: Notes): FileHandle {
    const name = this.#makeRoom(place);
    const file = this.disk.create(name);
    Object.assign(this.disk.entry(name)!.notes, notes);
    this.watches.created(place.path);
    return file;
  }

  makeFolder(place: Place, permissions: number): void {
    const name = this.#makeRoom(place);
    this.disk.makeFolder(name, true);
    const notes = { ...newNotes('folder', permissions, this.nowMs), covers: true };
    Object.assign(this.disk.entry(name)!.notes, notes);
    this.watches.created(place.path);
  }

  /** @param notes of the file or folder at the path */
  changeNotes(path: string, kind: Kind, notes: Notes, update: (notes: Notes) => void): void {
    update(notes);
    notes.ctimeMs = this.nowMs;
    this.watches.changed(path, kind);
  }

  /** Removes a name. The file may live on under other names, or while it is open. */
  remove(place: Existing): void {
    const isLast = place.found.notes.links <= 1 || place.found.kind === 'folder';
    this.#remove(place);
    this.watches.removed(place.path, place.found.kind, isLast);
  }
  #remove(place: Existing): void {
    const { path, found, covered } = place;
    const name = this.nameOf(path);
    if (found.kind === 'folder') {
      if (this.list(place).length > 0) throw new Problem('ENOTEMPTY');
      if (found.onDisk) {
        for (const hidden of this.disk.list(name)) this.disk.unlink(`${name}/${hidden}`);
        this.disk.removeFolder(name);
      }
    } else if (found.onDisk) {
      found.notes.links -= 1;
      found.notes.ctimeMs = this.nowMs;
      this.disk.unlink(name);
    }
    this.#hide(path, covered);
    this.#touchFolder(path);
  }

  rename(source: Place, to: Place): void {
    const from = existing(source);
    const { found: target } = to;
    if (from.path === to.path || target?.id === from.found.id) return;
    if (to.path.startsWith(`${from.path}/`)) throw new Problem('EINVAL');
    const isFolder = from.found.kind === 'folder';
    const isLast = isFolder || (target?.notes.links ?? 1) <= 1;
    if (target !== null) {
      if (isFolder && target.kind !== 'folder') throw new Problem('ENOTDIR');
      if (!isFolder && target.kind === 'folder') throw new Problem('EISDIR');
      if (isFolder) this.#remove(to as Existing);
      else if (target.onDisk) target.notes.links -= 1;
    }
    this.own(from);
    if (isFolder) this.#ownAll(from);
    const name = this.nameOf(to.path);
    if (isFolder || target === null) this.#makeRoom({ ...to, found: null });
    else this.#ownFolder(dirname(to.path));
    this.disk.move(this.nameOf(from.path), name);
    if (isFolder) (this.disk.entry(name)!.notes as unknown as Notes).covers = true;
    this.#hide(from.path, from.covered);
    this.#touchFolder(from.path);
    this.#touchFolder(to.path);
    this.watches.moved(from.path, to.path, target?.kind ?? null, isLast);
  }

  link(from: Existing, to: Place): void {
    if (to.found !== null) throw new Problem('EEXIST');
    if (from.found.kind === 'folder') throw new Problem('EPERM');
    const notes = this.own(from);
    this.disk.link(this.nameOf(from.path), this.#makeRoom(to));
    notes.links += 1;
    this.watches.created(to.path);
  }

  /** Copies a file or folder to the disk before it changes. @returns its metadata there */
  own({ path, found }: Existing): Notes {
    if (found.onDisk) return found.notes;
    if (found.kind === 'folder') this.#ownFolder(path);
    else this.#copyUp(path, found);
    return this.disk.entry(this.nameOf(path))!.notes as unknown as Notes;
  }

  #look(path: string, covered: boolean): FoundEntry | null {
    const entry = this.disk.entry(this.nameOf(path));
    if (entry !== null) {
      const notes = entry.notes as unknown as Notes;
      if (notes.mode === undefined)
        Object.assign(notes, newNotes(entry.isFolder ? 'folder' : 'file', 0o755, this.nowMs));
      if (notes.hides === true) return null;
      const kind = kindOfMode(notes.mode);
      return { kind, size: entry.size, id: entry.id, notes, onDisk: true };
    }
    const below = covered ? null : this.#image.entry(path);
    return below === null ? null : { ...below, kind: kindOfMode(below.notes.mode), onDisk: false };
  }

  /** Prepares the name of a new entry, and copies its folder to the disk. */
  #makeRoom({ path, found }: Place): string {
    if (found !== null) throw new Problem('EEXIST');
    const name = this.nameOf(path);
    this.#ownFolder(dirname(path));
    if (this.disk.entry(name) !== null) this.disk.unlink(name);
    this.#touchFolder(path);
    return name;
  }

  #ownFolder(path: string): void {
    const name = this.nameOf(path);
    if (this.disk.entry(name) !== null) return;
    if (name.includes('/')) this.#ownFolder(dirname(path));
    this.disk.addFolder(name);
    Object.assign(this.disk.entry(name)!.notes, this.#image.entry(path)!.notes);
  }

  #copyUp(path: string, { size, notes }: FoundEntry): void {
    this.#ownFolder(dirname(path));
    const name = this.nameOf(path);
    const file = this.disk.create(name);
    try {
      for (let at = 0; at < size; at += COPY_BYTES) {
        const bytes = this.#image.read(path, at, COPY_BYTES);
        this.disk.append(file, bytes, bytes.length);
      }
      // As in overlay file systems of containers: a copy gets its name only when it is complete.
      this.disk.fsyncNow(file);
      this.disk.keepNewestName();
    } catch (error) {
      this.disk.unlink(name);
      throw error;
    } finally {
      this.disk.close(file);
    }
    Object.assign(this.disk.entry(name)!.notes, notes);
  }

  #ownAll(folder: Existing): void {
    for (const name of this.list(folder)) {
      const child = this.find(`${folder.path}/${name}`, false);
      this.own(child);
      if (child.found.kind === 'folder') this.#ownAll(child);
    }
  }

  /** After a removal: hides what the image has at the path. */
  #hide(path: string, covered: boolean): void {
    if (covered || this.#image.entry(path) === null) return;
    this.#ownFolder(dirname(path));
    const name = this.nameOf(path);
    this.disk.close(this.disk.create(name));
    Object.assign(this.disk.entry(name)!.notes, newNotes('file', 0, 0), { hides: true });
  }

  #touchFolder(path: string): void {
    const folder = this.disk.entry(this.nameOf(dirname(path)));
    if (folder !== null) folder.notes['mtimeMs'] = folder.notes['ctimeMs'] = this.nowMs;
  }
}

function existing(place: Place): Existing {
  if (place.found === null) throw new Problem('ENOENT');
  return place as Existing;
}

/** Whether an installer would have created this missing folder. */
export function isInstalled(folder: string): boolean {
  return installed.test(folder);
}
