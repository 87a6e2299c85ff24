/** Emits the changes that one program makes to the watches of all programs of its machine. */
import type { Guest } from '../../program/guest.ts';
import type { Machine } from '../../program/machine.ts';
import type { Kind } from './notes.ts';
import type { WatchListener } from './watches.ts';
import { Watches } from './watches.ts';

/** One for each program of the machine that uses files. */
const byMachine = new WeakMap<Machine, Set<Watches>>();

export class HostWatches {
  readonly #own: Watches;
  readonly #all: Set<Watches>;

  constructor(guest: Guest) {
    this.#own = new Watches((callback) => guest.io(this, callback));
    this.#all = (byMachine.get(guest.machine) ?? new Set()).add(this.#own);
    byMachine.set(guest.machine, this.#all);
    guest.sockets.own(() => this.#all.delete(this.#own));
  }

  /** @returns a function that ends the watch */
  add(path: string, listener: WatchListener): () => void {
    return this.#own.add(path, listener);
  }
  created(path: string): void {
    for (const watches of this.#all) watches.created(path);
  }
  written(path: string): void {
    for (const watches of this.#all) watches.written(path);
  }
  changed(path: string, kind: Kind): void {
    for (const watches of this.#all) watches.changed(path, kind);
  }
  removed(path: string, kind: Kind, isLast: boolean): void {
    for (const watches of this.#all) watches.removed(path, kind, isLast);
  }
  moved(from: string, to: string, replaced: Kind | null, isLast: boolean): void {
    for (const watches of this.#all) watches.moved(from, to, replaced, isLast);
  }
}
