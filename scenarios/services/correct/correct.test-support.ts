/** The services of this folder in a project of their own. */
import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished } from 'vitest';
import { installPackage, root, runCommand } from '../../cli/installed-package.test-support.ts';

/** Expects that two seeds of a service hold, and that its mistake is found. */
export async function expectJudgedRightly(name: string): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'correct-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  cpSync(fileURLToPath(new URL('.', import.meta.url)), folder, { recursive: true });
  // With the cache of this repository, because preparing PostgreSQL and compiling these packages takes longer
  // than the runs.
  mkdirSync(join(root, 'node_modules/.cache'), { recursive: true });
  installPackage(folder, 'bullmq', 'express', 'ioredis', 'pg', 'ws', '.cache');
  // Each worker would load all packages.
  const run = (...words: readonly string[]) =>
    runCommand(folder, ['run', '--no-shrink', '--workers', '1', ...words]);
  const correct = await run(name, '--scenario', 'correct.mjs', '--seeds', '2');
  expect(correct.out).toContain('All held: 2 runs');
  const mistaken = await run(
    `${name}-mistaken`,
    '--scenario',
    'mistaken.mjs',
    '--seeds',
    '20',
    '--fail-fast',
  );
  expect(mistaken.out).toContain('Violated: 1 kind of violation');
}
