import { describe, expect, test } from 'vitest';
import { functionOf } from '../../../properties/programs/services/calls.ts';
import { projectWith } from '../../../sim/programs/harness.test-support.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { atomicCalls, openApi, redis, scenario, services } from '../index.ts';
import { taskOf } from '../atomic/plan/task.ts';

const takes = (properties: object) => ({
  requestBody: { content: { 'application/json': { schema: { properties } } } },
});
const paths = {
  '/teams/{team}/labels/{id}': { delete: {} },
  '/teams/{team}/notes': { post: takes({ label: { type: 'string' } }) },
  '/teams/{team}/labels': { post: {} },
  '/teams/{team}/export': { post: {} },
};

/** A label that a note has must stay. The document does not say that `label` is the id of one. */
const server = `import { createServer } from 'node:http';
  import { json } from 'node:stream/consumers';
  import { Redis } from 'ioredis';
  const redis = new Redis('redis://redis');
  async function answer(request) {
    const [, , team, things, id] = request.url.split('/');
    if (team !== 'red') return [404];
    if (things === 'export') return [402, { message: 'not in your plan' }];
    if (request.method === 'DELETE') {
      if (await redis.sismember('used', id)) return [409];
      return [(await redis.srem('labels', id)) ? 204 : 404];
    }
    if (things === 'labels') {
      const label = { id: crypto.randomUUID() };
      await redis.sadd('labels', label.id);
      return [201, { data: label }];
    }
    const { label } = await json(request);
    if (label === undefined) return [201];
    if (!(await redis.sismember('labels', label))) return [422];
    await redis.sadd('used', label);
    return [201];
  }
  createServer(async (request, response) => {
    const [status, body] = await answer(request);
    response.writeHead(status).end(JSON.stringify(body));
  }).listen(80);`;

function run(team: string) {
  const from = projectWith({
    'api.mjs': server,
    'client.mjs': `export const login = async () => ({ team: '${team}' });`,
    'openapi.json': JSON.stringify({ openapi: '3.0.0', paths }),
  });
  const world = scenario({
    name: 'notes',
    clients: 1,
    process: services({ redis: redis(), api: './api.mjs' }, { from, client: './client.mjs', login: 'login' }),
    workload: openApi(`${from}/openapi.json`, { url: 'http://api' }),
    properties: [atomicCalls()],
  });
  return inMacrotask(() => runSeed(world, 1, { withTimeline: false }));
}

test('routes get the things that they name, so a race about a reference is found', async () => {
  const { findings, counters } = await run('red');
  expect(findings.map(({ message }) => message)).toEqual([
    'POST /teams/{team}/notes and DELETE /teams/{team}/labels/{id} at once get 201 and 204. Neither order of the two gives these responses.',
  ]);
  expect(Object.keys(counters!['atomic-untried']!)).toEqual([
    'POST /teams/{team}/export never succeeded in the first run of atomicCalls() (402 not in your plan)',
  ]);
});

test('if no request succeeds, each route is named and nothing counts as tried', async () => {
  const { counters } = await run('blue');
  expect(Object.keys(counters!['atomic-untried']!)).toHaveLength(4);
  expect(counters!['atomic-pairs']).toEqual({});
});

test('a claim gets a listed category, and is submitted before it is approved', async () => {
  const from = projectWith({
    'api.mjs': `import { createServer } from 'node:http';
      import { json } from 'node:stream/consumers';
      import { Redis } from 'ioredis';
      const redis = new Redis('redis://redis');
      async function answer(request) {
        const [, things, id, action] = request.url.split('/');
        if (things === 'categories') return [200, [{ code: 'travel' }]];
        if (things === 'folders') return [403];
        if (id === undefined) {
          if ((await json(request)).category_code !== 'travel') return [422];
          const claim = { id: crypto.randomUUID() };
          await redis.set('claim:' + claim.id, 'draft');
          return [201, claim];
        }
        if ((await redis.get('claim:' + id)) !== { submit: 'draft', approve: 'submit' }[action]) return [409];
        await redis.set('claim:' + id, action);
        return [200];
      }
      createServer(async (request, response) => {
        const [status, body] = await answer(request);
        response.writeHead(status).end(JSON.stringify(body));
      }).listen(80);`,
    'openapi.json': JSON.stringify({
      openapi: '3.0.0',
      paths: {
        '/categories': { get: {} },
        '/claims': { post: takes({ category_code: { type: 'string' } }) },
        '/claims/{id}/approve': { post: {} },
        '/claims/{id}/submit': { post: {} },
        // Its maker needs another folder, and never succeeds.
        '/folders/{name}': { put: takes({ parentId: { type: 'string' } }) },
      },
    }),
  });
  const world = scenario({
    name: 'claims',
    clients: 1,
    process: services({ redis: redis(), api: './api.mjs' }, { from }),
    workload: openApi(`${from}/openapi.json`, { url: 'http://api' }),
    properties: [atomicCalls()],
  });
  const { counters } = await inMacrotask(() => world.plan(1));
  expect(Object.keys(counters!['atomic-untried']!)).toEqual([
    'PUT /folders/{name} never succeeded in the first run of atomicCalls() (403)',
  ]);
});

