/**
 * The built package, for the tests that need it. Importing this module builds `dist/` if a source has
 * changed, so a test that does not import it waits for no build. It then installs the files that npm would
 * publish, once for all tests. The repository itself would hide wrong paths, because there the sources are
 * beside `dist/`.
 */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import lockfile from 'proper-lockfile';
import { inject } from 'vitest';
import { testMs } from './time-limits.ts';

const root = join(import.meta.dirname, '../..');
const folder = inject('sharedFolder');

/** The folder of the build in this repository. */
export const dist = join(root, 'dist');
/** The folder of the installed package. */
export const installed = join(folder, 'node_modules/stormglass');

function install(): void {
  const { files, dependencies, peerDependencies } = JSON.parse(
    readFileSync(join(root, 'package.json'), 'utf8'),
  );
  const unpublished = readFileSync(join(dist, '.npmignore'), 'utf8').trim().split('\n');
  const ignored = new Set(unpublished.map((line) => join(dist, line)));
  const filter = (path: string): boolean => !ignored.has(path);
  for (const name of ['package.json', ...files])
    cpSync(join(root, name), join(installed, name), { recursive: true, filter });
  for (const name of Object.keys({ ...dependencies, ...peerDependencies })) {
    const link = join(folder, 'node_modules', name);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(join(root, 'node_modules', name), link, 'dir');
  }
}

// Workers of several projects may get here at once.
const done = join(folder, 'installed');
if (!existsSync(done)) {
  mkdirSync(join(root, 'node_modules/.cache'), { recursive: true });
  const retries = { forever: true, minTimeout: 100, maxTimeout: 100 };
  const release = await lockfile.lock(root, {
    lockfilePath: join(root, 'node_modules/.cache/build.lock'),
    stale: testMs,
    retries,
  });
  try {
    if (!existsSync(done)) {
      execFileSync(process.execPath, [join(root, 'dev/build/build.mjs')], { stdio: 'inherit' });
      install();
      writeFileSync(done, '');
    }
  } finally {
    await release();
  }
}
