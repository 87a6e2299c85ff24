import { statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import { crashes, inMacrotask, runSeed } from '../../backends/index.ts';
import type { Scenario } from '../../backends/index.ts';
import { ranOf } from './tests/application.test-support.ts';
import { files, cafe } from './set-up.test-support.ts';

const menuOf = async (world: Scenario) => (await ranOf(world)).calls[0]!.value[0];

test('jobs run in order and before the run; a change of anything that they read runs them again', async () => {
  const from = folderWith(files);
  const fresh = await ranOf(cafe(from));
  const [menu, now] = fresh.calls[0]!.value;
  expect(menu).toMatch(/^tea,milk,0\.\d+,\d+,then$/);
  expect(Number(menu.split(',')[3])).toBeLessThan(now);

  // Without Node, no process of a set-up can start.
  const execPath = vi.spyOn(process, 'execPath', 'get').mockReturnValue(join(from, 'no-node'));
  writeFileSync(join(from, 'unread.txt'), '');
  const cached = await ranOf(cafe(from)).finally(() => execPath.mockRestore());
  expect(cached.hash).toBe(fresh.hash);

  const file = join(from, 'seeds/a.txt');
  const { atime, mtime } = statSync(file);
  writeFileSync(file, 'gin');
  utimesSync(file, atime, mtime);
  expect(await menuOf(cafe(from))).toBe(menu.replace('tea', 'gin'));
  writeFileSync(join(from, 'seeds/b.txt'), 'rum');
  expect(await menuOf(cafe(from))).toMatch(/^gin,rum,milk,/);
});

test('a Redis has the data again after a crash, also with an append-only file; variables are in the key', async () => {
  const world = cafe(folderWith(files), {
    EXTRA: 'oat',
    redis: { appendonly: true },
    faults: [crashes({ only: ['cache'] })],
    durationMs: 8_000,
  });
  const { calls: made, faults } = await ranOf(world);
  expect(faults['crash']).toBeGreaterThan(0);
  const menus = new Set(made.filter(({ outcome }) => outcome === 'ok').map(({ value }) => value[0]));
  expect([...menus]).toEqual([expect.stringMatching(/^tea,oat,.*then$/)]);
});

test('a job with ready is stopped once it listens and is quiet, and the next one follows', async () => {
  const server = `
    import { createServer } from 'node:net';
    import { ask } from './redis.mjs';
    setTimeout(() => createServer().listen(3000), 7_000);
    for (const second of [10, 14]) setTimeout(() => ask('APPEND menu ' + second), second * 1_000);`;
  const from = folderWith({ ...files, 'server.mjs': server, 'gives-up.mjs': "console.error('no start');" });
  const setup = ['server.mjs', 'gives-up.mjs', 'second.mjs'].map((run) => ({ run, ready: true }));
  expect(await menuOf(cafe(from, { setup }))).toBe('1014,then');

  // The job that never listened gets a warning, also from the cache.
  const cached = await inMacrotask(() => runSeed(cafe(from, { setup }), 1));
  expect(Object.keys(cached.counters!['set-up-warnings']!)).toEqual([
    expect.stringMatching(/gives-up\.mjs has ready: true, but ended without listening.*"no start"$/),
  ]);
});

test('wrong jobs are refused at once', () => {
  const from = folderWith(files);
  expect(() => cafe(from, { setup: 'first.mjs' })).toThrow('setup must be a list of jobs');
  expect(() => cafe(from, { setup: [{ run: 'first.mjs', ready: '/up' }] })).toThrow('true or false');
  expect(() => cafe(from, { setup: ['none.mjs'] })).toThrow('there is no file none.mjs');
  expect(() => cafe(from, { setup: [{ run: 'first.mjs', replicas: 2 }] })).toThrow('replicas');
  expect(() => cafe(from, { setup: [{ run: 'first.mjs', commands: { git: () => '' } }] })).toThrow(
    'is a function',
  );
});
