/**
 * The append-only file: all commands that changed data, to be run again at the next start. As in Redis,
 * `appendfsync` decides what it contains after a crash. `always` answers after the disk has the change. With
 * `everysec`, a power cut loses up to two seconds; with `no`, everything that the disk had not yet written by
 * itself. A killed process loses only what `everysec` was holding back during an fsync.
 */
import fs from 'node:fs';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { reasonOf } from '../../disk-errors.ts';
import { syncFolder } from '../../sync-folder.ts';
import { DamagedFile, load } from './append-only-load.ts';
import { requestOf } from '../requests.ts';
import type { Journal } from '../server.ts';
import type { Settings } from '../settings.ts';

const SECOND_MS = 1000;
/** Writes are postponed during an fsync, but no longer than this. Then a write waits for the disk. */
const POSTPONE_MS = 2000;

export class AppendOnlyFile implements Journal {
  readonly #settings: Settings;
  readonly #path: string;
  #descriptor: number;
  #size: number;
  /** Data that is not written yet. */
  #buffer = '';
  #database = -1;
  #syncing = false;
  #unsynced = false;
  #postponedSinceMs: number | null = null;
  #timer: ReturnType<typeof setTimeout> | null = null;
  problem: string | null = null;

  /** @param replay runs a command from the file. @returns whether there is such a command */
  constructor(settings: Settings, replay: (words: string[]) => boolean) {
    this.#settings = settings;
    const folder = settings.get('dir');
    const path = join(folder, settings.get('appendfilename'));
    this.#path = path;
    fs.mkdirSync(folder, { recursive: true });
    this.#size = fs.existsSync(path) ? loadOrExit(path, replay) : 0;
    this.#descriptor = fs.openSync(path, 'a');
    // Otherwise a power cut would lose the file's name, and with it all data.
    for (const one of [folder, dirname(folder)]) syncFolder(one);
  }

  write(database: number, words: readonly string[]): void {
    if (database !== this.#database) this.#buffer += requestOf(['SELECT', String(database)]);
    this.#database = database;
    this.#buffer += requestOf(words);
  }

  rewrite(commands: Iterable<readonly string[]>): void {
    this.flush();
    const path = `${this.#path}.new`;
    fs.writeFileSync(path, [...commands].map(requestOf).join(''), { encoding: 'latin1', flush: true });
    fs.renameSync(path, this.#path);
    syncFolder(dirname(this.#path));
    fs.closeSync(this.#descriptor);
    this.#descriptor = fs.openSync(this.#path, 'a');
    this.#size = fs.fstatSync(this.#descriptor).size;
    this.#database = -1;
  }

  flush(): void {
    if (this.#buffer === '' || this.#isPostponed()) return;
    try {
      this.#size += fs.writeSync(this.#descriptor, this.#buffer, null, 'latin1');
    } catch (error) {
      this.#failed(error as Error);
      return;
    }
    this.#buffer = '';
    this.problem = null;
    this.#unsynced = true;
    const policy = this.#settings.get('appendfsync');
    if (policy === 'always') this.#syncNow();
    else if (policy === 'everysec') this.#later();
  }

  sync(): void {
    if (this.#buffer === '' && !this.#unsynced && !this.#syncing) return;
    try {
      this.#size += fs.writeSync(this.#descriptor, this.#buffer, null, 'latin1');
    } catch (error) {
      this.#failed(error as Error);
      throw error;
    }
    this.#buffer = '';
    this.problem = null;
    fs.fdatasyncSync(this.#descriptor);
    this.#unsynced = false;
  }

  /** Redis postpones writes for some time during an fsync, because they would block. */
  #isPostponed(): boolean {
    if (!this.#syncing) return false;
    const nowMs = Date.now();
    this.#postponedSinceMs ??= nowMs;
    return nowMs - this.#postponedSinceMs < POSTPONE_MS;
  }

  #syncNow(): void {
    try {
      fs.fdatasyncSync(this.#descriptor);
      this.#unsynced = false;
    } catch (error) {
      this.#stop(
        `Can't persist AOF for fsync error when the AOF fsync policy is 'always': ${reasonOf(error)}`,
      );
    }
  }

  #later(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = null;
      this.flush();
      if (this.#unsynced && !this.#syncing) this.#sync();
    }, SECOND_MS);
  }

  #sync(): void {
    this.#syncing = true;
    this.#unsynced = false;
    fs.fdatasync(this.#descriptor, (error) => {
      this.#syncing = false;
      this.#postponedSinceMs = null;
      if (error !== null) {
        this.problem = reasonOf(error);
        this.#unsynced = true;
        this.#later();
      }
      this.flush();
    });
  }

  #failed(error: Error): void {
    if (this.#settings.get('appendfsync') === 'always')
      this.#stop(
        `Can't recover from AOF write error when the AOF fsync policy is 'always': ${reasonOf(error)}`,
      );
    // An incomplete command would stop the next start.
    fs.ftruncateSync(this.#descriptor, this.#size);
    this.problem = reasonOf(error);
    this.#later();
  }

  /** The server has answered requests that it cannot store. */
  #stop(message: string): never {
    // eslint-disable-next-line no-console
    console.error(`${message}. Exiting...`);
    process.exit(1);
  }
}

function loadOrExit(path: string, replay: (words: string[]) => boolean): number {
  try {
    return load(path, replay);
  } catch (error) {
    if (!(error instanceof DamagedFile)) throw error;
    // eslint-disable-next-line no-console
    console.error(error.message);
    return process.exit(1);
  }
}
