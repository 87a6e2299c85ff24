/** `atomicCalls()` with the journeys of a recording. */
import { expect, test } from 'vitest';
import { projectWith } from '../../../sim/programs/harness.test-support.ts';
import { atomicCalls, inMacrotask, recorded, redis, runSeed, scenario, services } from '../index.ts';
import { entry } from '../recorded/entry.test-support.ts';
import type { Survey } from './requests/operations.ts';

const token = 'a8f3k2j9d7s6h5g4f3d2';
const bearer = { headers: { authorization: `Bearer ${token}` } };
const entries = [
  entry('POST /login', { password: 'of-the-set-up' }, { token }),
  ...[...'abcdefghijk'].map((page) => entry(`GET /${page}`, undefined, {}, bearer)),
  entry('POST /coupons', { code: 'spring' }, {}, bearer),
  entry('POST /coupons/spring/redeem', {}, {}, bearer),
  entry('POST /thanks', {}, {}, bearer),
];
const files = {
  'a.har': JSON.stringify({ log: { entries } }),
  'api.mjs': `import { createServer } from 'node:http';
    import { json } from 'node:stream/consumers';
    import { Redis } from 'ioredis';
    const redis = new Redis('redis://redis');
    createServer(async (request, response) => {
      const [, route, code] = request.url.split('/');
      if (route === 'login') return response.end('{"token":"live"}');
      if (request.headers.authorization !== 'Bearer live') response.statusCode = 401;
      else if (route === 'coupons' && !code) await redis.set('coupon:' + (await json(request)).code, 'open');
      else if (route === 'coupons') {
        if ((await redis.get('coupon:' + code)) === 'open') await redis.set('coupon:' + code, 'used');
        else response.statusCode = 409;
      }
      response.end();
    }).listen(80);`,
};

test('a race in the middle of a journey is found, and named by its own route', async () => {
  const from = projectWith(files);
  const shop = scenario({
    name: 'shop',
    clients: 2,
    process: services({ redis: redis(), api: './api.mjs' }, { from }),
    workload: recorded(`${from}/a.har`),
    properties: [atomicCalls({ except: ['POST /coupons'] })],
  });
  const { findings, warnings = [], counters } = await inMacrotask(() => runSeed(shop, 1));
  // One user sends it twice, and the data is that of one order. So it is a warning.
  expect(findings).toEqual([]);
  expect(warnings.map(({ finding }) => finding.message)).toEqual([
    expect.stringContaining('Two requests POST /coupons/{id}/redeem at once both get 200'),
  ]);
  expect(Object.keys(counters!['calls']!).filter((key) => key.startsWith('open'))).toEqual([]);
  // The first journey tests the login. The second one needs it once for each client.
  const [, survey] = [...shop.learnt!].find(([name]) => name.includes('reads and writes'))!;
  const { operations, walk } = survey.value as Survey;
  expect(operations.find(({ name }) => name === 'POST /login')!.instances).toHaveLength(walk.length / 2 + 2);
});
