import { statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { folderWith } from '../../sim/guest/harness.test-support.ts';
import { calls, crashes, redis, scenario, services } from '../index.ts';
import type { RedisOptions, Scenario, ScenarioSpec } from '../index.ts';
import { calm, ranOf } from './application.test-support.ts';

const redisClient = `
  import { connect } from 'node:net';
  export const ask = (line) => new Promise((resolve, reject) => {
    const socket = connect(6379, 'cache').on('error', reject);
    socket.write(line + '\\r\\n');
    socket.once('data', (data) => { socket.end(); resolve(String(data).trim().split('\\r\\n').at(-1)); });
  });`;
const files = {
  'redis.mjs': redisClient,
  'seeds/a.txt': 'tea',
  'first.mjs': `
    import { readdirSync, readFileSync } from 'node:fs';
    import { ask } from './redis.mjs';
    const folder = new URL('seeds/', import.meta.url);
    const words = readdirSync(folder).map((name) => readFileSync(new URL(name, folder), 'utf8'));
    await ask('SET menu ' + [...words, process.env.EXTRA, Math.random(), Date.now()].join());`,
  'second.mjs': `import { ask } from './redis.mjs'; await ask('APPEND menu ,then'); process.exit(0);`,
  'client.mjs': `import { ask } from './redis.mjs'; export const look = async () => [await ask('GET menu'), Date.now()];`,
};

interface Cafe {
  readonly EXTRA?: string;
  readonly setup?: unknown;
  readonly redis?: RedisOptions;
  readonly faults?: ScenarioSpec['faults'];
  readonly durationMs?: number;
}

function cafe(from: string, { EXTRA = 'milk', ...more }: Cafe = {}) {
  const setup = (more.setup ?? [{ run: 'first.mjs', env: { EXTRA } }, 'second.mjs']) as string[];
  const process = services({ cache: redis(more.redis) }, { from, client: 'client.mjs', setup });
  const { faults = [], durationMs = 1_500 } = more;
  return scenario({
    name: 'cafe',
    clients: 1,
    durationMs,
    network: calm,
    process,
    workload: calls({ look: {} }),
    faults,
    properties: [],
  });
}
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

test('a job that fails, or that never ends, is named, and is no violation', async () => {
  const from = folderWith({
    ...files,
    'bad.mjs': `throw new Error('no such column');`,
    'waits.mjs': `import { connect } from 'node:net'; setInterval(() => connect(80, 'vault').on('error', () => {}), 60_000);`,
    'idle.mjs': 'setInterval(() => {}, 60_000);',
  });
  await expect(ranOf(cafe(from, { setup: [{ run: 'bad.mjs', args: ['up'] }] }))).rejects.toMatchObject({
    code: 'BAD_SETUP',
    message: expect.stringMatching(/^The set-up failed in .*bad\.mjs up: .*no such column/),
  });
  await expect(ranOf(cafe(from, { setup: ['idle.mjs'] }))).rejects.toThrow(
    /idle\.mjs has not ended after 10 simulated minutes/,
  );
  await expect(ranOf(cafe(from, { setup: ['waits.mjs'] }))).rejects.toMatchObject({
    message: expect.stringContaining('"vault" is not a host here'),
    next: expect.stringMatching(/^Only the built-in servers run during the set-up/),
  });
});

test('wrong jobs are refused at once', () => {
  const from = folderWith(files);
  expect(() => cafe(from, { setup: 'first.mjs' })).toThrow('setup must be a list of jobs');
  expect(() => cafe(from, { setup: ['none.mjs'] })).toThrow('there is no file none.mjs');
  expect(() => cafe(from, { setup: [{ run: 'first.mjs', replicas: 2 }] })).toThrow('replicas');
  expect(() => cafe(from, { setup: [{ run: 'first.mjs', commands: { git: () => '' } }] })).toThrow(
    'is a function',
  );
});
