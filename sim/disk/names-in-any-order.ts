/**
 * Names with no more order than POSIX promises (`DiskPlan.reordersNames`). An fsync of a folder covers only
 * the entries of that folder, and a power cut loses any subset of the other changes.
 *
 * A rename stays atomic: the file is under its old name or its new one. That takes some order. A change needs
 * the earlier changes to the same entries, the removal of a folder needs those that emptied it, and a move
 * into another folder needs the names that lead to that folder.
 *
 * An entry belongs to a folder and not to a path, because a folder's new name may survive without its files.
 */
import { folderOf, isIn } from './names.ts';
import type { FolderNode, NameChange, NameDurability, Names } from './names.ts';
import type { Words } from '../random/distributions.ts';

/** A name in a folder, and what it leads to, if anything. */
interface Entry<File> {
  /** The id of the folder. */
  readonly parent: number;
  readonly name: string;
  readonly file: File | undefined;
  readonly folder: FolderNode | undefined;
}

/** An entry, as `keyOf` spells it, or all entries of the folder with this id. */
type Key = string | number;

interface Unsynced<File> {
  readonly number: number;
  readonly atUs: number;
  /** The entries that it changed, as they were before. */
  readonly before: readonly Entry<File>[];
  readonly changes: readonly Key[];
  /** It survives only together with the earlier changes to these. */
  readonly needs: readonly Key[];
}

export class NamesInAnyOrder<File> implements NameDurability<File> {
  private readonly cached: Names<File>;
  private unsynced: Unsynced<File>[] = [];

  constructor(cached: Names<File>) {
    this.cached = cached;
  }

  willChange({ number, atUs, path, to }: NameChange<File>): void {
    const target = this.entryAt(to);
    const before = path === to ? [target] : [this.entryAt(path), target];
    const needs = before.map(keyOf);
    const changes = [...needs, ...before.map(({ parent }) => parent)];
    if (target.folder !== undefined) needs.push(target.folder.id);
    if (folderOf(path) !== folderOf(to)) {
      for (let above = folderOf(to); above !== ''; above = folderOf(above))
        needs.push(keyOf(this.entryAt(above)));
    }
    this.unsynced.push({ number, atUs, before, changes, needs });
  }

  keepNewest(): void {
    const newest = this.unsynced.at(-1);
    this.unsynced = lostIfKept(this.unsynced, (change) => change === newest);
  }

  startSync(folder: string, upTo: number): () => void {
    const id = this.idOf(folder);
    return () => {
      this.unsynced = lostIfKept(
        this.unsynced,
        ({ number, changes }) => number <= upTo && changes.includes(id),
      );
    };
  }

  isDurable(path: string, file: File): boolean {
    if (this.cached.files.get(path) !== file) return false;
    const key = keyOf(this.entryAt(path));
    return !this.unsynced.some(({ changes }) => changes.includes(key));
  }

  durableIn(folder: string): readonly File[] {
    const files: File[] = [];
    for (const [path, file] of this.cached.files)
      if (isIn(folder, path) && this.isDurable(path, file)) files.push(file);
    return files;
  }

  copy(): NameDurability<File> {
    const copy = new NamesInAnyOrder(this.cached);
    copy.unsynced = this.unsynced;
    return copy;
  }

  cutPower(writtenUntilUs: number, random: Words): Names<File> {
    const { files, folders } = this.cached;
    const lost = drawLost(
      this.unsynced.filter(({ atUs }) => atUs > writtenUntilUs),
      random,
    );
    this.unsynced = [];
    const paths = [...folders.keys(), ...files.keys()].filter((path) => path !== '');
    const undone = lost.flatMap(({ before }) => before).reverse();
    return namesBelow(folders.get('') as FolderNode, [...paths.map((path) => this.entryAt(path)), ...undone]);
  }

  private idOf(folder: string): number {
    return (this.cached.folders.get(folder) as FolderNode).id;
  }

  private entryAt(path: string): Entry<File> {
    return {
      parent: this.idOf(folderOf(path)),
      name: path.slice(path.lastIndexOf('/') + 1),
      file: this.cached.files.get(path),
      folder: this.cached.folders.get(path),
    };
  }
}

function keyOf({ parent, name }: Entry<unknown>): Key {
  return `${parent}/${name}`;
}

/**
 * Most mistakes show if one change is lost while the later ones survive, or if one overtakes the earlier
 * ones. A coin for each change seldom gives that. Draws of 0 lose everything, as `DiskPlan.tears` expects.
 */
function drawLost<File>(all: readonly Unsynced<File>[], random: Words): readonly Unsynced<File>[] {
  if (all.length === 0) return all;
  const way = random.below(8);
  const one = all[random.below(all.length)];
  if (way === 0) return all;
  if (way <= 3) return lostWith(all, (change) => change === one);
  if (way <= 5) return lostIfKept(all, (change) => change === one);
  return lostIfKept(all, () => random.below(2) === 0);
}

/** The chosen changes, and all that need them. */
function lostWith<File>(
  all: readonly Unsynced<File>[],
  isLost: (change: Unsynced<File>) => boolean,
): Unsynced<File>[] {
  const missing = new Set<Key>();
  const lost: Unsynced<File>[] = [];
  for (const change of all) {
    if (!isLost(change) && !change.needs.some((key) => missing.has(key))) continue;
    lost.push(change);
    for (const key of change.changes) missing.add(key);
  }
  return lost;
}

/** All but the chosen changes and those that they need. */
function lostIfKept<File>(
  all: readonly Unsynced<File>[],
  isKept: (change: Unsynced<File>) => boolean,
): Unsynced<File>[] {
  const needed = new Set<Key>();
  const lost: Unsynced<File>[] = [];
  for (const change of [...all].reverse()) {
    if (isKept(change) || change.changes.some((key) => needed.has(key))) {
      for (const key of change.needs) needed.add(key);
    } else lost.push(change);
  }
  return lost.reverse();
}

/** What can be reached from the root. Of several entries with one name, the last counts. */
function namesBelow<File>(root: FolderNode, entries: readonly Entry<File>[]): Names<File> {
  const children = new Map<number, Map<string, Entry<File>>>();
  for (const entry of entries) {
    const siblings = children.get(entry.parent) ?? new Map<string, Entry<File>>();
    siblings.set(entry.name, entry);
    children.set(entry.parent, siblings);
  }
  const names: Names<File> = { files: new Map(), folders: new Map([['', root]]) };
  // The loop also visits the folders that it adds.
  for (const [above, { id }] of names.folders) {
    for (const { name, file, folder } of children.get(id)?.values() ?? []) {
      const path = above === '' ? name : `${above}/${name}`;
      if (file !== undefined) names.files.set(path, file);
      if (folder !== undefined) names.folders.set(path, folder);
    }
  }
  return names;
}
