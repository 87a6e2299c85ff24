/** The names of a simulated disk, and changes to them. */
import type { DiskEntry } from '../../core/ports.ts';
import type { Words } from '../random/distributions.ts';

/** A folder, without its name. */
export interface FolderNode {
  readonly id: number;
  /** Metadata of the process, created on first use. */
  notes: DiskEntry['notes'] | null;
}

/** The names on the drive, or in the page cache. */
export interface Names<File> {
  readonly files: Map<string, File>;
  readonly folders: Map<string, FolderNode>;
}

export interface NameChange<File> {
  readonly number: number;
  readonly atUs: number;
  readonly kind: 'folder' | 'link' | 'unlink' | 'rename' | 'move-folder' | 'remove-folder';
  readonly path: string;
  /** The new path of a rename, else the same path. */
  readonly to: string;
  readonly node: File | FolderNode;
  /** Whether it concerns several folders. */
  readonly isShared: boolean;
}

/** Decides which of the names in the page cache are durable. */
export interface NameDurability<File> {
  /** The change is about to be made in the page cache. */
  willChange(change: NameChange<File>): void;
  /** A folder was added as if it had always been there. */
  added?(path: string, folder: FolderNode): void;
  /** No later change may survive without the newest one. */
  keepNewest?(): void;
  /** This change and all earlier ones become durable. Only a journal has such an order. */
  commit?(upTo: number): void;
  /** An fsync of this folder starts after change number `upTo`. @returns what its success does */
  startSync(folder: string, upTo: number): () => void;
  isDurable(path: string, file: File): boolean;
  /** The files that have a durable name in this folder. */
  durableIn(folder: string): readonly File[];
  /** A copy that shares the files, for a power cut that is only rehearsed. */
  copy(): NameDurability<File>;
  /** @returns the names that survive. Changes until `writtenUntilUs` have been written back. */
  cutPower(writtenUntilUs: number, random: Words): Names<File>;
}

const slashCode = 47;

export function folderOf(path: string): string {
  const slash = path.lastIndexOf('/');
  return slash < 0 ? '' : path.slice(0, slash);
}

/**
 * Whether `folderOf(path)` is this folder. It allocates nothing, because a disk may hold the files of
 * thousands of groups.
 */
export function isIn(folder: string, path: string): boolean {
  const from = folder === '' ? 0 : folder.length + 1;
  return (
    (from === 0 || (path.charCodeAt(from - 1) === slashCode && path.startsWith(folder))) &&
    path.indexOf('/', from) < 0
  );
}

export function applyChange<File>(names: Names<File>, change: NameChange<File>): void {
  if (change.kind === 'folder') names.folders.set(change.path, change.node as FolderNode);
  else if (change.kind === 'remove-folder') names.folders.delete(change.path);
  else if (change.kind === 'move-folder') {
    moveBelow(names.files, change.path, change.to);
    moveBelow(names.folders, change.path, change.to);
    names.folders.delete(change.path);
    names.folders.set(change.to, change.node as FolderNode);
  } else {
    if (change.kind !== 'link') names.files.delete(change.path);
    if (change.kind !== 'unlink') names.files.set(change.to, change.node as File);
  }
}

function moveBelow<Node>(names: Map<string, Node>, from: string, to: string): void {
  for (const [path, node] of [...names]) {
    if (!path.startsWith(`${from}/`)) continue;
    names.delete(path);
    names.set(to + path.slice(from.length), node);
  }
}

export function namesAtFirst<File>(): Names<File> {
  return { files: new Map(), folders: new Map([['', { id: 0, notes: null }]]) };
}
