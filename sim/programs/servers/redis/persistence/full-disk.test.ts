/** Servers go on when their disk refuses a file. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { Group } from '../testing/group.test-support.ts';

let group: Group;
beforeAll(async () => {
  group = new Group();
  vi.spyOn(console, 'log').mockReturnValue();
  await group.start('redis', 'simulated', ['--appendonly', 'yes']);
});
afterAll(async () => {
  vi.restoreAllMocks();
  await group.end();
});

/** A folder in the place of a new file cannot be written. */
const block = (server: string, file: string): void =>
  void mkdirSync(join(group.folder, server, `${file}.new`), { recursive: true });

test('CONFIG REWRITE and BGREWRITEAOF leave a Redis server alive', async () => {
  const warnings = vi.spyOn(console, 'error').mockReturnValue();
  block('redis', 'redis.conf');
  block('redis', 'appendonly.aof');
  expect(await group.ask('redis', 'CONFIG', 'REWRITE')).toMatch(/^-ERR Rewriting config file: /);
  expect(await group.ask('redis', 'BGREWRITEAOF')).toMatch(/^\+Background/);
  expect(warnings.mock.calls.flat().join()).toMatch(/AOF rewrite terminated/);
  expect(await group.ask('redis', 'SET', 'a', '1')).toBe('+OK\r\n');
});

test('a Sentinel warns', async () => {
  const warnings = vi.spyOn(console, 'error').mockReturnValue();
  block('sentinel', 'sentinel.conf');
  await group.startSentinel('sentinel', 'simulated', 'redis', {});
  expect(warnings.mock.calls.flat().join()).toMatch(/WARNING: Sentinel was not able to save/);
  expect(await group.ask('sentinel', 'SENTINEL', 'FLUSHCONFIG')).toMatch(/^-ERR Failed to save config file/);
  expect(await group.ask('sentinel', 'SENTINEL', 'MYID')).toMatch(/^\$40/);
});
