import { expect, test } from 'vitest';
import { calls, healthy, inMacrotask, runSeed, scenario, services } from '../index.ts';
import { programsIn } from './programs.test-support.ts';

const from = programsIn({
  'shop.mjs': `import { createServer } from 'node:http';
    import { hostname } from 'node:os';
    createServer((_, response) => response.end()).listen(hostname().endsWith('2') ? 80 : 81);`,
  'client.mjs': `export const visit = async () =>
    (await fetch('http://shop/', { headers: { connection: 'close' } })).text();`,
});

test('a request keeps its call if the first address of the name refuses it', async () => {
  const world = scenario({
    name: 'second-address',
    clients: 1,
    durationMs: 1_000,
    process: services({ shop: { run: './shop.mjs', replicas: 2 } }, { from, client: './client.mjs' }),
    workload: calls({ visit: {} }, { thinkMs: 100 }),
    properties: healthy({ leaks: false }),
  });
  const causes: string[] = [];
  await inMacrotask(() =>
    runSeed(world, 2, { listener: { requestTaken: ({ cause }) => causes.push(cause) } }),
  );
  expect(causes.length).toBeGreaterThan(5);
  expect(causes.filter((cause) => !cause.startsWith('call '))).toEqual([]);
});
