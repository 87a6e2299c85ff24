/** Importing this sets up a folder and its hooks. So only one test file of each process may import it. */
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect } from 'vitest';
import { scenario } from '../../../scenario.ts';
import { crashes } from '../../../../backends/index.ts';
import { inMacrotask } from '../../../../engine/run/macrotask.ts';
import { runSeed } from '../../../../engine/run/run-seed.ts';
import { calls } from '../../clients/calls.ts';
import type { RedisOptions } from '../../../servers/redis.ts';
import { redis } from '../../../servers/redis.ts';
import { services } from '../../services.ts';

export const from = mkdtempSync(join(tmpdir(), 'with-redis-'));
beforeAll(() => {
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

export const CALLS_PER_SECOND = 50;

/** The most acknowledged writes that Redis lost at once, while its host crashed again and again. */
export async function forgotten(options: RedisOptions, power: number, seed = 1): Promise<number> {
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
