/**
 * One database: keys, values, and expiry times. An expired key counts as missing, and is removed when a
 * command uses it.
 */
import type { Limits } from './data/compact.ts';
import { updateForm } from './data/compact.ts';
import { Hash, Members } from './data/hash.ts';
import { NamedMap } from './data/names.ts';
import { Sequence } from './data/sequence.ts';
import { SortedSet } from './data/sorted-set.ts';
import { Stream } from './data/stream.ts';
import { errors } from './errors.ts';
import { Listeners } from './listeners.ts';

export type List = Sequence<string>;
export type Value = string | List | Hash | Members | SortedSet | Stream;

export interface Entry {
  readonly value: Value;
  readonly endsAtMs: number | null;
}

export interface KeyEvents {
  /** The time of the current command. */
  readonly nowMs: number;
  readonly limits: Limits;
  /** A replica hides keys whose time has ended, until its master removes them. */
  readonly hidesEnded: boolean;
  /** @param event the name of the event in notifications */
  changed(db: Keyspace, key: string, event: string): void;
  /**
   * The same for a change that clients who watch the key do not see.
   * @param event null: it is not published
   */
  noted(db: Keyspace, key: string, event: string | null): void;
  /** A key that did not exist has a value. */
  created(db: Keyspace, key: string): void;
  expired(db: Keyspace, key: string): void;
  /** Only in recorded runs. */
  readonly trace: KeyTrace | null;
  /** Only while a state is saved. */
  readonly savedKeys: KeyKeeper | null;
}

/** Keeps keys as they were before a change. */
export interface KeyKeeper {
  /** Call it before a command runs. @param words null for a command that has waited */
  runs(words: readonly string[] | null): void;
  /** Call it before a command gets a value, which it may change in place. */
  uses(db: Keyspace, key: string): void;
  /** Call it before a key changes. */
  keep(db: Keyspace, key: string): void;
}

/** Hears of keys before they are used. */
export interface KeyTrace {
  uses(db: Keyspace, key: string, value: Value | undefined): void;
  /** @param event as in `KeyEvents` */
  changed(db: Keyspace, key: string, event: string): void;
  /** A key is removed, whose time ended `agoMs` ago. */
  expires(db: Keyspace, key: string, value: Value | undefined, agoMs: number): void;
}

/**
 * From this number of keys with a time, those that have ended are removed even if no command asks for them.
 */
const SWEEP_FROM = 1024;

export class Keyspace {
  readonly index: number;
  /** Clients that watch a key for a transaction, and those that wait for it. */
  readonly watchers = new Listeners();
  readonly waiters = new Listeners();
  readonly #events: KeyEvents;
  #values = new NamedMap<Value>();
  /** The keys that end, with their times. */
  #expiries = new SortedSet();

  constructor(index: number, events: KeyEvents) {
    this.index = index;
    this.#events = events;
  }

  get nowMs(): number {
    return this.#events.nowMs;
  }
  get limits(): Limits {
    return this.#events.limits;
  }
  get size(): number {
    return this.#values.size;
  }
  get expiring(): number {
    return this.#expiries.size;
  }

