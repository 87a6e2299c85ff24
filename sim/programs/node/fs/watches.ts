/**
 * Emits changes of files and folders as inotify does, in the order and number of Linux' events. A watch
 * belongs to the file that its path led to, also after the file was renamed.
 */
import { basename, dirname } from 'node:path/posix';
import type { Kind } from './notes.ts';

/** `rename` also stands for new and removed names, and for all that happens to folders themselves. */
type Event = 'change' | 'rename';
/** As inotify tells them apart. */
type What = 'written' | 'changed' | 'created' | 'removed' | 'moved' | 'folder' | 'deleted' | 'ignored';

/** @param name within a watched folder; empty: the event is about the watched file itself */
export type WatchListener = (event: Event, name: string) => void;

/**
 * A watched file or folder. All who watch it hear its events, also those that were not read when they began.
 */
interface Watched {
  /** Where it is now; null: it is gone. */
  path: string | null;
  readonly hearers: Set<WatchListener>;
}

interface WatchEvent {
  readonly watched: Watched;
  readonly what: What;
  readonly name: string;
}

export class Watches {
  #all: Watched[] = [];
  readonly #soon: (callback: () => void) => void;
  /** These events have not been read yet. */
  readonly #unread: WatchEvent[] = [];

  /** @param soon schedules a callback of the program */
  constructor(soon: (callback: () => void) => void) {
    this.#soon = soon;
  }

  /** @returns a function that ends the watch */
  add(path: string, listener: WatchListener): () => void {
    let watched = this.#all.find((one) => one.path === path);
    if (watched === undefined) this.#all.push((watched = { path, hearers: new Set() }));
    const { hearers } = watched;
    hearers.add(listener);
    return () => {
      hearers.delete(listener);
      this.#all = this.#all.filter((one) => one.hearers.size > 0);
    };
  }

  created(path: string): void {
    this.#inFolder(path, 'created');
  }
  written(path: string): void {
    this.#itself(path, 'written');
    this.#inFolder(path, 'written');
  }
  changed(path: string, kind: Kind): void {
    const what = kind === 'folder' ? 'folder' : 'changed';
    this.#itself(path, what);
    this.#inFolder(path, what);
  }
  /** @param isLast whether the file has no other name */
  removed(path: string, kind: Kind, isLast: boolean): void {
    if (kind === 'folder') this.#gone(path);
    this.#inFolder(path, 'removed');
    if (kind === 'folder') return;
    this.#itself(path, 'changed');
    if (isLast) this.#gone(path);
  }
  /**
   * @param replaced what was at the new path
   * @param isLast whether that had no other name
   */
  moved(from: string, to: string, replaced: Kind | null, isLast: boolean): void {
    if (this.#all.length === 0) return;
    this.#inFolder(from, 'moved');
    this.#inFolder(to, 'moved');
    if (replaced === 'file') this.#itself(to, 'changed');
    if (replaced !== null && isLast) this.#gone(to);
    for (const watched of this.#all)
      if (watched.path === to) watched.path = null;
      else if (watched.path === from || watched.path?.startsWith(`${from}/`) === true)
        watched.path = to + watched.path.slice(from.length);
    this.#itself(to, 'moved');
  }

  #gone(path: string): void {
    for (const watched of this.#all) {
      if (watched.path !== path) continue;
      this.#emit(watched, 'deleted', '');
      // The watch itself ends.
      this.#emit(watched, 'ignored', '');
      watched.path = null;
    }
  }
  #itself(path: string, what: What): void {
    for (const watched of this.#all) if (watched.path === path) this.#emit(watched, what, '');
  }
  #inFolder(path: string, what: What): void {
    if (this.#all.length === 0) return;
    const folder = dirname(path);
    for (const watched of this.#all) if (watched.path === folder) this.#emit(watched, what, basename(path));
  }

  /** An event that equals the last one, which was not read yet, adds nothing. */
  #emit(watched: Watched, what: What, name: string): void {
    const last = this.#unread.at(-1);
    if (last?.watched === watched && last.what === what && last.name === name) return;
    this.#unread.push({ watched, what, name });
    this.#soon(() => this.#read());
  }
  #read(): void {
    const { watched, what, name } = this.#unread.shift()!;
    const event = what === 'written' || what === 'changed' ? 'change' : 'rename';
    for (const listener of [...watched.hearers]) if (watched.hearers.has(listener)) listener(event, name);
  }
}
