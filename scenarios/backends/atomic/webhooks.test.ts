/** Signed requests in trials, from a recording and from a document at once. */
import { createHmac } from 'node:crypto';
import { expect, test } from 'vitest';
import { projectWith } from '../../../sim/programs/harness.test-support.ts';
import {
  atomicCalls,
  combined,
  inMacrotask,
  openApi,
  recorded,
  redis,
  runSeed,
  scenario,
  services,
} from '../index.ts';
import { entry } from '../recorded/entry.test-support.ts';

const hmac = (secret: string, text: string): string =>
  createHmac('sha256', secret).update(text).digest('hex');
const signed = (id: string) => ({ headers: { 'stripe-signature': `t=1900000000,v1=${hmac('old', id)}` } });
const entries = [
  entry('POST /setup', { email: 'ann@example.com', password: 'only-once-1' }, { id: 'own3r7k2j9d7s6h5' }),
  entry('POST /careless', { id: 'evt_1', owner: 'own3r7k2j9d7s6h5' }, {}, signed('1')),
  entry('POST /careful', { id: 'evt_2', owner: 'own3r7k2j9d7s6h5' }, {}, signed('2')),
];
const body = {
  content: { 'application/json': { schema: { required: ['id'], properties: { id: { type: 'string' } } } } },
};
const files = {
  'a.har': JSON.stringify({ log: { entries } }),
  'api.json': JSON.stringify({ openapi: '3.0.3', paths: { '/notes': { post: { requestBody: body } } } }),
  'api.mjs': `import { createHmac, randomUUID } from 'node:crypto';
    import { createServer } from 'node:http';
    import { text } from 'node:stream/consumers';
    import { Redis } from 'ioredis';
    const redis = new Redis('redis://redis');
    const hmac = (secret, text) => createHmac('sha256', secret).update(text).digest('hex');
    const credit = "if redis.call('set', KEYS[1], 1, 'NX') then redis.call('incrby', 'balance', 5) end";
    createServer(async (request, response) => {
      const raw = await text(request);
      const { id, owner } = JSON.parse(raw || '{}');
      const end = (status, data = {}) => response.writeHead(status).end(JSON.stringify(data));
      if (request.url === '/setup') {
        // A balance that nobody reads would not count.
        await redis.get('balance');
        const id = randomUUID();
        return (await redis.set('owner', id, 'NX')) ? end(200, { id }) : end(409);
      }
      if (request.url === '/notes') return end(request.headers['x-proof'] === hmac('own', raw) ? 200 : 401);
      const [, time, digest] = /t=(.*),v1=(.*)/.exec(request.headers['stripe-signature']);
      const isSigned = digest === hmac(process.env.STRIPE_SIGNATURE_SECRET, time + '.' + raw);
      if (!isSigned || Math.abs(Date.now() / 1000 - time) > 5 || owner !== (await redis.get('owner'))) return end(400);
      if (request.url === '/careful') await redis.eval(credit, 1, 'event:' + id);
      else await redis.incrby('balance', 5);
      end(200);
    }).listen(80);`,
};

test('only the webhook that credits an event twice is found', async () => {
  const from = projectWith(files);
  const api = { run: './api.mjs', env: { STRIPE_SIGNATURE_SECRET: 'of-the-scenario' } };
  const shop = scenario({
    name: 'shop',
    clients: 2,
    durationMs: 1_000,
    process: services({ redis: redis(), api }, { from }),
    workload: combined(
      recorded(`${from}/a.har`),
      openApi(`${from}/api.json`, {
        url: 'http://api',
        headers: ({ body }) => ({ 'x-proof': hmac('own', body) }),
      }),
    ),
    properties: [atomicCalls({ skip: ['half-done'] })],
  });
  const { findings, counters } = await inMacrotask(() => runSeed(shop, 1, { withTimeline: false }));
  expect(findings.map(({ message }) => message)).toEqual([
    'If the same event is delivered again, POST /careless does its work a second time.',
  ]);
  expect(counters).toMatchObject({
    recorded: { '3 of 3 operations work, in one journey': 0 },
    calls: { 'ok POST /notes': expect.any(Number) },
    'atomic-pairs': { 'POST /careful + its second delivery': 1 },
  });
});
