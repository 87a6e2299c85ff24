import { expect, test } from 'vitest';
import { calls, healthy, scenario, services } from '../../backends/index.ts';
import { folderWith } from '../../backends/init-app/project.test-support.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { runOfCampaign } from './run-of-campaign.ts';

const names = ['create', 'pay', 'list', 'ping'];

/** @param withoutOrder the status of a payment before the first order */
async function errorOfShop(withoutOrder: number) {
  const from = folderWith({
    'api.mjs': `import { createServer } from 'node:http';
      let payments = 0, hasOrder = false;
      createServer(({ url }, response) => {
        hasOrder ||= url === '/create';
        const status = url !== '/pay' ? 200 : ++payments === 7 ? 500 : hasOrder ? 200 : ${withoutOrder};
        response.writeHead(status).end();
      }).listen(80);`,
    'client.mjs': names
      .map(
        (name) =>
          `export const ${name} = async () => (await fetch('http://api/${name}', { method: 'POST' })).text();`,
      )
      .join('\n'),
  });
  const usual = calls(Object.fromEntries(names.map((name) => [name, {}])));
  const shop = scenario({
    name: 'shop',
    clients: 1,
    durationMs: 8_000,
    process: services({ api: './api.mjs' }, { from, client: './client.mjs' }),
    properties: healthy({ leaks: false }),
    workload: {
      ...usual,
      draw(context) {
        const load = usual.draw(context);
        return {
          ...load,
          operations: [
            ...['ping', 'ping', 'create'].map((f) => ({ waitUs: 1e6, op: { f } })),
            ...load.operations,
          ],
        };
      },
    },
  });
  const { findings, runs } = await inMacrotask(() => runOfCampaign(shop, 1, { withTimeline: false }, true));
  return [/got (\d+)/.exec(findings[0]!.message)![1], runs![0]!.plan.seeks!.functions];
}

test('an error gets a run with the calls of its function alone', async () => {
  expect(await errorOfShop(200)).toEqual(['500', ['pay']]);
});

test('an error that only the smaller run has does not take its place', async () => {
  expect(await errorOfShop(501)).toEqual(['500', undefined]);
});
