import { expect, test } from 'vitest';
import { atomicCalls, calls, inMacrotask, redis, runSeed, scenario, services } from '../../index.ts';
import { programsIn } from '../../production/programs.test-support.ts';
import { withFewCalls } from '../few-calls.test-support.ts';

const from = programsIn({
  'api.mjs': `import { randomUUID } from 'node:crypto';
    import { createServer } from 'node:http';
    import { Redis } from 'ioredis';
    const redis = new Redis('redis://redis');
    async function handle([, route, name], token) {
      if (route === 'join') return redis.set('user:' + name, 0);
      if (route === 'enter') {
        token = randomUUID();
        return (await redis.get('user:' + name)) && (await redis.set('session:' + token, name)) && token;
      }
      const user = await redis.get('session:' + token);
      if (!user || (await redis.get('revoked:' + token))) return null;
      if (route === 'bonus') return redis.incr('user:' + user);
      if (route === 'cart') return redis.set('session:' + token, name);
      if (route === 'revoke') return redis.set('revoked:' + token, 'yes');
      if (route === 'leave') return redis.del('session:' + token);
    }
    createServer(async ({ url, headers }, response) => {
      const result = await handle(url.split('/'), headers.authorization);
      response.writeHead(result ? 200 : 403).end(String(result));
    }).listen(80);`,
  'client.mjs': `const post = async (path, headers) => (await fetch('http://api/' + path, { method: 'POST', headers })).text();
    let headers;
    export async function login({ client }) {
      await post('join/u' + client);
      headers = { authorization: await post('enter/u' + client) };
    }
    export async function stay() {
      for (const path of ['order', 'bonus', 'leave']) await post(path, headers);
    }
    export async function visit({ name }) {
      await post('join/' + name);
      for (const path of ['order', 'bonus', 'cart/' + name, 'revoke', 'leave'])
        await post(path, { authorization: await post('enter/' + name) });
    }`,
});

async function writesOf(call: string, options = {}): Promise<readonly string[]> {
  const world = scenario({
    name: 'sessions',
    process: services(
      { redis: redis(), api: { run: './api.mjs' } },
      { from, client: './client.mjs', ...options },
    ),
    workload: withFewCalls(calls({ [call]: ({ unique }) => ({ name: unique() }) })),
    properties: [atomicCalls({ skip: ['race', 'half-done'] })],
  });
  const { counters } = await inMacrotask(() => runSeed(world, 1, { withTimeline: false }));
  return Object.keys(counters?.['writes'] ?? {}).sort();
}

test('a logout is recognised if only the login function logs in', async () =>
  expect(await writesOf('stay', { login: 'login' })).toEqual([
    'logout POST /leave',
    'refused POST /order',
    'works POST /bonus',
  ]));

test('the routes of sessions are told from real writes, whatever their names', async () => {
  expect(await writesOf('visit')).toEqual([
    'login POST /enter/*',
    'login POST /join/*',
    'logout POST /leave',
    'logout POST /revoke',
    'refused POST /order',
    'works POST /bonus',
    'works POST /cart/*',
  ]);
});
