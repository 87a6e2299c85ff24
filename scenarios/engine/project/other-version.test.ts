import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { packageVersion } from './build-identity.ts';
import { loadFile } from './load-scenario.ts';

function fileBeside(version: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-version-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'node_modules/stormglass'), { recursive: true });
  writeFileSync(join(folder, 'node_modules/stormglass/package.json'), JSON.stringify({ version }));
  writeFileSync(join(folder, 'empty.mjs'), '');
  return join(folder, 'empty.mjs');
}

test('a file that would import another version is refused, and another copy of this one is not', async () => {
  await expect(loadFile(fileBeside('0.7.0'))).rejects.toThrow('imports Stormglass 0.7.0, but this command');
  await expect(loadFile(fileBeside(packageVersion()))).rejects.toThrow('exports no scenario');
});
