/** A project with the programs of the released manual, each page in a folder of its own. */
import { cpSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect } from 'vitest';
import { runCommand } from '../../scenarios/cli/tests/installed-package.test-support.ts';
import { releasedProject } from './project.test-support.ts';

export const manual = releasedProject(
  'manual',
  ...['vitest', 'fast-check', 'express', 'ioredis', 'redlock', 'proper-lockfile', 'pg', 'mongodb', 'aedes'],
  ...['@electric-sql', '@grpc', '@types'],
);

/** A command of a page, with the check that its mistake violates, or with null if it passes. */
export type Shown = readonly [file: string, flags: string, check: string | null];

export async function expectAsShown(...[file, flags, check]: Shown): Promise<void> {
  const folder = manual.pathOf(dirname(file));
  cpSync(manual.pathOf('package.json'), join(folder, 'package.json'));
  const command = `run ${flags} --scenario ${basename(file)} --no-shrink --fail-fast --workers 1 --json`;
  const { code, out } = await runCommand(folder, command.split(' '));
  const { findings } = JSON.parse(out) as { findings: { status: string; check: string }[] };
  const first = findings.find(({ status }) => status === 'new');
  expect([code, first?.check ?? null]).toEqual([check === null ? 0 : 1, check]);
}
