/** Which crashes and which lost writes of a trial are violations. */
import { expect, test } from 'vitest';
import type { Scenario } from '../index.ts';
import { atomicCalls, calls, healthy, inMacrotask, redis, runSeed, scenario, services } from '../index.ts';
import { programsIn } from '../production/programs.test-support.ts';
import { withFewCalls } from './few-calls.test-support.ts';

const from = programsIn({
  'api.mjs': `import { randomUUID } from 'node:crypto';
    import { createServer } from 'node:http';
    import { Redis } from 'ioredis';
    const redis = new Redis('redis://redis').on('error', () => {});
    const long = 'x'.repeat(5000);
    const claim = (onLoss) => async (id) => {
      if (await redis.exists(id)) return 409;
      if (!(await redis.set(id, 'taken', 'NX'))) return onLoss();
    };
    const save = (then) => async (id) => ((await redis.set('user:' + id, 'yes', 'NX')) ? then(id) : 409);
    const write = (command) => save(async (id) => void (await command(id)));
    async function issue(id) {
      const token = randomUUID();
      await redis.set('token:' + token, id);
      return token;
    }
    const routes = {
      throws: claim(() => { throw new Error(process.env.ERROR); }),
      exits: claim(() => process.exit(1)),
      list: write((id) => redis.lpush('jobs', ...Array(21).fill(id))),
      stream: write((id) => redis.xadd('jobs', '*', long, id)),
      expiring: write((id) => redis.multi().lpush('jobs', id).expire('jobs', 3600).exec()),
      limited: (id) => redis.multi().lpush('hits', id).expire('hits', 3600).exec().then(() => write(() => {})(id)),
      fragile: (id) => (redis.on('close', () => { throw new Error('closed'); }), routes.string(id)),
      string: write((id) => redis.set('preview:' + id, 'yes')),
      field: write(() => redis.hincrby('account', 'bytes', 120)),
      balance: () => redis.hget('account', 'balance'),
      signup: save(issue),
      login: async (id) => ((await redis.get('user:' + id)) ? issue(id) : 401),
      refresh: (id) => redis.get('token:' + id),
      closed: () => 401,
    };
    if (process.env.ERROR === '') routes.throws = claim(() => 409);
    if (process.env.ERROR === 'start' && !(await redis.exists('up')) && !(await redis.set('up', 'yes', 'NX')))
      throw new Error('seeded twice');
    createServer(async ({ url }, response) => {
      const [, name, id] = url.split('/');
      const result = await routes[name](id);
      if (typeof result === 'number') response.writeHead(result).end();
      else response.end(result);
    }).listen(80);`,
  'client.mjs': `export async function visit({ routes, id }) {
      for (const route of routes) await (await fetch('http://api/' + route + '/' + id, { method: 'POST' })).text();
    }`,
});

function backend(
  routes: string,
  properties: Scenario['properties'],
  ERROR = 'duplicate',
  more = {},
): Scenario {
  const api = { run: './api.mjs', replicas: 2, env: { ERROR }, ...more };
  const workload = calls({ visit: ({ unique }) => ({ routes: routes.split(' '), id: unique() }) });
  withFewCalls(workload);
  const process = services({ redis: redis(), api }, { from, client: './client.mjs' });
  return scenario({ name: 'api', clients: 2, process, workload, properties });
}

const run = (world: Scenario, options = {}) =>
  inMacrotask(() => runSeed(world, 1, { withTimeline: false, ...options }));

async function verdictOf(world: Scenario): Promise<string> {
  const { findings, warnings = [] } = await run(world);
  return [
    ...findings.map(({ property, rule }) => `${property} ${rule}`),
    ...warnings.map(({ finding }) => `warning: ${finding.message}`),
  ].join('\n');
}

test('a crash in a race has a repro, which passes after the fix', async () => {
  const properties = [atomicCalls(), ...healthy()];
  const { findings, runs: [found] = [] } = await run(backend('throws', properties));
  expect(findings).toMatchObject([{ property: 'no-crashes', message: expect.stringContaining('duplicate') }]);
  const plan: unknown = JSON.parse(JSON.stringify(found?.plan));
  const again = await run(backend('throws', properties), { plan, withTimeline: true });
  expect(again).toMatchObject({ hash: found?.result.hash, findings });
  expect(await run(backend('throws', properties, ''), { plan })).toMatchObject({
    findings: [],
    undecided: [],
  });
});

test.each([false, { except: ['Error: dup*'] }])('healthy({ crashes: %j }) allows it', async (crashes) =>
  expect(await verdictOf(backend('throws', [atomicCalls(), ...healthy({ crashes })]))).toBe(''),
);

test('an exit in a race is a violation, and a failed start that a restart mends is a warning', async () => {
  expect(await verdictOf(backend('exits', [atomicCalls()], 'start'))).toMatch(
    /^process-alive exited\nwarning: .*seeded twice. It was still starting.*$/,
  );
});

test.each([
  [{}, /^process-alive /],
  [{ restartMs: 100 }, /^warning: .* may rely on its restart.$/s],
])('an uncaught error after an injected fault, in a service with %j', async (more, verdict) =>
  expect(await verdictOf(backend('fragile', [atomicCalls({ skip: ['race'] })], '', more))).toMatch(verdict),
);

test.each([
  ['list', /^atomic-calls half-done$/],
  ['stream', /^atomic-calls half-done$/],
  ['expiring', /^atomic-calls half-done$/],
  ['limited', /^$/],
  ['field balance', /^warning: .* No request reads the missing data.$/],
  ['string closed', /^warning: .* POST \/closed\/\* never worked, and may read it.$/],
  ['signup login refresh', /^warning: .* POST \/login\/\* finishes it.$/],
])('a lost write among the routes "%s"', async (routes, verdict) =>
  expect(await verdictOf(backend(routes, [atomicCalls({ skip: ['race'] })]))).toMatch(verdict),
);
