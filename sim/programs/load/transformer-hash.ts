/**
 * Identifies the code of the transformer, for caches of its results. The build puts the hash in place of this
 * module (`build.mjs`).
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** Covers all of the loader, because the transformer uses many of its files. */
export function hashOfTransformer(folder = new URL('.', import.meta.url)): string {
  const hash = createHash('sha256');
  for (const name of readdirSync(fileURLToPath(folder), { recursive: true, encoding: 'utf8' }).sort())
    if (/(?<!\.test)\.ts$/.test(name)) hash.update(readFileSync(new URL(name, folder)));
  return hash.digest('hex');
}
