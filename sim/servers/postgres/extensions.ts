/** The extensions that PGlite brings along: `CREATE EXTENSION pgcrypto`. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { dirname } from 'node:path/posix';
import { gunzipSync } from 'node:zlib';
import type { FileSystem } from './files.ts';

const ROOT = '/pglite';
const BLOCK = 512;

interface PackedFile {
  readonly path: string;
  readonly bytes: Uint8Array;
}

/** Puts the files of all extensions in place. */
export function unpackExtensions(folder: string, files: FileSystem): void {
  const archives = readdirSync(join(folder, 'dist')).filter((name) => name.endsWith('.tar.gz'));
  for (const name of archives.sort()) {
    for (const { path, bytes } of filesIn(gunzipSync(readFileSync(join(folder, 'dist', name))))) {
      // Headers are for people who compile against an extension.
      if (path.startsWith('include/')) continue;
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

function filesIn(tar: Buffer): PackedFile[] {
  const found: PackedFile[] = [];
  for (let at = 0; tar[at] !== 0 && at < tar.length;) {
    const text = (from: number, length: number): string =>
      tar.toString('latin1', at + from, at + from + length).replace(/\0.*$/s, '');
    const size = parseInt(text(124, 12), 8);
    const isFile = /^[0\0]?$/.test(text(156, 1));
    const prefix = text(345, 155);
    const path = (prefix === '' ? '' : `${prefix}/`) + text(0, 100).replace(/^\.\//, '');
    at += BLOCK;
    if (isFile) found.push({ path, bytes: tar.subarray(at, at + size) });
    at += Math.ceil(size / BLOCK) * BLOCK;
  }
  return found;
}