test('a transfer gets the stock of a receipt that was checked and approved, and useless calls are undone', async () => {
  const needs = (properties: object) => ({
    post: {
      requestBody: {
        content: { 'application/json': { schema: { required: Object.keys(properties), properties } } },
      },
    },
  });
  const place = { $ref: '#/components/schemas/Place' };
  const line = { sku: { type: 'string' }, quantity: { type: 'integer', minimum: 1 } };
  const from = projectWith({
    'api.mjs': `import { createServer } from 'node:http';
      import { json } from 'node:stream/consumers';
      import { Redis } from 'ioredis';
      const redis = new Redis('redis://redis');
      async function answer(request) {
        const [, things, id, action] = request.url.split('/');
        if (action !== undefined) {
          const { state, place, sku, quantity } = await redis.hgetall('receipt:' + id);
          if (state !== { check: 'new', approve: 'check' }[action]) return [409];
          await redis.hset('receipt:' + id, { state: action });
          if (action === 'approve') await redis.hincrby('stock', place + sku, quantity);
          return [200];
        }
        const body = await json(request);
        if (things === 'receipts') {
          const receipt = { id: crypto.randomUUID() };
          await redis.hset('receipt:' + receipt.id, { ...body, state: 'new' });
          return [201, receipt];
        }
        const stock = Number(await redis.hget('stock', body.from + body.sku));
        if (things === 'exports') return [409, { message: 'no licence' }];
        if (body.from === body.to || stock < body.quantity) return [409];
        await redis.hincrby('stock', body.from + body.sku, -body.quantity);
        return [201];
      }
      createServer(async (request, response) => {
        const [status, body] = await answer(request);
        response.writeHead(status).end(JSON.stringify(body));
      }).listen(80);`,
    'openapi.json': JSON.stringify({
      openapi: '3.0.0',
      components: { schemas: { Place: { type: 'string' } } },
      paths: {
        '/transfers': needs({ to: place, from: place, ...line, quantity: { type: 'integer', minimum: 50 } }),
        '/exports': needs({ from: place, ...line }),
        '/receipts': needs({ place, ...line }),
        '/receipts/{id}/approve': { post: {} },
        '/receipts/{id}/check': { post: {} },
      },
    }),
  });
  const world = scenario({
    name: 'stock',
    clients: 1,
    process: services({ redis: redis(), api: './api.mjs' }, { from }),
    workload: openApi(`${from}/openapi.json`, { url: 'http://api' }),
    properties: [atomicCalls()],
  });
  const plan = await inMacrotask(() => world.plan(1));
  expect(Object.keys(plan.counters!['atomic-untried']!)).toEqual([
    'POST /exports never succeeded in the first run of atomicCalls() (409 no licence)',
  ]);
  // Each of the two rounds has one for its own sake, and one for its transfer. None is left of the exports.
  expect(taskOf(plan).walk.filter(({ op }) => functionOf(op).endsWith('approve'))).toHaveLength(4);
});

/** Each user may take one place. */
const serverWith = (taken: string): string => `import { createServer } from 'node:http';
  import { json } from 'node:stream/consumers';
  import { Redis } from 'ioredis';
  const redis = new Redis('redis://redis');
  async function answer(request) {
    const [, , id] = request.url.split('/');
    if (id === undefined) {
      const course = { id: await redis.incr('courses') };
      await redis.set('capacity:' + course.id, (await json(request)).capacity);
      return [201, course];
    }
    const capacity = await redis.get('capacity:' + id);
    if (capacity === null) return [404];
    if (${taken} >= Number(capacity)) return [409];
    return [(await redis.sadd('pupils:' + id, request.headers.authorization)) ? 201 : 409];
  }
  createServer(async (request, response) => {
    const [status, body] = await answer(request);
    response.writeHead(status).end(JSON.stringify(body));
  }).listen(80);`;

