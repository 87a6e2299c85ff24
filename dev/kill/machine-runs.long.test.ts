import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { changingCodeRun } from './machine-runs.ts';

test('twenty kills under load, with another constant at each start, lose nothing', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-kill-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const said: string[] = [];
  expect(await changingCodeRun(20, folder, (line) => said.push(line))).toEqual([]);
  expect(said).toEqual([expect.stringMatching(/^\d{3,} commands with \d\d+ fees/)]);
});
