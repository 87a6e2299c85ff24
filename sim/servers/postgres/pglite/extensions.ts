/** The extensions that PGlite brings along: `CREATE EXTENSION pgcrypto`. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { dirname } from 'node:path/posix';
import { gunzipSync } from 'node:zlib';
import type { FileSystem } from './files.ts';
import { entriesIn } from './tar.ts';

const ROOT = '/pglite';

/** Puts the files of all extensions in place. */
export function unpackExtensions(folder: string, files: FileSystem): void {
  const archives = readdirSync(join(folder, 'dist')).filter((name) => name.endsWith('.tar.gz'));
  for (const name of archives.sort()) {
    for (const [path, bytes] of entriesIn(gunzipSync(readFileSync(join(folder, 'dist', name))))) {
      // Headers are for people who compile against an extension.
      if (bytes === null || path.startsWith('include/')) continue;
      makeFolders(files, dirname(`${ROOT}/${path}`));
      files.writeFile(`${ROOT}/${path}`, bytes);
    }
  }
}

function makeFolders(files: FileSystem, folder: string): void {
  if (files.analyzePath(folder).exists) return;
  makeFolders(files, dirname(folder));
  files.mkdir(folder, 0o755);
}
