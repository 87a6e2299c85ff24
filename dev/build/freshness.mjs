/** Tells whether `dist/` was built from the present sources. Like make, it goes by sizes and times. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const STAMP = 'dist-types/stamp.txt';
const INPUTS = [
  ...['core', 'sim', 'properties', 'reports', 'scenarios', 'dev'],
  ...['package.json', 'tsconfig.json', 'tsconfig.build.json'],
  // npm writes this file with each installation.
  'node_modules/.package-lock.json',
];

/** Take it before a build, so that an edit during the build makes the build stale. */
export const stampOfInputs = (root) => stampOf(root, INPUTS);

export function isFresh(root, inputs) {
  const file = join(root, STAMP);
  return existsSync(file) && readFileSync(file, 'utf8') === inputs + stampOf(root, ['dist']);
}

export function markFresh(root, inputs) {
  writeFileSync(join(root, STAMP), inputs + stampOf(root, ['dist']));
}

function stampOf(root, paths) {
  const hash = createHash('sha256');
  const add = (path) => {
    const stats = statSync(join(root, path), { throwIfNoEntry: false });
    if (stats?.isDirectory() !== true) hash.update(`${path} ${stats?.size} ${stats?.mtimeMs}\n`);
    else for (const name of readdirSync(join(root, path)).filter(isUsed).sort()) add(`${path}/${name}`);
  };
  paths.forEach(add);
  return hash.digest('hex');
}

const isUsed = (name) => name !== 'node_modules' && !name.endsWith('.test.ts');
