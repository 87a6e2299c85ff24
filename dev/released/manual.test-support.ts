/** A project with the programs of the released manual, each page in a folder of its own. */
import { expect } from 'vitest';
import { releasedProject } from './project.test-support.ts';

export const manual = releasedProject(
  'manual',
  ...['vitest', 'fast-check', 'express', 'ioredis', 'redlock', 'proper-lockfile', 'pg', 'mongodb', 'aedes'],
  ...['@electric-sql', '@grpc', '@types'],
);

/** A command of a page, with the check that its mistake violates, or with null if it passes. */
export type Shown = readonly [file: string, flags: string, check: string | null];

export async function expectAsShown(...[file, flags, check]: Shown): Promise<void> {
  const { code, out } = await manual(`run ${flags} --scenario ${file} --no-shrink --fail-fast --workers 1 --json`);
  const { findings } = JSON.parse(out) as { findings: { status: string; check: string }[] };
  const first = findings.find(({ status }) => status === 'new');
  expect([code, first?.check ?? null]).toEqual([check === null ? 0 : 1, check]);
}
