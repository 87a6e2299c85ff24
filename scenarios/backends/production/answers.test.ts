import { describe, expect, test } from 'vitest';
import { faultEntries } from '../../../reports/programs/log/faults.ts';
import type { Handlers } from '../../../properties/index.ts';
import type { Nemesis, Service } from '../index.ts';
import {
  atEnd,
  calls,
  exactly,
  inMacrotask,
  lateAnswers,
  lostAnswers,
  postgres,
  redis,
  repeatedCalls,
  runSeed,
  scenario,
  services,
} from '../index.ts';
import { recorderOf } from '../../engine/run/what-led-to.ts';
import { programsIn } from './programs.test-support.ts';

/** A client that retries `add`, and counts at the end. `count` comes with the way to add. */
const client = (way: string): string => `import assert from 'node:assert';
  const isMended = MENDED;
  ${way}
  const ids = new Set();
  export async function order({ id }) {
    ids.add(id);
    for (;;) try { return await add(id); } catch { await new Promise((resolve) => setTimeout(resolve, 20)); }
  }
  export const eachOnce = async () => assert.equal(await count(), ids.size, 'an order was made twice');`;

const ways = {
  http: `const ask = (path) => fetch('http://api/' + path, { method: 'POST', signal: AbortSignal.timeout(500) });
    const add = async (id) => (await ask(isMended ? id : 'any')).text();
    const count = async () => Number(await (await ask('count')).text());`,
  grpc: `import grpc from '@grpc/grpc-js';
    const api = new grpc.Client('api:50051', grpc.credentials.createInsecure());
    const ask = (text) => new Promise((resolve, reject) =>
      api.makeUnaryRequest('/Shop/Ask', Buffer.from, String, text, (error, answer) => error ? reject(error) : resolve(answer)));
    const add = (id) => ask(isMended ? id : 'any');
    const count = async () => Number(await ask('count'));`,
  redis: `import { Redis } from 'ioredis';
    const db = new Redis({ host: 'api' }).on('error', () => {});
    const add = (id) => db[isMended ? 'sadd' : 'rpush']('orders', id);
    const count = () => db[isMended ? 'scard' : 'llen']('orders');`,
  sql: `import pg from 'pg';
    const db = new pg.Pool({ host: 'api', user: 'shop' }).on('error', () => {});
    const add = async (id) => void (await db.query('INSERT INTO orders VALUES ($1) ON CONFLICT DO NOTHING', [isMended ? id : null]));
    const count = async () => (await db.query('SELECT * FROM orders')).rowCount;`,
};
const orders = `const ids = new Set();
  const take = (id) => String(id === 'count' ? ids.size : ids.add(id === 'any' ? {} : id).size);`;

const from = programsIn({
  ...Object.fromEntries(
    Object.entries(ways).flatMap(([name, way]) =>
      [true, false].map((isMended) => [
        `${name}-${isMended}.mjs`,
        client(way).replace('MENDED', `${isMended}`),
      ]),
    ),
  ),
  'http.mjs': `import { createServer } from 'node:http'; ${orders}
    createServer(({ url }, response) => response.end(take(url.slice(1)))).listen(80);`,
  'grpc.mjs': `import grpc from '@grpc/grpc-js'; ${orders}
    const server = new grpc.Server();
    server.register('/Shop/Ask', ({ request }, answer) => answer(null, take(request)), Buffer.from, String, 'unary');
    server.bindAsync('0.0.0.0:50051', grpc.ServerCredentials.createInsecure(), () => {});`,
  'once.mjs': `export const order = async () => (await fetch('http://api/any')).text();`,
  'schema.sql': 'CREATE TABLE orders (id text UNIQUE);',
});

const servers: { readonly [way: string]: () => Service | string } = {
  http: () => './http.mjs',
  grpc: () => './grpc.mjs',
  redis: () => redis(),
  sql: () => postgres({ schema: `${from}/schema.sql` }),
};

function shop(way: string, isMended: boolean, fault: Nemesis) {
  return scenario({
    name: 'shop',
    clients: 1,
    durationMs: 1_500,
    process: services({ api: servers[way]!() }, { client: `./${way}-${isMended}.mjs`, from }),
    workload: calls({ order: ({ unique }) => ({ id: unique() }) }, { thinkMs: 50 }),
    faults: [fault],
    properties: [atEnd('eachOnce')],
  });
}

async function expectCaught(way: string, fault: Nemesis, inTimeline: RegExp): Promise<void> {
  const careless = shop(way, false, fault);
  const recorder = recorderOf(careless, careless.plan(1));
  const mistaken = await inMacrotask(() => runSeed(careless, 1, { recorder, withTimeline: false }));
  const log = faultEntries(recorder.record('shop', 1, careless.plan(1).world));
  expect(mistaken.findings).toMatchObject([{ message: 'an order was made twice' }]);
  expect(log.map(({ text }) => text)).toContainEqual(expect.stringMatching(inTimeline));
  const mended = await inMacrotask(() => runSeed(shop(way, true, fault), 1));
  expect(mended.findings).toEqual([]);
  expect(Math.max(...Object.values(mended.touched))).toBeGreaterThan(0);
}

describe('a retry without an id makes an order twice, and one with an id holds', () => {
  test.each(Object.keys(ways))('after a lost answer of %s', async (way) => {
    const to = way === 'sql' ? 'commits' : 'writes';
    await expectCaught(
      way,
      lostAnswers({ to, everyMs: 300 }),
      /^the response of api to .* of client-1 was lost/,
    );
  });

  test('after a late answer', async () => {
    await expectCaught('http', lateAnswers({ everyMs: 300, lateMs: 600 }), /was held back for 600 ms/);
  });

  test('after a double click', async () => {
    await expectCaught(
      'http',
      repeatedCalls({ everyMs: 300, afterUnknown: 0 }),
      /its next call twice at once/,
    );
  });
});

test('a fault that is aimed at other requests hits none', async () => {
  for (const to of ['commits', 'reads', { text: 'DELETE' }] as const) {
    const { faults } = await inMacrotask(() =>
      runSeed(shop('http', false, lostAnswers({ to, everyMs: 300 })), 1),
    );
    expect(faults).toEqual({ 'lost-answer': 0 });
  }
});

test('an exact run can lose an answer, and repeat a call whose result is unknown', async () => {
  const base = scenario({
    name: 'plain',
    clients: 1,
    process: services({ api: './http.mjs' }, { client: './once.mjs', from }),
    properties: [],
  });
  const run = exactly(base, {
    servers: 1,
    untilMs: 500,
    operations: [{ atMs: 100, client: 'client-1', op: { f: 'order' } }],
    faults: [
      { atMs: 1, fault: 'lost-answer', on: { event: 'request', step: 'client → api: GET /*' } },
      { atMs: 50, fault: 'retried-call', hosts: ['client-1'] },
    ],
  });
  const ends: unknown[] = [];
  const listener = { completed: ({ outcome, value }) => void ends.push([outcome, value]) } satisfies Handlers;
  await inMacrotask(() => runSeed(run, 1, { listener }));
  expect(ends).toEqual([
    ['info', null],
    ['ok', '2'],
  ]);
});

test('a wrong aim is refused with the right form', () => {
  expect(() => lostAnswers({ to: 'COMMIT' as never })).toThrow(
    expect.objectContaining({ next: "to: { text: 'COMMIT' }" }),
  );
});
