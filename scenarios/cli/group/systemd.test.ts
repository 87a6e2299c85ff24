/** The unit of the recipe for systemd. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { groupCommands } from './commands.ts';

const recipe = new URL('../../../docs/recipes/systemd/', import.meta.url);
const unit = readFileSync(new URL('stormglass.service', recipe), 'utf8');
const page = readFileSync(new URL('README.md', recipe), 'utf8');
const isInstalled = spawnSync('systemd-analyze', ['--version']).status === 0;

/** @returns the exit code, and the complaints about this unit. A misspelt setting is only a warning. */
function verify(text: string): readonly [number | null, readonly string[]] {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-unit-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'stormglass.service');
  writeFileSync(path, text);
  const { status, stdout, stderr } = spawnSync('systemd-analyze', ['verify', path], { encoding: 'utf8' });
  return [status, `${stdout}${stderr}`.split('\n').filter((line) => line.includes('stormglass.service'))];
}

test('systemd-analyze verify accepts the unit, and would notice a mistake', ({ skip }) => {
  skip(!isInstalled, 'systemd-analyze is not installed');
  expect(verify(unit)).toEqual([0, []]);
  expect(verify(unit.replace('RestartSec', 'RestartSecs'))[1]).toEqual([
    expect.stringContaining('RestartSecs'),
  ]);
});

test('the unit uses flags that serve has, and variables that the page sets', () => {
  const flags = [...unit.matchAll(/ --([a-z-]+)/g)].map(([, flag]) => flag);
  expect(flags).toContain('dir');
  expect(Object.keys(groupCommands.serve.options)).toEqual(expect.arrayContaining(flags));
  for (const [, name] of unit.matchAll(/\$\{?(\w+)/g))
    expect(page).toMatch(new RegExp(`^echo '${name}=`, 'm'));
});
