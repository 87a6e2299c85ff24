import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { once } from '../../../platform/once.ts';
import { dataDirectory, initdb, prepare } from './package.ts';

let folder = '';
beforeAll(() => void (folder = mkdtempSync(join(tmpdir(), 'prepared-'))));
afterAll(() => rmSync(folder, { recursive: true }));

test('during a run the prepared directory is used, whatever the working directory of the program is', () => {
  prepare();
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(folder);
  try {
    prepare();
    expect(dataDirectory().size).toBeGreaterThan(0);
  } finally {
    cwd.mockRestore();
  }
  expect(readdirSync(folder)).toEqual([]);
});

test('if PostgreSQL cannot be prepared, the reason is told', () => {
  expect(() => initdb('/no/pglite.js', join(folder, 'none'))).toThrow(
    /could not be prepared: Error.*\/no\/pglite\.js/,
  );
  expect(readdirSync(folder)).toEqual([]);
});

test('a process waits for another one that makes the file', async () => {
  const file = join(folder, 'waited');
  writeFileSync(`${file}.lock`, String(process.pid));
  const text = `setTimeout(() => require('node:fs').writeFileSync(${JSON.stringify(file)}, ''), 200)`;
  const other = new Worker(text, { eval: true });
  once(file, () => expect.unreachable());
  expect(existsSync(file)).toBe(true);
  await other.terminate();
});

test('it does not wait for a process that has ended', () => {
  const file = join(folder, 'taken-over');
  writeFileSync(`${file}.lock`, String(spawnSync(process.execPath, ['--version']).pid));
  once(file, () => writeFileSync(file, ''));
  expect([existsSync(file), existsSync(`${file}.lock`)]).toEqual([true, false]);
});
