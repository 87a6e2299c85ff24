/** Writes the files of a test into a folder that is removed afterwards. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, onTestFinished } from 'vitest';

export type Files = { readonly [path: string]: string | Buffer };

function write(files: Files, folder: string): string {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

/**
 * The folder is inside the package, so that its programs can import npm packages. All tests of a file have
 * it.
 */
export function folderWith(files: Files): string {
  const cache = join(import.meta.dirname, '../../node_modules/.cache');
  mkdirSync(cache, { recursive: true });
  const folder = mkdtempSync(join(cache, 'programs-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  return write(files, folder);
}

/** The folder is outside the package, so that its files count as the user's own, and git ignores none. */
export function projectWith(files: Files): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'project-')));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return write(files, folder);
}

/** A project that also has a package.json and `src/server.js`. */
export function packageWith(files: Files, manifest: object = {}): string {
  const usual = { 'package.json': JSON.stringify({ name: 'shop', ...manifest }), 'src/server.js': '' };
  return projectWith({ ...usual, ...files });
}
