import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../harness.test-support.ts';
import { loadCached } from './cached-script.ts';

test('a saved entry is used, and a damaged one is not', () => {
  const folder = folderWith({ 'big.js': 'module.exports = { one: 1 };' });
  const [file, entry] = [join(folder, 'big.js'), join(folder, 'cache', 'big')];
  loadCached(file, entry).save!();
  expect(loadCached(file, entry)).toEqual({ exports: { one: 1 }, save: null });
  appendFileSync(entry, 'damage');
  const { exports, save } = loadCached(file, entry);
  expect([exports, typeof save]).toEqual([{ one: 1 }, 'function']);
});

test('the entry of another text of the same length is not used', () => {
  const folder = folderWith({ 'big.js': 'module.exports = { one: 1 };' });
  const [file, entry] = [join(folder, 'big.js'), join(folder, 'cache', 'big')];
  loadCached(file, entry).save!();
  writeFileSync(file, 'module.exports = { one: 2 };');
  expect(loadCached(file, entry).exports).toEqual({ one: 2 });
});
