/** Reads a source file that `show --emit script` copies. In the package, `build.mjs` inlines such files. */
import { readFileSync } from 'node:fs';

/** @param file its path in the repository */
export function readPart(file: string): string {
  return readFileSync(new URL(`../../../../${file}`, import.meta.url), 'utf8');
}
