/**
 * Snapshots of all keys in the file `dump.rdb`. As in Redis, the setting `save` says after how many seconds
 * and changes one is written, while the server goes on. After a crash, the server has the data of the latest
 * one. The file contains commands, and not Redis' own format.
 */
import fs from 'node:fs';
import { join } from 'node:path';
import { syncFolder } from '../../sync-folder.ts';
import { load } from './append-only-load.ts';
import { RedisError } from '../errors.ts';
import { requestOf } from '../requests.ts';
import type { Settings } from '../settings.ts';

export const SNAPSHOT = 'dump.rdb';
/** The delay before the next attempt after a failure. */
const RETRY_MS = 5_000;

const options = { encoding: 'latin1', flush: true } as const;

function attempt(work: () => void): Error | null {
  try {
    work();
    return null;
  } catch (error) {
    return error as Error;
  }
}

interface Rule {
  readonly ms: number;
  readonly changes: number;
}

export class Snapshots {
  readonly #settings: Settings;
  readonly #commands: () => Iterable<readonly string[]>;
  #rules: readonly Rule[] = [];
  #rulesText = '';
  #savedAtMs = Date.now();
  /** Since the last snapshot. */
  #changes = 0;
  #timer: { readonly handle: NodeJS.Timeout; readonly atMs: number } | null = null;
  /** How many snapshots were begun. */
  begun = 0;
  isSaving = false;
  hasFailed = false;

  /** @param commands make all keys again */
  constructor(settings: Settings, commands: () => Iterable<readonly string[]>) {
    this.#settings = settings;
    this.#commands = commands;
  }

  get #path(): string {
    return join(this.#settings.get('dir'), SNAPSHOT);
  }
  get #newPath(): string {
    return `${this.#path}.new`;
  }
  get savedAtMs(): number {
    return this.#savedAtMs;
  }
  get changes(): number {
    return this.#changes;
  }
  /** Why changes are refused: they could not be saved. */
  get problem(): RedisError | null {
    return this.hasFailed && this.#settings.get('save') !== '' ? cannotSave : null;
  }

  /** Runs the commands of the latest snapshot. */
  restore(replay: (words: string[]) => boolean): void {
    if (fs.existsSync(this.#path)) load(this.#path, replay);
  }

  /** Call it after changes. */
  changed(count: number): void {
    this.#changes += count;
    this.#plan();
  }

  /** Sets a timer for the first rule that will hold. */
  #plan(): void {
    const text = this.#settings.get('save');
    if (text !== this.#rulesText) {
      this.#rulesText = text;
      this.#rules = rulesOf(text);
    }
    let atMs = Infinity;
    for (const { ms, changes } of this.#rules)
      if (this.#changes >= changes) atMs = Math.min(atMs, this.#savedAtMs + ms);
    // After a failure, the next attempt is already planned.
    if (
      atMs === Infinity ||
      this.isSaving ||
      this.hasFailed ||
      (this.#timer !== null && this.#timer.atMs <= atMs)
    )
      return;
    if (this.#timer !== null) clearTimeout(this.#timer.handle);
    this.#writeAt(atMs);
  }

  #writeAt(atMs: number): void {
    const handle = setTimeout(
      () => {
        this.#timer = null;
        this.write();
      },
      Math.max(0, atMs - Date.now()),
    );
    handle.unref();
    this.#timer = { handle, atMs };
  }

  #text(): string {
    return [...this.#commands()].map(requestOf).join('');
  }

  /** Writes a snapshot while the server goes on. */
  write(): void {
    if (this.isSaving) return;
    this.isSaving = true;
    this.begun += 1;
    const { changes } = this;
    const done = (error: Error | null): void => {
      this.isSaving = false;
      this.#ended(error ?? attempt(() => this.#publish()), changes);
    };
    const failure = attempt(() => fs.mkdirSync(this.#settings.get('dir'), { recursive: true }));
    if (failure === null) fs.writeFile(this.#newPath, this.#text(), options, done);
    else done(failure);
  }

  /** Writes a snapshot before anything else happens. @returns whether that was possible */
  writeNow(): boolean {
    this.begun += 1;
    const failure = attempt(() => {
      fs.mkdirSync(this.#settings.get('dir'), { recursive: true });
      fs.writeFileSync(this.#newPath, this.#text(), options);
      this.#publish();
    });
    this.#ended(failure, this.#changes);
    return failure === null;
  }

  /** Replaces the previous snapshot, which is whole until then. */
  #publish(): void {
    fs.renameSync(this.#newPath, this.#path);
    syncFolder(this.#settings.get('dir'));
  }

  #ended(error: Error | null, changes: number): void {
    this.hasFailed = error !== null;
    if (error === null) {
      this.#changes -= changes;
      this.#savedAtMs = Date.now();
      this.#plan();
      return;
    }
    // eslint-disable-next-line no-console
    console.error(`The snapshot was not written: ${error.message}`);
    if (this.#settings.get('save') !== '') this.#writeAt(Date.now() + RETRY_MS);
  }
}

const cannotSave = new RedisError(
  "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Commands that may modify the data set are disabled, because this instance is configured to report errors during writes if RDB snapshotting fails (stop-writes-on-bgsave-error option). Please check the Redis logs for details about the RDB error.",
);

/** @param text pairs of seconds and changes */
function rulesOf(text: string): readonly Rule[] {
  return [...text.matchAll(/(\d+) (\d+)/g)].map(([, seconds, changes]) => ({
    ms: 1000 * (Number(seconds) + 1),
    changes: Number(changes),
  }));
}
