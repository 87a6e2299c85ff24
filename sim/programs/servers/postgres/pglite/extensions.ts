/** The extensions that PGlite brings along: `CREATE EXTENSION pgcrypto`. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { dirname } from 'node:path/posix';
import { gunzipSync } from 'node:zlib';
import type { FileSystem } from './files.ts';
import { entriesIn } from './tar.ts';

const ROOT = '/pglite';
const LIBRARIES = `${ROOT}/lib/postgresql`;
/** Replication, and the conversions between encodings. They call functions that PGlite does not export. */
const UNUSABLE = /^(libpqwalreceiver|pgoutput|pgrepack|cyrillic|euc2004_sjis2004|\w+_and_\w+)\.so$/;

/** Puts the files of all extensions in place that have an archive in this folder. */
export function unpackExtensions(folder: string, files: FileSystem): void {
  const archives = readdirSync(folder).filter((name) => name.endsWith('.tar.gz'));
  for (const name of archives.sort()) {
    for (const [path, bytes] of entriesIn(gunzipSync(readFileSync(join(folder, name))))) {
      // Headers are for people who compile against an extension.
      if (bytes === null || path.startsWith('include/')) continue;
      makeFolders(files, dirname(`${ROOT}/${path}`));
      files.writeFile(`${ROOT}/${path}`, bytes);
    }
  }
}

/** Such a library would crash PostgreSQL. Without its file, a statement gets an error that names it. */
export function removeUnusable(files: FileSystem): void {
  const names = Object.keys(files.lookupPath(LIBRARIES).node.contents);
  for (const name of names) if (UNUSABLE.test(name)) files.unlink(`${LIBRARIES}/${name}`);
}

function makeFolders(files: FileSystem, folder: string): void {
  if (files.analyzePath(folder).exists) return;
  makeFolders(files, dirname(folder));
  files.mkdir(folder, 0o755);
}
