/** Runs the tests that `init` writes, or that the manual shows, in a process of Vitest. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { waitMs } from '../../../dev/build/time-limits.ts';
import { root, runNode, type Ran } from '../tests/installed-package.test-support.ts';

/** Those tests have timeouts that suit a user's machine, and are too short for a busy one. */
function removeTimeouts(folder: string): void {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory() && entry.name !== 'node_modules') removeTimeouts(path);
    else if (entry.name.endsWith('.test.ts'))
      writeFileSync(path, readFileSync(path, 'utf8').replaceAll(/^(\}|test\(.*), [\d_]+\);$/gm, '$1);'));
  }
}

export function runExampleTests(folder: string, ...options: readonly string[]): Ran {
  removeTimeouts(folder);
  const words = [join(root, 'node_modules/vitest/vitest.mjs'), 'run', `--testTimeout=${waitMs}`, ...options];
  return runNode(folder, words, { ...process.env, NO_COLOR: '1' });
}
