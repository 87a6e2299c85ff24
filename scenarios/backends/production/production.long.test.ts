/** These tests take too long for `production.test.ts`. */
import { expect, test } from 'vitest';
import { balancer, calls, healthy, inMacrotask, production, runSeed, scenario, services } from '../index.ts';
import { from } from './production.test-support.ts';

test('a run with short delays meets the moment in which a server closes an idle connection', async () => {
  const behindBalancer = (MENDED: string) =>
    scenario({
      name: 'idle',
      durationMs: 1_000,
      process: services(
        { front: balancer({ to: 'shop', resend: false }), shop: { run: './plain.mjs', env: { MENDED } } },
        { client: './strict.mjs', from },
      ),
      workload: calls({ order: {} }, { thinkMs: 50 }),
      faults: production(),
      properties: [],
    });
  const { findings } = await inMacrotask(() => runSeed(behindBalancer(''), 1, { withTimeline: false }));
  expect(findings).toMatchObject([{ message: expect.stringContaining('502') }]);
  expect((await inMacrotask(() => runSeed(behindBalancer('1'), 1))).findings).toEqual([]);
});

test('the sweep stops a body that comes in parts, and finds a time limit that ends with the head', async () => {
  const download = (client: string) =>
    scenario({
      name: 'download',
      clients: 1,
      durationMs: 5_000,
      process: services({ files: './parts.mjs' }, { client, from }),
      workload: calls({ list: {} }, { thinkMs: 100 }),
      faults: production(),
      properties: healthy(),
    });
  const world = download('./head-limit.mjs');
  const stopsBody = (one: number) =>
    world.plan(one).world.episodes.some(({ fault }) => fault === 'stuck-answer');
  const seed = await inMacrotask(() =>
    Array.from({ length: world.lastSeed!() }, (_, i) => i + 1).find(stopsBody)!,
  );
  const { findings } = await inMacrotask(() => runSeed(world, seed, { withTimeline: false }));
  expect(findings).toMatchObject([{ property: 'calls-end' }]);
  const { findings: none, touched } = await inMacrotask(() => runSeed(download('./whole-limit.mjs'), seed));
  expect([none, touched['stuck-answer']]).toEqual([[], 1]);
  // No change of the server could mend this client.
  const plain = await inMacrotask(() => runSeed(download('./no-limit.mjs'), seed));
  expect([plain.findings, plain.touched['stuck-answer']]).toEqual([[], 0]);
});
