/** Saves the keys of a server. A saved state holds only those that commands have changed since. */
import type { Change, EditResult, RowEdit, SavedState, Store } from '../../../../store.ts';
import type { Row } from '../../changes.ts';
import { changesBetween } from '../../changes.ts';
import { Hash } from '../data/hash.ts';
import { Stream } from '../data/stream.ts';
import { rowOf } from '../tracing/key-rows.ts';
import type { Entry, KeyKeeper, Keyspace } from '../keyspace.ts';
import { copyOf } from '../keyspace.ts';
import { commandsFor } from './rewriting.ts';
import type { Server } from '../server.ts';
import { isWrite } from '../writes.ts';

interface State {
  /** No command gets these values, so they never change. Null: the key did not exist. */
  readonly kept: Map<Keyspace, Map<string, Entry | null>>;
  readonly savedAtMs: number;
  /** While the server has begun no more snapshots than these, its file has no later change. */
  snapshots: number;
}

export class SavedKeys implements Store, KeyKeeper {
  readonly #server: Server;
  readonly #nowMs: () => number;
  readonly #states = new Set<State>();
  #mayWrite = false;

  constructor(server: Server, nowMs: () => number) {
    this.#server = server;
    this.#nowMs = nowMs;
  }

  obstacle(): string | null {
    const { clients, snapshots } = this.#server;
    if (this.isReplica()) return 'it is a replica, whose data follows its master';
    if ([...clients].some(({ queued }) => queued !== null)) return 'a transaction is open';
    return snapshots!.isSaving ? 'a snapshot is being written' : null;
  }

  isReplica(): boolean {
    return this.#server.replication.link !== null;
  }

  save(): SavedState {
    const server = this.#server;
    const state: State = { kept: new Map(), savedAtMs: this.#nowMs(), snapshots: server.snapshots!.begun };
    this.#states.add(state);
    server.savedKeys = this;
    return {
      changes: () => this.#changesSince(state),
      obstacle: () => this.obstacle(),
      restore: () => this.#restore(state),
      release: () => {
        this.#states.delete(state);
        if (this.#states.size === 0) server.savedKeys = null;
      },
    };
  }

  /** Sets a string, or fields of a hash. `where.key` names the key, and the column `''` a whole string. */
  edit({ place, where, set }: RowEdit): EditResult {
    const db = this.#server.databases[Number(place)];
    const key = String(where?.['key']);
    const entry = db === undefined ? null : copied(entryOf(db, key));
    if (db === undefined || entry === null) return { error: 'it has no such key' };
    let { value } = entry;
    for (const [field, text] of Object.entries(set)) {
      if (value instanceof Hash) value.set(field, String(text));
      else if (typeof value === 'string' && field === '') value = String(text);
      else return { error: 'only a whole string, or a field of a hash, can be set' };
    }
    this.keep(db, key);
    this.#server.together(() => this.#putBack(db, key, { ...entry, value }));
    return { row: set };
  }

  runs(words: readonly string[] | null): void {
    this.#mayWrite = words === null || isWrite(this.#server.find(words)!, words[0]!.toLowerCase());
  }

  uses(db: Keyspace, key: string): void {
    if (this.#mayWrite) this.keep(db, key);
  }

  keep(db: Keyspace, key: string): void {
    // RESTORE builds its value in a database of its own.
    if (db !== this.#server.databases[db.index]) return;
    let entry: Entry | null | undefined;
    for (const { kept } of this.#states) {
      const keys = kept.get(db) ?? new Map<string, Entry | null>();
      kept.set(db, keys);
      if (!keys.has(key)) keys.set(key, (entry ??= copied(entryOf(db, key))));
    }
  }

  #changesSince({ kept, savedAtMs }: State): Change[] {
    const nowMs = this.#nowMs();
    const [before, after]: [Row[], Row[]] = [[], []];
    for (const [db, keys] of kept)
      for (const [key, saved] of keys) {
        const present = entryOf(db, key);
        if (isAlive(present, nowMs)) after.push(rowOf(db, key, present));
        // A key that has only run out of time is no change.
        const seenAtMs = isAlive(present, nowMs) ? savedAtMs : nowMs;
        if (isAlive(saved, seenAtMs)) before.push(rowOf(db, key, saved));
      }
    return changesBetween(before, after);
  }

  #restore(state: State): void {
    const server = this.#server;
    server.nowMs = Date.now();
    const snapshots = server.snapshots!;
    // Replicas and the append-only file get all keys or none.
    server.together(() => {
      for (const [db, keys] of state.kept) for (const [key, saved] of keys) this.#putBack(db, key, saved);
    });
    state.kept.clear();
    server.journal?.sync();
    if (server.journal === null && snapshots.begun !== state.snapshots) {
      if (!snapshots.writeNow()) throw new Error('its snapshot cannot be written');
      state.snapshots = snapshots.begun;
    }
    server.waiting.serve();
    server.flush();
  }

  #putBack(db: Keyspace, key: string, saved: Entry | null): void {
    const commands = commandsToMake(key, saved);
    const isChanged = JSON.stringify(commands) !== JSON.stringify(commandsToMake(key, entryOf(db, key)));
    db.putBack(key, copied(saved));
    if (isChanged) this.#server.replaced(db, key, commands);
    // Otherwise an outer state would collect each key that came and went under an inner one.
    if (saved === null)
      for (const { kept } of this.#states) if (kept.get(db)?.get(key) === null) kept.get(db)!.delete(key);
  }
}

function entryOf(db: Keyspace, key: string): Entry | null {
  const value = db.peek(key);
  return value === undefined ? null : { value, endsAtMs: db.expiryOf(key) };
}

function copied(entry: Entry | null): Entry | null {
  if (entry === null) return null;
  const { value, endsAtMs } = entry;
  return { value: value instanceof Stream ? value.copyWithNodes() : copyOf(value), endsAtMs };
}

function isAlive(entry: Entry | null, atMs: number): entry is Entry {
  return entry !== null && (entry.endsAtMs === null || entry.endsAtMs > atMs);
}

function commandsToMake(key: string, entry: Entry | null): (readonly string[])[] {
  const commands = [['DEL', key], ...(entry === null ? [] : commandsFor(key, entry.value))];
  if (entry?.endsAtMs != null) commands.push(['PEXPIREAT', key, String(entry.endsAtMs)]);
  return commands;
}
