/** These tests take too long for `check.test.ts`. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { installPackage, runCommand } from '../tests/installed-package.test-support.ts';
import type { Ran } from '../tests/installed-package.test-support.ts';
import { before, files } from './check.test-support.ts';

let folder = '';

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-check-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  installPackage(folder);
  process.chdir(folder);
});
afterAll(() => {
  process.chdir(before);
  rmSync(folder, { recursive: true, force: true });
});

/** Runs the built package. */
const built = (...words: readonly string[]): Promise<Ran> => runCommand(folder, words);

describe('the built package', () => {
  test('checks the history of a simulated run as the run did', async () => {
    const { code, out } = await built('replay', 'leader-crash', '--seed', '3', '--history', 'run.jsonl');
    expect(out).toMatch(/^Passed: [^]*Written: run\.jsonl, [\d,]+ operations as JSON Lines/);
    expect(out).toContain('npx stormglass check run.jsonl');
    expect(code).toBe(0);
    const checked = await built('check', 'run.jsonl');
    expect(checked.out).toMatch(/^✓ Linearizable — run\.jsonl, [\d,]+ operations \(register\)/);
  });

  test('checks a history of locks in EDN, which keeps sessions and their ends', async () => {
    const { out } = await built('replay', 'lock-storm', '--seed', '3', '--history', 'locks.edn');
    expect(out).toContain('check locks.edn --model lock');
    expect((await built('check', 'locks.edn', '--model', 'lock')).out).toMatch(/^✓ Linearizable/);
  });
});
