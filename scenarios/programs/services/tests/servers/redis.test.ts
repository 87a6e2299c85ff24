import { expect, test } from 'vitest';
import { scenario } from '../../../scenario.ts';
import { inMacrotask } from '../../../../engine/run/macrotask.ts';
import { runSeed } from '../../../../engine/run/run-seed.ts';
import { verifySeed } from '../../../../engine/run/verify-run.ts';
import { redis } from '../../../servers/redis.ts';
import { services } from '../../services.ts';
import { from, CALLS_PER_SECOND, forgotten } from './redis.test-support.ts';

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

test('without an append-only file, it has the data of its latest snapshot', async () => {
  const lost = await forgotten({ save: '1 10' }, 0);
  expect(lost).toBeGreaterThan(0);
  expect(lost).toBeLessThan(3 * CALLS_PER_SECOND);
  expect(await forgotten({ save: '' }, 0)).toBeGreaterThan(3 * CALLS_PER_SECOND);
});
