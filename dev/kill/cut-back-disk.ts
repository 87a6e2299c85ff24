/**
 * A disk on a real file system that loses data that was not durable. A killed process does not lose its page
 * cache, so a test that only kills processes would never find a missing fsync. At each start this disk
 * restores the state after a power cut:
 *
 * - each file is truncated to the length that its last completed fsync covered;
 * - each folder gets the names that its last completed fsync covered: newer files disappear, removed and
 *   renamed ones come back.
 *
 * The durable state is kept next to the data in `durable/`. For each fsync of a folder there is a folder with
 * hard links to its files; a link also keeps the content of a file that is removed later. A journal records
 * durable lengths by inode, and which of these folders is current. The process may be killed at any time,
 * because each change takes effect with one line of the journal.
 *
 * With `lying`, fsync reports success but does nothing, like a disk with a volatile cache. A group on such
 * disks must lose acknowledged data. This proves that the test would notice it.
 */
import fs from 'node:fs';
import { join } from 'node:path';
import { FileDisk } from '../../core/host/index.ts';
import type { SyncEnded } from '../../core/host/index.ts';
import type { DiskError, FileHandle } from '../../core/ports.ts';

const shadow = 'durable';
const journalName = 'journal.txt';

export class CutBackDisk extends FileDisk {
  readonly #root: string;
  readonly #ended: SyncEnded;
  readonly #lying: boolean;
  readonly #open = new Map<FileHandle, string>();
  /** For each folder, the folder below `durable/` that holds its durable names. */
  readonly #names: Map<string, number>;
  #lastNames = 0;
  /** Called when an fsync ends, to record what it made durable. */
  readonly #pending = new Map<number, () => void>();

  /** Restores the durable state that an earlier process left. */
  constructor(root: string, ended: SyncEnded, lying: boolean) {
    super(root, (token, error) => this.#synced(token, error));
    this.#root = root;
    this.#ended = ended;
    this.#lying = lying;
    this.#names = cutBack(root);
    for (const kept of fs.readdirSync(join(root, shadow)))
      this.#lastNames = Math.max(this.#lastNames, Number(kept) || 0);
  }

  override create(path: string): FileHandle {
    const file = super.create(path);
    this.#open.set(file, path);
    // The inode may have belonged to another file.
    this.#journal(inodeOf(join(this.#root, path)), 0);
    return file;
  }

  override open(path: string): FileHandle {
    const file = super.open(path);
    this.#open.set(file, path);
    return file;
  }

  override close(file: FileHandle): void {
    this.#open.delete(file);
    super.close(file);
  }

  override rename(from: string, to: string): void {
    super.rename(from, to);
    for (const [file, path] of this.#open) if (path === from) this.#open.set(file, to);
  }

  override fsync(file: FileHandle, token: number): void {
    if (this.#lying) {
      setImmediate(() => this.#ended(token, null));
      return;
    }
    const inode = inodeOf(join(this.#root, this.#open.get(file)!));
    const length = this.size(file);
    this.#pending.set(token, () => this.#journal(inode, length));
    super.fsync(file, token);
  }

  override fsyncFolder(folder: string, token: number): void {
    if (this.#lying) {
      setImmediate(() => this.#ended(token, null));
      return;
    }
    // The current names. They count once the fsync has ended.
    this.#lastNames += 1;
    const names = this.#lastNames;
    linkNames(join(this.#root, folder), join(this.#root, shadow, String(names)));
    this.#pending.set(token, () => {
      this.#note(`names ${names} ${folder}`);
      const before = this.#names.get(folder);
      if (before !== undefined) fs.rmSync(join(this.#root, shadow, String(before)), { recursive: true });
      this.#names.set(folder, names);
    });
    super.fsyncFolder(folder, token);
  }

  #synced(token: number, error: DiskError | null): void {
    // Record durable data before the replica, and therefore any client, can know of it.
    if (error === null) this.#pending.get(token)?.();
    this.#pending.delete(token);
    this.#ended(token, error);
  }

  #journal(inode: number, length: number): void {
    this.#note(`length ${length} ${inode}`);
  }

  #note(line: string): void {
    fs.appendFileSync(join(this.#root, shadow, journalName), `${line}\n`);
  }
}

function inodeOf(path: string): number {
  return fs.statSync(path).ino;
}

/** Makes hard links in `to` to the files of `from`. Subfolders become empty folders of the same name. */
function linkNames(from: string, to: string): void {
  fs.mkdirSync(to, { recursive: true });
  for (const entry of fs.readdirSync(from, { withFileTypes: true })) {
    if (entry.isDirectory()) fs.mkdirSync(join(to, entry.name));
    else fs.linkSync(join(from, entry.name), join(to, entry.name));
  }
}

/** Whether an entry of the root belongs to the replica's log. The host makes other files durable itself. */
function isLogFolder(name: string): boolean {
  return /^\d+$/.test(name);
}

/** Reads durable lengths by inode, and the folder with the durable names of each folder. */
function readJournal(path: string): {
  readonly lengths: Map<number, number>;
  readonly names: Map<string, number>;
} {
  const lengths = new Map<number, number>();
  const names = new Map<string, number>();
  const lines = fs.existsSync(path) ? fs.readFileSync(path, 'utf8').split('\n') : [''];
  // The text after the last newline is empty or an incomplete line.
  lines.pop();
  for (const line of lines) {
    const [what, number, of] = line.split(' ') as [string, string, string];
    if (what === 'length') lengths.set(Number(of), Number(number));
    else names.set(of, Number(number));
  }
  return { lengths, names };
}

/**
 * Restores the folders to their state at the power cut.
 * @returns the folder with the durable names of each folder
 */
function cutBack(root: string): Map<string, number> {
  const kept = join(root, shadow);
  fs.mkdirSync(kept, { recursive: true });
  const { lengths, names } = readJournal(join(kept, journalName));
  const rootNames = names.get('');
  // An earlier process may have been killed while it restored them, so a folder that it removed is created
  // again.
  const folders = new Set([...fs.readdirSync(root).filter(isLogFolder), ...names.keys()]);
  folders.delete('');
  for (const folder of folders) {
    fs.rmSync(join(root, folder), { recursive: true, force: true });
    // If the name of a folder was not durable, the folder is lost with its content.
    const isNamed = rootNames !== undefined && fs.existsSync(join(kept, String(rootNames), folder));
    const durable = names.get(folder);
    if (!isNamed || durable === undefined) continue;
    fs.mkdirSync(join(root, folder));
    for (const file of fs.readdirSync(join(kept, String(durable)))) {
      const path = join(root, folder, file);
      fs.linkSync(join(kept, String(durable), file), path);
      const { ino, size } = fs.statSync(path);
      const length = lengths.get(ino) ?? 0;
      if (length < size) fs.truncateSync(path, length);
    }
  }
  return names;
}
