/** The build puts the texts in place of this module (`build.mjs`), because the package has no sources. */
import { readFileSync } from 'node:fs';

/** @param file its path in the repository */
export function readPart(file: string): string {
  return readFileSync(new URL(`../../../../${file}`, import.meta.url), 'utf8');
}
