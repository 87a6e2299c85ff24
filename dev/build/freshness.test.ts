import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { isFresh, markFresh, stampOfInputs } from './freshness.mjs';

function builtProject() {
  const root = mkdtempSync(join(tmpdir(), 'stormglass-fresh-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const write = (path: string, text = 'changed') => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  for (const path of ['sim/a/world.ts', 'dist/main.js', 'dist-types/.tsbuildinfo']) write(path, 'first');
  markFresh(root, stampOfInputs(root));
  return { root, write, isStillFresh: () => isFresh(root, stampOfInputs(root)) };
}

test('a build stays fresh when a test or a page changes', () => {
  const { write, isStillFresh } = builtProject();
  write('sim/a/world.test.ts');
  write('README.md');
  expect(isStillFresh()).toBe(true);
});

test.each([
  'sim/a/world.ts',
  'sim/new.ts',
  'dist/main.js',
  'package.json',
  'node_modules/.package-lock.json',
])('a change of %s makes it stale', (path) => {
  const { write, isStillFresh } = builtProject();
  write(path);
  expect(isStillFresh()).toBe(false);
});

test.each(['sim/a', 'dist', 'dist-types'])('without %s it is stale', (path) => {
  const { root, isStillFresh } = builtProject();
  rmSync(join(root, path), { recursive: true });
  expect(isStillFresh()).toBe(false);
});
