import { cpSync, mkdtempSync, readdirSync, realpathSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, onTestFinished } from 'vitest';
import { installPackage, runWarm, type Ran } from '../../scenarios/cli/tests/installed-package.test-support.ts';

export interface ReleasedProject {
  /** Runs a command, and gives its output on one line. `command` is split at its spaces, and `last` is not. */
  (command: string, ...last: readonly string[]): Promise<Ran>;
  /** The path of a file in the copy. */
  pathOf(file: string): string;
}

/** Installs today's package in a copy of the folder, where the commands then run. */
export function releasedProject(name: string, ...packages: readonly string[]): ReleasedProject {
  let folder = '';
  beforeAll(() => {
    folder = realpathSync(mkdtempSync(join(tmpdir(), 'stormglass-released-')));
    cpSync(join(import.meta.dirname, name), folder, { recursive: true });
    for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((one) => one.endsWith('.txt')))
      renameSync(join(folder, file), join(folder, file.replace(/\.txt$/, '')));
    installPackage(folder, ...packages);
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  const run = async (command: string, ...last: readonly string[]): Promise<Ran> => {
    const ran = await runWarm(folder, [...command.split(' '), ...last]);
    return { ...ran, out: ran.out.replace(/\s+/g, ' ') };
  };
  return Object.assign(run, { pathOf: (file: string) => join(folder, file) });
}

/** Until the end of the test, the project has accepted no findings. */
export function hideKnownFindings(project: ReleasedProject): void {
  const known = project.pathOf('stormglass-known.yaml');
  renameSync(known, `${known}.aside`);
  onTestFinished(() => renameSync(`${known}.aside`, known));
}
