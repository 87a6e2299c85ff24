/** What no trial has tried or counted is named. */
import { expect, test } from 'vitest';
import { projectWith } from '../../../sim/guest/harness.test-support.ts';
import type { StubOptions } from '../../index.ts';
import { atomicCalls, calls, inMacrotask, redis, runSeed, scenario, services, stub } from '../../index.ts';

async function resultOf(handler: string, { effort, ...options }: StubOptions & { effort?: number } = {}) {
  const from = projectWith({
    'bank.mjs': "export default { '*': () => ({}) };",
    'client.mjs':
      "export const take = async ({ id }) => (await fetch('http://api/take', { method: 'POST', body: JSON.stringify({ id }) })).status;",
    'api.mjs': `import { createServer } from 'node:http';
      import { json } from 'node:stream/consumers';
      import { Redis } from 'ioredis';
      const redis = new Redis('redis://redis');
      async function take({ id }) { ${handler} }
      createServer(async (request, response) => response.writeHead(await take(await json(request))).end()).listen(80);`,
  });
  const shop = scenario({
    name: 'shop',
    clients: 2,
    process: services(
      { redis: redis(), bank: stub(`${from}/bank.mjs`, options), api: { run: './api.mjs', replicas: 2 } },
      { from, client: './client.mjs' },
    ),
    workload: calls({ take: ({ unique }) => ({ id: unique() }) }),
    properties: [atomicCalls({ skip: ['half-done', 'start-ups', 'bursts'], ...(effort && { effort }) })],
  });
  const { findings, counters } = await inMacrotask(() => runSeed(shop, 1, { tellStory: false }));
  return { violations: findings.length, warnings: Object.keys(counters?.['atomic-guessed'] ?? {}) };
}

test('a limit that requests have not reached is named, and more effort reaches it', async () => {
  const handler = `if (Number(await redis.get('taken')) >= 600) return 409;
    await redis.incr('taken');
    return 201;`;
  expect(await resultOf(handler)).toEqual({
    violations: 0,
    warnings: [expect.stringMatching(/^POST \/take: it is refused after \d{3} more requests/)],
  });
  expect(await resultOf(handler, { effort: 2 })).toEqual({ violations: 1, warnings: [] });
});

test('the stub says whether a doubled POST is a write; if it does not, a warning asks', async () => {
  const handler = `if (await redis.get('seen:' + id)) return 200;
    await fetch('http://bank/verify', { method: 'POST', body: id });
    await redis.set('seen:' + id, 'yes');
    return 200;`;
  expect(await resultOf(handler)).toEqual({ violations: 0, warnings: [expect.stringContaining('reads')] });
  expect(await resultOf(handler, { reads: ['POST /verify'] })).toEqual({ violations: 0, warnings: [] });
  expect(await resultOf(handler, { reads: [] })).toEqual({ violations: 1, warnings: [] });
});
