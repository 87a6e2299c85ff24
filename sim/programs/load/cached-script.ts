/** Loads a large file of CommonJS with V8's code cache, so that each thread need not parse it again. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { Script } from 'node:vm';
import { readEntry, writeEntry } from './cache-entries.ts';

interface Loaded {
  readonly exports: object;
  /** Call it after the first use: the cache has only functions that have run. Null: the entry was good. */
  readonly save: (() => void) | null;
}

/** @param entry the cache file */
export function loadCached(file: string, entry: string): Loaded {
  const source = readFileSync(file);
  // V8 checks only the length of the text, so the entry begins with its hash.
  const hash = createHash('sha256').update(source).digest();
  const kept = readEntry(entry);
  const cachedData = kept?.subarray(0, hash.length).equals(hash) ? kept.subarray(hash.length) : undefined;
  const text = `(function (module, require, __filename, __dirname) {${source.toString()}\n})`;
  const script = new Script(text, { filename: file, cachedData });
  const module = { exports: {} };
  (script.runInThisContext() as (...all: unknown[]) => void)(
    module,
    createRequire(file),
    file,
    dirname(file),
  );
  const save = (): void => writeEntry(entry, Buffer.concat([hash, script.createCachedData()]));
  return { exports: module.exports, save: script.cachedDataRejected === false ? null : save };
}
