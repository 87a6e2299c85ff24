/** The services of this folder in a project of their own. */
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { installPackage, runCommand } from '../../../scenarios/cli/tests/installed-package.test-support.ts';

/** Expects that two seeds of a service hold, and that its mistake is found. */
async function expectCheckedRightly(name: string): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'correct-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  cpSync(fileURLToPath(new URL('.', import.meta.url)), folder, { recursive: true });
  installPackage(folder, 'bullmq', 'express', 'ioredis', 'pg', 'ws');
  // Each worker would load all packages.
  const run = (...words: readonly string[]) =>
    runCommand(folder, ['run', '--no-shrink', '--workers', '1', ...words]);
  const correct = await run(name, '--scenario', 'correct.mjs', '--seeds', '2');
  expect(correct.out).toContain('Passed: 2 runs');
  const mistaken = await run(
    `${name}-mistaken`,
    '--scenario',
    'mistaken.mjs',
    '--seeds',
    '20',
    '--fail-fast',
  );
  expect(mistaken.out).toContain('Failed: 1 finding');
}

test.each(['parcels', 'reservations', 'seats'])(
  'the right service holds, and its mistake is found: %s',
  expectCheckedRightly,
);
