/** Reads the table of rules at the top of README.md. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../scenarios/cli/tests/installed-package.test-support.ts';

interface ReadmeRule {
  readonly name: string;
  /** The path of its checker, from the root. */
  readonly file: string;
  /** The words after `npx stormglass`. */
  readonly command: string;
}

export function readmeRules(): ReadmeRule[] {
  const rows = readFileSync(join(root, 'README.md'), 'utf8').matchAll(
    /^\| \*\*(.+):\*\* .*\| \[.+\]\((.+)\) +\| `npx stormglass (.+)` +\|$/gm,
  );
  return [...rows].map(([, name, file, command]) => ({ name: name!, file: file!, command: command! }));
}
