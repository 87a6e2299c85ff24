import { cpSync, mkdtempSync, readdirSync, realpathSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { installPackage, runCommand, type Ran } from '../../cli/installed-package.test-support.ts';

/** Installs today's package in a copy of the folder. @returns runs a command there, with its output on one line */
export function releasedProject(name: string, ...packages: readonly string[]): (command: string) => Promise<Ran & { folder: string }> {
  let folder = '';
  beforeAll(() => {
    folder = realpathSync(mkdtempSync(join(tmpdir(), 'stormglass-released-')));
    cpSync(join(import.meta.dirname, name), folder, { recursive: true });
    for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((one) => one.endsWith('.txt')))
      renameSync(join(folder, file), join(folder, file.replace(/\.txt$/, '')));
    installPackage(folder, ...packages);
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  return async (command) => {
    const ran = await runCommand(folder, command.split(' '));
    return { ...ran, folder, out: ran.out.replace(/\s+/g, ' ') };
  };
}