  get(key: string): Value | undefined {
    const isHidden = this.#expiries.size > 0 && this.#expire(key);
    this.#uses(key);
    this.#events.savedKeys?.uses(this, key);
    return isHidden ? undefined : this.#values.get(key);
  }
  /** The value as it is stored, even if its time has ended. */
  peek(key: string): Value | undefined {
    return this.#values.get(key);
  }
  #uses(key: string): void {
    this.#events.trace?.uses(this, key, this.#values.get(key));
  }
  #keep(key: string): void {
    this.#events.savedKeys?.keep(this, key);
  }
  has(key: string): boolean {
    return this.get(key) !== undefined;
  }

  string(key: string): string | undefined {
    const value = this.get(key);
    if (value === undefined || typeof value === 'string') return value;
    throw errors.wrongType;
  }
  list(key: string): List | undefined {
    return this.#instance(key, Sequence<string>);
  }
  hash(key: string): Hash | undefined {
    return this.#instance(key, Hash);
  }
  members(key: string): Members | undefined {
    return this.#instance(key, Members);
  }
  sortedSet(key: string): SortedSet | undefined {
    return this.#instance(key, SortedSet);
  }
  stream(key: string): Stream | undefined {
    return this.#instance(key, Stream);
  }
  #instance<V extends Value>(key: string, Type: new () => V): V | undefined {
    const value = this.get(key);
    if (value === undefined || value instanceof Type) return value;
    throw errors.wrongType;
  }

  /** The value, or a new one under this key. */
  orNew<V extends Value>(key: string, known: V | undefined, make: () => V): V {
    if (known !== undefined) return known;
    const value = make();
    this.#set(key, value);
    return value;
  }
  #set(key: string, value: Value): void {
    this.#keep(key);
    const before = this.#values.size;
    this.#values.set(key, value);
    if (this.#values.size > before) this.#events.created(this, key);
  }

  /** Replaces the value of a key, and keeps its expiry. */
  put(key: string, value: Value, event: string): void {
    this.#uses(key);
    this.#set(key, value);
    this.changed(key, event);
  }
  /** Replaces the value of a key and its expiry. */
  replace(key: string, value: Value, event: string, expiresAtMs: number | null = null): void {
    this.#uses(key);
    this.#set(key, value);
    this.setExpiry(key, expiresAtMs);
    this.changed(key, event);
  }
  /** Stores the result of a command. An empty one removes the key. @returns its size */
  store(key: string, value: string | List | Members | SortedSet, event: string): number {
    const size = sizeOf(value);
    if (size > 0) this.replace(key, value, event);
    else this.delete(key);
    return size;
  }
  /** Removes a key, and reports that. @returns whether it existed */
  delete(key: string): boolean {
    const existed = this.remove(key);
    if (existed) this.changed(key, 'del');
    return existed;
  }
  remove(key: string): boolean {
    if (!this.has(key)) return false;
    this.#keep(key);
    this.#expiries.delete(key);
    return this.#values.delete(key);
  }
  /** Sets or removes a key, and reports nothing. */
  putBack(key: string, entry: Entry | null): void {
    this.#keep(key);
    if (entry === null) this.#values.delete(key);
    else this.#values.set(key, entry.value);
    if (entry?.endsAtMs == null) this.#expiries.delete(key);
    else this.#expiries.set(key, entry.endsAtMs);
  }
  noted(key: string, event: string | null): void {
    this.#events.noted(this, key, event);
  }
  /** Reports a change, and removes the key if its value is empty. */
  changed(key: string, event: string): void {
    this.#events.trace?.changed(this, key, event);
    this.#events.changed(this, key, event);
    const value = this.#values.get(key);
    if (value === undefined || typeof value === 'string' || value instanceof Stream) return;
    if (sizeOf(value) === 0) this.delete(key);
    else if (!(value instanceof Sequence)) updateForm(value, this.limits);
  }

  expiryOf(key: string): number | null {
    return this.#expiries.scoreOf(key) ?? null;
  }
  setExpiry(key: string, atMs: number | null): void {
    this.#keep(key);
    if (atMs === null) {
      if (this.#expiries.size > 0) this.#expiries.delete(key);
      return;
    }
    this.#expiries.set(key, atMs);
    if (this.#expiries.size > SWEEP_FROM) this.sweep();
  }
  /** Removes the keys that have ended. @param atMs that had ended then */
  sweep(atMs = this.#events.nowMs): void {
    while (!this.#events.hidesEnded) {
      const [key, endsAtMs] = this.#expiries.order.at(0) ?? [];
      if (key === undefined || endsAtMs! > atMs) return;
      this.#expire(key);
    }
  }
  /** Removes a key that has ended. @returns whether it is hidden instead */
  #expire(key: string): boolean {
    const atMs = this.#expiries.scoreOf(key);
    if (atMs === undefined || atMs > this.#events.nowMs) return false;
    if (this.#events.hidesEnded) return true;
    this.#events.trace?.expires(this, key, this.#values.get(key), this.#events.nowMs - atMs);
    this.#keep(key);
    this.#expiries.delete(key);
    this.#values.delete(key);
    this.#events.expired(this, key);
    return false;
  }

  keys(): string[] {
    this.sweep();
    return this.shown([...this.#values.keys()]);
  }
  /** Leaves out the keys that a replica hides from clients. */
  shown(keys: string[]): string[] {
    return this.#events.hidesEnded ? keys.filter((key) => !this.#expire(key)) : keys;
  }
  /** The names of all keys, to scan them or to choose one. */
  get names(): NamedMap<Value>['names'] {
    this.sweep();
    return this.#values.names;
  }
  /** All keys as they are stored, also those whose time has ended. */
  stored(): readonly (readonly [key: string, value: Value, endsAtMs: number | null])[] {
    return [...this.#values].map(([key, value]) => [key, value, this.expiryOf(key)]);
  }
  clear(): void {
    for (const key of this.#values.keys()) {
      this.#uses(key);
      this.#keep(key);
    }
    this.#values = new NamedMap();
    this.#expiries = new SortedSet();
  }
  /** Swaps the contents of two databases. */
  swap(other: Keyspace): void {
    if (this.#events.savedKeys !== null)
      for (const key of [...this.#values.keys(), ...other.#values.keys()]) {
        this.#keep(key);
        other.#keep(key);
      }
    [this.#values, other.#values] = [other.#values, this.#values];
    [this.#expiries, other.#expiries] = [other.#expiries, this.#expiries];
  }
}

export function sizeOf(value: Value): number {
  if (value instanceof Stream) return value.entries.length;
  return typeof value === 'string' || value instanceof Sequence ? value.length : value.size;
}

export function typeOf(value: Value | undefined): string {
  if (value === undefined) return 'none';
  if (typeof value === 'string') return 'string';
  if (value instanceof Sequence) return 'list';
  if (value instanceof Hash) return 'hash';
  if (value instanceof Members) return 'set';
  return value instanceof Stream ? 'stream' : 'zset';
}

export function copyOf(value: Value): Value {
  return typeof value === 'string' ? value : value.copy();
}
