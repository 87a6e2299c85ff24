/** Maps and sets whose names can be scanned, and drawn at random, without a walk through all of them. */
import { Buckets } from './buckets.ts';

/** A walk through fewer names is cheap. */
const BUCKETS_FROM = 256;

interface Named {
  readonly size: number;
  keys(): IterableIterator<string>;
}

/** The names of a map or set, in buckets once they are many, or once somebody scans them. */
export class Names {
  readonly #all: Named;
  #buckets: Buckets | null = null;
  constructor(all: Named) {
    this.#all = all;
  }

  get all(): readonly string[] {
    return [...this.#all.keys()];
  }

  added(name: string): void {
    if (this.#buckets !== null) this.#buckets.add(name);
    else if (this.#all.size >= BUCKETS_FROM) this.#buckets = new Buckets(this.#all.keys());
  }
  removed(name: string): void {
    this.#buckets?.remove(name);
  }
  forget(): void {
    this.#buckets = null;
  }

  scan(cursor: number, count: number): ReturnType<Buckets['scan']> {
    return (this.#buckets ??= new Buckets(this.#all.keys())).scan(cursor, count);
  }

  /** Each name is equally likely. @param below draws a number @returns undefined if there is none */
  any(below: (count: number) => number): string | undefined {
    const { size } = this.#all;
    if (size === 0) return undefined;
    if (size >= BUCKETS_FROM && this.#buckets !== null) return this.#buckets.any(below);
    let left = below(size);
    for (const name of this.#all.keys()) if ((left -= 1) < 0) return name;
    return undefined;
  }
}

export class NamedMap<V> extends Map<string, V> {
  readonly names = new Names(this);

  override set(name: string, value: V): this {
    const before = this.size;
    super.set(name, value);
    if (this.size > before) this.names.added(name);
    return this;
  }
  override delete(name: string): boolean {
    const existed = super.delete(name);
    if (existed) this.names.removed(name);
    return existed;
  }
  override clear(): void {
    super.clear();
    this.names.forget();
  }
}

export class NamedSet extends Set<string> {
  readonly names = new Names(this);

  override add(name: string): this {
    const before = this.size;
    super.add(name);
    if (this.size > before) this.names.added(name);
    return this;
  }
  override delete(name: string): boolean {
    const existed = super.delete(name);
    if (existed) this.names.removed(name);
    return existed;
  }
}