test.each([
  ['a new course is empty', "(await redis.scard('pupils:' + id))"],
  ['the teacher takes a place', "1 + (await redis.scard('pupils:' + id))"],
])('two users race for the last place, if %s', async (_, taken) => {
  const schema = { required: ['capacity'], properties: { capacity: { type: 'integer', example: 20 } } };
  const paths = {
    '/courses': { post: { requestBody: { content: { 'application/json': { schema } } } } },
    '/courses/{id}/pupils': { post: {} },
  };
  const from = projectWith({
    'api.mjs': serverWith(taken),
    'client.mjs':
      "export const login = ({ client }) => ({ headers: { authorization: 'Bearer user' + client } });",
    'openapi.json': JSON.stringify({ openapi: '3.0.0', paths }),
  });
  const world = scenario({
    name: 'courses',
    clients: 2,
    process: services(
      { redis: redis(), api: { run: './api.mjs', replicas: 2 } },
      { from, client: './client.mjs', login: 'login' },
    ),
    workload: openApi(`${from}/openapi.json`, { url: 'http://api' }),
    properties: [atomicCalls()],
  });
  const { findings } = await inMacrotask(() => runSeed(world, 1, { withTimeline: false }));
  expect(findings.map(({ message }) => message)).toEqual([
    'Two requests POST /courses/{id}/pupils at once both get 201. Neither order of the two gives these responses.',
  ]);
});

describe('the first guess comes from the document and the login', () => {
  const text = { type: 'string' };
  const needs = (properties: object, example?: object) => ({
    requestBody: {
      content: { 'application/json': { example, schema: { required: Object.keys(properties), properties } } },
    },
  });
  const paths = {
    '/members/{memberId}/visits': { post: {} },
    '/boats': { post: needs({ name: text, hull: text }, { name: 'Wren', hull: 'oak' }) },
    '/boats/{id}': { delete: {} },
    '/boats/{id}/paint': { post: {} },
    '/boats/{id}/launch': { post: {} },
    '/tides': {
      post: {
        parameters: [
          { name: 'X-Harbour', in: 'header', required: true, schema: { enum: ['north'] } },
          {
            name: 'range',
            in: 'query',
            required: true,
            style: 'deepObject',
            schema: needs({ to: { const: 5 } }).requestBody.content['application/json'].schema,
          },
        ],
      },
    },
    '/logout': { get: {} },
  };
  /** It keeps all in its memory, so no request can be undone. */
  const api = `import { createServer } from 'node:http';
    import { text } from 'node:stream/consumers';
    const boats = new Map();
    const gone = new Set();
    async function answer(request) {
      const { pathname, searchParams } = new URL(request.url, 'http://api');
      const [, things, id, action] = pathname.split('/');
      const { authorization: member, 'x-harbour': harbour, 'content-type': type } = request.headers;
      if (gone.has(member)) return [401];
      if (things === 'logout') return gone.add(member) && [204];
      if (things === 'members') return [id === member ? 201 : 403];
      if (things === 'tides') return [harbour === 'north' && searchParams.get('range[to]') === '5' ? 201 : 400];
      if (id === undefined) {
        const { name, hull } = JSON.parse(await text(request));
        if (hull !== 'oak') return [400];
        if ([...boats.values()].some((boat) => boat.name === name)) return [409];
        const boat = { id: crypto.randomUUID(), name };
        return boats.set(boat.id, boat) && [201, boat];
      }
      const boat = boats.get(id);
      if (boat === undefined) return [404];
      if (request.method === 'DELETE') return [type === undefined ? 415 : 204];
      boat.isPainted ||= action === 'paint';
      return [boat.isPainted ? 200 : 409];
    }
    createServer(async (request, response) => {
      const [status, body] = await answer(request);
      response.writeHead(status).end(JSON.stringify(body));
    }).listen(80);`;
  let planned;
  const plan = () => {
    const from = projectWith({
      'api.mjs': api,
      'client.mjs': `export const login = ({ client }) =>
        ({ headers: { authorization: 'member' + client }, member: { id: 'member' + client } });`,
      'openapi.json': JSON.stringify({ openapi: '3.0.0', paths }),
    });
    const world = scenario({
      name: 'boats',
      clients: 2,
      process: services({ api: './api.mjs' }, { from, client: './client.mjs', login: 'login' }),
      workload: openApi(`${from}/openapi.json`, { url: 'http://api' }),
      properties: [atomicCalls()],
    });
    return inMacrotask(() => world.plan(1));
  };
  const walk = async () => taskOf(await (planned ??= plan())).walk;
  const clientsOf = async (route: string) =>
    (await walk()).filter(({ op }) => functionOf(op) === route).map(({ client }) => client);

  test.each([
    ['a value of the login', 'POST /members/{memberId}/visits'],
    ['a header, and an object in the query', 'POST /tides'],
    ['one value of the example, and a name of its own', 'POST /boats'],
    ['an empty body', 'DELETE /boats/{id}'],
    ['another request first', 'POST /boats/{id}/launch'],
  ])('both clients succeed with a route that needs %s', async (_, route) => {
    expect(new Set(await clientsOf(route))).toEqual(new Set([0, 1]));
  });

  test('the logout comes last', async () => {
    expect((await walk()).slice(-2).map(({ op }) => functionOf(op))).toEqual(['GET /logout', 'GET /logout']);
  });
});
