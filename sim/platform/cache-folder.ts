/** Where Stormglass keeps what is slow to make. The folder can be deleted at any time. */
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findUp } from './real-paths.ts';
import { replaceFile } from './replace-file.ts';

/** The cache in the nearest `node_modules`; `null` if there is none. */
export function cacheFolder(from: string): string | null {
  const packages = findUp(resolve(from), 'node_modules');
  return packages === undefined ? null : join(packages, '.cache', 'stormglass');
}

/**
 * The cache for compiled code. It is beside the package, so whoever can write there can change that anyway.
 */
export function codeCacheFolder(): string | null {
  return cacheFolder(fileURLToPath(new URL('../..', import.meta.url)));
}

const sumOf = (key: string, bytes: Uint8Array): Buffer =>
  createHash('sha1').update(key).update(bytes).digest();
const sumBytes = 20;

/** `undefined` if the entry is missing or damaged, was made for another key, or belongs to another user. */
export function readCached(name: string, key: string): Buffer | undefined {
  const folder = codeCacheFolder();
  if (folder === null) return undefined;
  try {
    const file = join(folder, name);
    if (process.getuid !== undefined && statSync(file).uid !== process.getuid()) return undefined;
    const entry = readFileSync(file);
    const bytes = entry.subarray(sumBytes);
    return sumOf(key, bytes).equals(entry.subarray(0, sumBytes)) ? bytes : undefined;
  } catch {
    return undefined;
  }
}

/** Does nothing if the cache cannot be written. */
export function writeCached(name: string, key: string, make: () => Uint8Array): void {
  const folder = codeCacheFolder();
  if (folder === null) return;
  try {
    mkdirSync(folder, { recursive: true });
    const bytes = make();
    replaceFile(join(folder, name), Buffer.concat([sumOf(key, bytes), bytes]), { mode: 0o600 });
  } catch {
    // The next command makes the entry again.
  }
}
