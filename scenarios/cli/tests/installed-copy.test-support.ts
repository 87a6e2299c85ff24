/**
 * Installs the built package once for all tests that use it, with the files that npm would publish. The
 * repository itself would hide wrong paths, because there the sources are beside `dist`.
 */
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { TestProject } from 'vitest/node';

declare module 'vitest' {
  export interface ProvidedContext {
    /** The folder of the package. */
    installed: string;
  }
}

const root = fileURLToPath(new URL('../../..', import.meta.url));

function ignoredFiles(): ReadonlySet<string> {
  const list = join(root, 'dist/.npmignore');
  const lines = existsSync(list) ? readFileSync(list, 'utf8').trim().split('\n') : [];
  return new Set(lines.map((line) => join(root, 'dist', line)));
}

export default function setup(project: TestProject): () => void {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'stormglass-installed-')));
  const installed = join(folder, 'node_modules/stormglass');
  const { files, dependencies, peerDependencies } = JSON.parse(
    readFileSync(join(root, 'package.json'), 'utf8'),
  ) as {
    readonly files: readonly string[];
    readonly dependencies: { readonly [name: string]: string };
    readonly peerDependencies: { readonly [name: string]: string };
  };
  const ignored = ignoredFiles();
  const filter = (path: string): boolean => !ignored.has(path);
  // Tests that need no build run without one.
  for (const name of ['package.json', ...files].filter((name) => existsSync(join(root, name))))
    cpSync(join(root, name), join(installed, name), { recursive: true, filter });
  for (const name of Object.keys({ ...dependencies, ...peerDependencies })) {
    const link = join(folder, 'node_modules', name);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(join(root, 'node_modules', name), link, 'dir');
  }
  // Replicas of tests must not make their secret in the real home folder. Workers inherit the variable.
  process.env['STORMGLASS_SECRET_DIR'] = join(folder, 'secrets');
  project.provide('installed', installed);
  return () => rmSync(folder, { recursive: true, force: true });
}
