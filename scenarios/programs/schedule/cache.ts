/**
 * The cache of all that a campaign learns before it can try anything. An entry is used only if its key and
 * all files that its run has read are the same. So a cached and a fresh campaign have the same plans.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { gunzipSync, gzipSync } from 'node:zlib';
import { replaceFile } from '../../../sim/platform/replace-file.ts';
import { cacheFolder } from '../../../sim/programs/index.ts';
import { ownWork } from '../../../sim/heartbeat.ts';
import { withLock } from '../../../sim/platform/once.ts';
import { realFolder } from '../../../sim/platform/real-paths.ts';
import { isUnchanged, unrecorded, type Read } from '../../../sim/platform/real-reads.ts';
import { isBuilt, packageUrl } from '../../engine/input/own-files.ts';
import { checkWritable, makeFolders } from '../../engine/input/whole-file.ts';
import { hasTakenSecrets } from '../../engine/secrets/sources.ts';
import { sharedEntries } from '../../../sim/platform/shared-entries.ts';

export interface Entry {
  /** The cache keeps one value under each name. It begins with the kind of the entry: `setup`, `run`. */
  readonly name: readonly [kind: string, ...parts: unknown[]];
  /** All that decides the value, apart from files. */
  readonly key: unknown;
  /** False: the key is not complete, or it has a secret. Then only the threads of this command share it. */
  readonly mayStore: boolean;
  readonly folder?: string | undefined;
}

export interface Made<T> {
  /** Data that `structuredClone` keeps. */
  readonly value: T;
  /** Null: the value must not be kept. */
  readonly reads: readonly Read[] | null;
}

interface Kept<T> {
  readonly key: string;
  readonly reads: readonly Read[];
  readonly value: T;
}

/** The others make the value themselves after this time. The slowest known run takes two minutes. */
const PATIENCE_MS = 600_000;

let isStoring = true;

/** For a thread whose files are temporary, so that no later command could use its entries. */
export function storeNothing(): void {
  isStoring = false;
}

/** Looks among the threads of this command, and then on disk. One thread makes a missing value. */
export function cached<T>(entry: Entry, make: () => Made<T>): T {
  const folder = entry.folder ?? writableCache();
  const file = join(folder, `${entry.name[0]}-${digestOf([realFolder(), entry.name])}`);
  const key = digestOf([entry.key, process.version, buildOf()]);
  const find = (): Kept<T> | null =>
    ownWork(
      () =>
        open<T>(key, () => sharedEntries.all.get(file)) ??
        (entry.mayStore ? open<T>(key, () => readFileSync(file)) : null),
    );
  const makeAndKeep = (): T => {
    const { value, reads } = make();
    if (reads !== null && isStoring) ownWork(() => keep(file, { key, reads, value }, entry.mayStore));
    return value;
  };
  const findOrMake = (): { readonly value: T } => find() ?? { value: makeAndKeep() };
  // Workers that need other keys, as in two passes through the list, must not wait for each other.
  return (find() ?? withLock(`${file}-${key}`, findOrMake, PATIENCE_MS)).value;
}

function open<T>(key: string, read: () => Uint8Array | undefined): Kept<T> | null {
  try {
    const bytes = read();
    if (bytes === undefined) return null;
    const kept = deserialize(gunzipSync(bytes)) as Kept<T>;
    return kept.key === key && kept.reads.every(isUnchanged) ? kept : null;
  } catch {
    // The file is missing, or gzip's checksum shows damage.
    return null;
  }
}

function keep(file: string, kept: Kept<unknown>, mayStore: boolean): void {
  // Programs read data files at each boot. So the run may have seen a later version than the first read.
  if (!kept.reads.every(isUnchanged)) return;
  try {
    const bytes = gzipSync(serialize(kept), { level: 1 });
    sharedEntries.set(file, bytes);
    // Real secrets must not reach the disk.
    if (!mayStore || hasTakenSecrets()) return;
    replaceFile(file, bytes, { mode: 0o600 });
  } catch {
    // The disk is full, or a program has noted a function.
  }
}

export function writableCache(): string {
  // Reads of a folder with this name are not recorded. Each user has one, because others cannot write there.
  const spare = join(tmpdir(), `stormglass-${process.getuid?.() ?? 0}`, '.cache', 'stormglass');
  const folder = cacheFolder(realFolder()) ?? spare;
  try {
    // A recorded look at the missing folder would make each entry stale at once.
    unrecorded(() => makeFolders(folder));
    checkWritable(folder);
    return folder;
  } catch {
    unrecorded(() => makeFolders(spare));
    return spare;
  }
}

/** The name of each chunk has the hash of its code. The sources keep no entry beyond their process. */
function buildOf(): readonly string[] {
  return isBuilt ? readdirSync(new URL('dist/chunks', packageUrl)).sort() : [];
}

export function digestOf(data: unknown): string {
  const bytes = data instanceof Uint8Array ? data : JSON.stringify(data);
  return createHash('sha256').update(bytes).digest('hex').slice(0, 32);
}
