/**
 * The files of the loader's caches. Each appears atomically, because workers write at once. It begins with a
 * checksum, because a damaged one would run as the program, or crash V8.
 */
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { threadId } from 'node:worker_threads';

/** Entries expire after 30 days. */
const CACHED_MS = 30 * 24 * 3_600_000;

const SUM_BYTES = 32;

/** Folders whose old entries are gone. */
const tidy = new Set<string>();

/** Undefined: it is missing or damaged. */
export function readEntry(entry: string): Buffer | undefined {
  try {
    const all = readFileSync(entry);
    const content = all.subarray(SUM_BYTES);
    return sumOf(content).equals(all.subarray(0, SUM_BYTES)) ? content : undefined;
  } catch {
    return undefined;
  }
}

function sumOf(content: Buffer): Buffer {
  return createHash('sha256').update(content).digest();
}

export function writeEntry(entry: string, content: string | Buffer): void {
  const draft = `${entry}.${process.pid}.${threadId}`;
  try {
    mkdirSync(dirname(entry), { recursive: true });
    const bytes = Buffer.from(content);
    writeFileSync(draft, Buffer.concat([sumOf(bytes), bytes]));
    renameSync(draft, entry);
    if (!tidy.has(dirname(entry))) removeOld(dirname(entry), statSync(entry).mtimeMs - CACHED_MS);
    tidy.add(dirname(entry));
  } catch {
    // The entry will be written again next time.
  }
}

/**
 * Removes old entries, because files come and go, especially tests. The archives of prepared
 * databases are in this folder, too, and stay.
 */
function removeOld(folder: string, beforeMs: number): void {
  for (const name of readdirSync(folder)) {
    if (name.endsWith('.tar.gz')) continue;
    const path = join(folder, name);
    if (statSync(path).mtimeMs < beforeMs) rmSync(path, { force: true });
  }
}
