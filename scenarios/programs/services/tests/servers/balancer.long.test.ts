/** These tests take too long for `balancer.test.ts`. */
import { expect, test } from 'vitest';
import { folderWith } from '../../../../../sim/programs/harness.test-support.ts';
import { balancer, calls, deployments, scenario, services } from '../../../../backends/index.ts';
import { files, shop, firstTimeline } from './balancer.test-support.ts';

test('a server that closes idle connections before the balancer does causes a 502', async () => {
  const timeline = await firstTimeline(shop(500, { healthPath: '/health' }));
  expect(timeline).toMatch(/502 for POST \S+ shop-\d closed a keep-alive connection without a response/);
  expect(await firstTimeline(shop(65_000))).toBeNull();
});

test.each([1, 2])(
  'a deployment of %i replicas fails no request, if they are drained and checked',
  async (replicas) => {
    const deployed = scenario({
      name: 'deployed',
      clients: 1,
      durationMs: 15_000,
      process: services(
        { front: balancer({ to: 'shop', healthPath: '/health' }), shop: { run: './warming.mjs', replicas } },
        { client: './client.mjs', from: folderWith(files) },
      ),
      workload: calls({ order: { id: 1 } }, { thinkMs: 200 }),
      faults: [deployments()],
      properties: [],
    });
    expect(await firstTimeline(deployed)).toBeNull();
  },
);
