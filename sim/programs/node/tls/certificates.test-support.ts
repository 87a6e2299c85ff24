import { readFileSync } from 'node:fs';

/** The texts of these files in `test-certificates/`, as an array in the code of a program. */
export function certificates(...files: readonly string[]): string {
  const read = (file: string): string =>
    readFileSync(new URL(`test-certificates/${file}`, import.meta.url), 'utf8');
  return JSON.stringify(files.map(read));
}
