/** The example of README.md. */
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { installPackage, root, runCommand } from './installed-package.test-support.ts';

test('after init services, run prints the violation that README.md shows', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-init-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'package.json'), '{ "name": "mine", "version": "1.0.0", "type": "commonjs" }\n');
  writeFileSync(join(folder, '.nvmrc'), '20\n');
  installPackage(folder, 'express', 'ioredis');
  const stormglass = (...words: readonly string[]) => runCommand(folder, words);
  await stormglass('init', 'services');
  const readme = readFileSync(join(root, 'README.md'), 'utf8');
  const { code, out } = await stormglass(
    'run',
    '--seeds',
    '10',
    '--fail-fast',
    '--workers',
    '1',
    '--no-shrink',
  );
  expect(code).toBe(1);
  // The first failing seed and its figures change with the packages.
  const format = (text: string): string =>
    text
      .slice(text.indexOf('✗ nobodyPaysTwice'), text.indexOf('(stormglass/customer.ts'))
      .replace(/ {2}This is the smallest run[^]*?\n\n/, '')
      .replaceAll(/\d[\d.,]*/g, 'N');
  expect(format(out.replaceAll(`${realpathSync(folder)}/`, ''))).toBe(format(readme));
});
