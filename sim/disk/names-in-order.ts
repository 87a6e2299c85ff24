/** Names as a journal keeps them, such as that of ext4: of the unsynced changes, a prefix survives. */
import { applyChange, folderOf, isIn, namesAtFirst } from './names.ts';
import type { FolderNode, NameChange, NameDurability, Names } from './names.ts';
import type { Words } from '../random/distributions.ts';

export class NamesInOrder<File> implements NameDurability<File> {
  private platter = namesAtFirst<File>();
  private changes: NameChange<File>[] = [];
  /** The newest change to several folders. It becomes durable only together with all earlier ones. */
  private lastShared = 0;

  willChange(change: NameChange<File>): void {
    this.changes.push(change);
    if (change.isShared) this.lastShared = change.number;
  }

  added(path: string, folder: FolderNode): void {
    this.platter.folders.set(path, folder);
  }

  commit(upTo: number): void {
    const later = this.changes.findIndex(({ number }) => number > upTo);
    for (const change of this.changes.splice(0, later < 0 ? this.changes.length : later))
      applyChange(this.platter, change);
  }

  startSync(folder: string, upTo: number): () => void {
    return () => {
      const left: NameChange<File>[] = [];
      for (const change of this.changes) {
        if (change.number <= upTo && (change.number <= this.lastShared || isIn(folder, change.path)))
          applyChange(this.platter, change);
        else left.push(change);
      }
      this.changes = left;
    };
  }

  isDurable(path: string, file: File): boolean {
    return this.platter.files.get(path) === file;
  }

  durableIn(folder: string): readonly File[] {
    const files: File[] = [];
    for (const [path, file] of this.platter.files) if (isIn(folder, path)) files.push(file);
    return files;
  }

  copy(): NameDurability<File> {
    const copy = new NamesInOrder<File>();
    copy.platter = { files: new Map(this.platter.files), folders: new Map(this.platter.folders) };
    copy.changes = this.changes;
    return copy;
  }

  cutPower(writtenUntilUs: number, random: Words): Names<File> {
    const written = this.changes.filter(({ atUs }) => atUs <= writtenUntilUs).length;
    const survivors = written + random.below(this.changes.length - written + 1);
    for (const change of this.changes.slice(0, survivors)) applyChange(this.platter, change);
    this.changes = [];
    dropUnreachable(this.platter);
    return this.platter;
  }
}

/** Removes files and folders inside a folder whose own name did not survive. */
function dropUnreachable(names: Names<unknown>): void {
  const reachable = (folder: string): boolean =>
    names.folders.has(folder) && (folder === '' || reachable(folderOf(folder)));
  for (const folder of [...names.folders.keys()]) if (!reachable(folder)) names.folders.delete(folder);
  for (const path of [...names.files.keys()]) if (!reachable(folderOf(path))) names.files.delete(path);
}
