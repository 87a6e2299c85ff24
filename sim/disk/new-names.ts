/**
 * Follows the new names that synced files depend on. A program creates `data/log` and syncs that file, but
 * neither `data` nor the folder above it. fsync(2) promises nothing about the two names then, so a power cut
 * may remove the file with all its synced data.
 *
 * ext4 keeps such names (Linux, fs/ext4/fsync.c). With a journal, `ext4_sync_file` waits for the commit of
 * the file's transaction, which comes no earlier than those that created the names. A fast commit writes all
 * queued changes to folders (fs/ext4/fast_commit.c). Without a journal, `ext4_sync_parent` syncs the folders.
 * The default disk of programs does the same, and there this only shows that a program relies on it.
 *
 * A rename or a link changes the file's inode, so a later fsync keeps that name, too. No fsync of a file
 * keeps a name that the file gets afterwards, or the rename of a folder above it.
 */
import { folderOf } from './names.ts';
import type { FolderNode, NameChange, Names } from './names.ts';

/** A power cut has removed a file whose data was synced. All paths begin with a slash. */
export interface LostName {
  readonly atUs: number;
  readonly file: string;
  /** The file itself, or the outermost folder that was lost with it. */
  readonly name: string;
  /** The folders that needed an fsync, for this file and for all others. The outermost comes first. */
  readonly folders: readonly string[];
}

/** Moments are given by the number of the latest change to any name of the disk. */
export class NewNames {
  /** At most one for each power cut. */
  readonly lost: LostName[] = [];
  /** Whether a power cut came while the name of a synced file was in a folder that lacked an fsync. */
  wasReliedOn = false;
  /** How often an fsync of each folder has started. */
  readonly folderSyncs = new Map<string, number>();
  private readonly cached: Names<FolderNode>;
  private readonly createdAt = new WeakMap<FolderNode, number>();
  /** When the latest successful fsync of a file or a folder started. */
  private readonly syncedAt = new WeakMap<FolderNode, number>();
  private newest: FolderNode | undefined;

  constructor(cached: Names<FolderNode>) {
    this.cached = cached;
  }

  changed({ kind, node, number }: NameChange<FolderNode>): void {
    this.newest = node;
    if (kind === 'folder' || kind === 'link' || kind === 'rename') this.createdAt.set(node, number);
    else this.createdAt.delete(node);
  }

  /** The simulator has made the newest name for a purpose of its own, so no program had to sync it. */
  forgetNewest(): void {
    if (this.newest !== undefined) this.createdAt.delete(this.newest);
  }

  folderSyncStarted(folder: string): void {
    this.folderSyncs.set(`/${folder}`, (this.folderSyncs.get(`/${folder}`) ?? 0) + 1);
  }

  synced(path: string, startedAt: number): void {
    const node = this.nodeAt(path);
    if (node !== undefined) this.syncedAt.set(node, Math.max(startedAt, this.syncedAtOf(path)));
  }

  /** The new names on the way to a file that its fsync came after, and no fsync of their own folders. */
  unsyncedTo(file: string): readonly string[] {
    const names: string[] = [];
    for (let path = file; path !== ''; path = folderOf(path)) {
      const node = this.nodeAt(path);
      const createdAt = (node && this.createdAt.get(node)) ?? 0;
      if (createdAt > this.syncedAtOf(folderOf(path)) && createdAt <= this.syncedAtOf(file))
        names.unshift(path);
    }
    return names;
  }

  /** For each new name that a synced file depends on, the folder that needs an fsync. */
  unsyncedFolders(): readonly string[] {
    return [...new Set(this.atRisk().map(({ name }) => name))].map((name) => `/${folderOf(name)}`);
  }

  /** Call it in place of `cutPower` on a disk that keeps these names. */
  keepInPowerCut(): void {
    this.wasReliedOn ||= this.atRisk().length > 0;
  }

  /** Call it at a power cut, before the page cache is replaced by the names that survive. */
  cutPower(survivors: Names<FolderNode>, atUs: number): void {
    const lost = this.atRisk().find(({ name }) => !survivors.files.has(name) && !survivors.folders.has(name));
    if (lost === undefined) return;
    const folders = [...new Set(this.unsyncedFolders())];
    this.lost.push({ atUs, file: `/${lost.file}`, name: `/${lost.name}`, folders });
  }

  private atRisk(): readonly { readonly file: string; readonly name: string }[] {
    return [...this.cached.files.keys()].flatMap((file) =>
      this.unsyncedTo(file).map((name) => ({ file, name })),
    );
  }

  private nodeAt(path: string): FolderNode | undefined {
    return this.cached.files.get(path) ?? this.cached.folders.get(path);
  }

  private syncedAtOf(path: string): number {
    const node = this.nodeAt(path);
    return (node && this.syncedAt.get(node)) ?? 0;
  }
}
