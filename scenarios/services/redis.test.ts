import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { scenario } from '../author/define.ts';
import { crashes } from '../index.ts';
import { inMacrotask } from '../run/macrotask.ts';
import { runSeed } from '../run/run-seed.ts';
import { verifySeed } from '../run/verify-run.ts';
import { calls } from './calls.ts';
import type { RedisOptions } from './redis.ts';
import { redis } from './redis.ts';
import { services } from './services.ts';

let from = '';
beforeAll(() => {
  from = mkdtempSync(join(tmpdir(), 'with-redis-'));
  symlinkSync(resolve('node_modules'), join(from, 'node_modules'));
  writeFileSync(
    join(from, 'counter.ts'),
    `import Redis from 'ioredis';
     const redis = new Redis({ host: 'redis' });
     const waiting = redis.duplicate();
     waiting.blpop('answers', 0).then((answer) => console.log('heard', answer));
     for (let i = 0; i < 3; i += 1) console.log(await redis.incr('count'));
     await redis.rpush('answers', 'yes');`,
  );
});
beforeAll(() =>
  writeFileSync(
    join(from, 'numbers.ts'),
    `import Redis from 'ioredis';
     const redis = new Redis({ host: 'redis', maxRetriesPerRequest: 1, commandTimeout: 500 });
     redis.on('error', () => undefined);
     export const next = (): Promise<number> => redis.incr('number');`,
  ),
);
afterAll(() => rmSync(from, { recursive: true }));

test('a program uses a simulated Redis through an unmodified client, deterministically', async () => {
  const world = scenario({
    name: 'with-redis',
    nodes: 2,
    durationMs: 2_000,
    properties: [],
    process: services({ redis: redis(), counter: './counter.ts' }, { from }),
  });
  const lines: unknown[] = [];
  const listener = { printed: ({ text }: { text?: unknown }) => void lines.push(text) };
  const { findings, hash } = await inMacrotask(() => runSeed(world, 1, { listener }));
  expect(findings).toEqual([]);
  expect(lines).toEqual(['Ready to accept connections', '1', '2', '3', expect.stringContaining('heard')]);
  expect(await inMacrotask(() => verifySeed(world, 1, hash))).toEqual({ same: true });
});

const CALLS_PER_SECOND = 50;

/** The most acknowledged writes that Redis lost at once, while its host crashed again and again. */
async function forgotten(options: RedisOptions, power: number, seed = 1): Promise<number> {
  const world = scenario({
    name: 'redis-restarts',
    nodes: 1,
    clients: 1,
    durationMs: 30_000,
    properties: [],
    process: services({ redis: redis(options) }, { from, client: './numbers.ts' }),
    workload: calls({ next: {} }, { thinkMs: [20, 20] }),
    faults: [crashes({ power, everyMs: [3_000, 4_000], downMs: [200, 500] })],
  });
  let [last, lost] = [0, 0];
  const completed = (observation: object): void => {
    const { value } = observation as { value?: unknown };
    if (typeof value !== 'number') return;
    lost = Math.max(lost, last - value + 1);
    last = value;
  };
  const result = await inMacrotask(() => runSeed(world, seed, { listener: { completed } }));
  expect(result.findings).toEqual([]);
  expect(result.counts.operationsOk).toBeGreaterThan(200);
  return lost;
}

test('Redis loses as much in a crash as its settings allow', async () => {
  expect(await forgotten({}, 0)).toBeGreaterThan(0);
  expect(await forgotten({ appendonly: true }, 0)).toBe(0);
  expect(await forgotten({ appendonly: true, appendfsync: 'always' }, 1)).toBe(0);
  expect(await forgotten({ appendonly: true, appendfsync: 'no' }, 1)).toBeGreaterThan(2 * CALLS_PER_SECOND);
});

test('without an append-only file, it has the data of its latest snapshot', async () => {
  const lost = await forgotten({ save: '1 10' }, 0);
  expect(lost).toBeGreaterThan(0);
  expect(lost).toBeLessThan(3 * CALLS_PER_SECOND);
  expect(await forgotten({ save: '' }, 0)).toBeGreaterThan(3 * CALLS_PER_SECOND);
});

test('it starts again after each cut of the power, without the writes of the last seconds', async () => {
  for (const seed of [1, 2, 3]) {
    const lost = await forgotten({ appendonly: true }, 1, seed);
    expect(lost).toBeGreaterThan(0);
    expect(lost).toBeLessThan(2 * CALLS_PER_SECOND);
  }
});
