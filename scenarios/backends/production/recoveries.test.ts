/** The sweep also hits the steps by which a program recovers. */
import { expect, test } from 'vitest';
import { calls, healthy, inMacrotask, production, runSeed, scenario, services } from '../index.ts';
import { programsIn } from './programs.test-support.ts';

const from = programsIn({
  'bank.mjs': `import { createServer } from 'node:http';
    createServer((_, response) => response.end()).listen(80);`,
  'shop.mjs': `import { createServer } from 'node:http';
    const post = (path) => fetch('http://bank' + path, { method: 'PUT' });
    createServer(async (request, response) => {
      try {
        await post('/charge').catch(() => post('/charge'));
        await post('/book');
      } catch {
        // Nobody catches a second failure.
        await post('/refund');
      }
      response.end();
    }).listen(80);`,
  'client.mjs': `export const order = () => fetch('http://shop/', { signal: AbortSignal.timeout(5_000) }).then(() => {});`,
});

const world = scenario({
  name: 'refunds',
  clients: 1,
  durationMs: 8_000,
  process: services({ bank: './bank.mjs', shop: './shop.mjs' }, { from, client: './client.mjs' }),
  workload: calls({ order: {} }, { thinkMs: 300 }),
  faults: production(),
  properties: healthy(),
});

test('a retry and the work of a catch block get a second fault', async () => {
  const { findings, counters } = await inMacrotask(() => {
    const seeds = Array.from({ length: world.lastSeed!() }, (_, i) => i + 1);
    const seed = seeds.find((one) => world.plan(one).world.episodes.some(({ args }) => 'recovery' in args))!;
    return runSeed(world, seed, { withTimeline: false });
  });
  expect(
    Object.keys(counters!['pairs']!)
      .filter((name) => name.includes(', in a '))
      .sort(),
  ).toEqual([
    'crash just after: shop → bank: PUT /refund, in a recovery',
    'lose the answer: shop → bank: PUT /charge (shop.mjs:2), in a retry',
    'lose the answer: shop → bank: PUT /refund, in a recovery',
  ]);
  expect(findings).toMatchObject([{ property: 'no-crashes' }]);
});
