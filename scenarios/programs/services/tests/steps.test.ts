/** Tests the notes of a recorded run: connections, traffic, errors, and requests through pools and queues. */
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { requestsOf } from '../../../../properties/programs/requests/requests.ts';
import { connectionEntries } from '../../../../reports/programs/log/connections.ts';
import { errorEntries } from '../../../../reports/programs/log/errors.ts';
import { trafficEntries } from '../../../../reports/programs/log/traffic.ts';
import { postgres, redis, scenario, services } from '../../../backends/index.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { recorderOf } from '../../../engine/run/what-led-to.ts';

/** Each program is a file with the name of its host. */
async function recorded(programs: Record<string, string>, servers = {}) {
  // Outside of node_modules, where lines belong to packages.
  const from = mkdtempSync(join(tmpdir(), 'steps-'));
  symlinkSync(join(import.meta.dirname, '../../../../node_modules'), join(from, 'node_modules'), 'junction');
  for (const [name, text] of Object.entries(programs)) writeFileSync(join(from, `${name}.mjs`), text);
  const files = Object.fromEntries(Object.keys(programs).map((name) => [name, `./${name}.mjs`]));
  const process = services({ ...servers, ...files }, { from });
  const world = scenario({ name: 'steps', durationMs: 1_000, properties: [], process });
  const plan = world.plan(1);
  const recorder = recorderOf(world, plan);
  try {
    const { hash, findings } = await inMacrotask(() => runSeed(world, 1, { recorder }));
    expect(findings).toEqual([]);
    expect((await inMacrotask(() => runSeed(world, 1))).hash).toBe(hash);
  } finally {
    rmSync(from, { recursive: true });
  }
  return recorder.record('steps', 1, plan.world);
}

const shown = (entries: readonly { text: string; place?: string; isRoutine?: boolean }[]) =>
  entries.filter(({ isRoutine }) => !isRoutine).map(({ text, place }) => `${text} (${place})`);

test('HTTP is whole, streams are traffic, and connections say why they ended', async () => {
  const record = await recorded({
    api: `import { createServer } from 'node:http';
      createServer((request, response) => {
        if (request.url === '/late') response.writeHead(201, { location: '/7' }).flushHeaders();
        if (request.url === '/late') request.resume().on('end', () => response.end('made'));
        if (request.url === '/feed') response.write('one');
        if (request.url === '/feed') setTimeout(() => response.write('two'), 20);
        if (request.url === '/feed') setTimeout(() => response.destroy(new Error('enough')), 40);
      }).listen(80);`,
    user: `import { request } from 'node:http';
      const late = request('http://api/late', { method: 'PUT', headers: { 'x-tenant': 'acme' } }, (answer) => answer.resume());
      late.flushHeaders();
      setTimeout(() => late.end('{"n":1}'), 20);
      try { await (await fetch('http://api/feed')).text(); } catch {}
      await fetch('http://api/never', { signal: AbortSignal.timeout(50) }).catch(() => {});
      await fetch('http://api:81/').catch(() => {});`,
  });
  expect(requestsOf(record).find(({ text }) => text.startsWith('PUT'))).toMatchObject({
    text: 'PUT /late {"n":1}',
    headers: 'x-tenant: acme',
    place: 'user.mjs:2',
    answer: '201 Created made',
    answerHeaders: 'location: /7',
  });
  expect(shown(trafficEntries(record))).toEqual([
    'got from api in the response to GET /feed: two (api.mjs:6)',
    'got only a part of the response to GET /feed: the connection ended (undefined)',
  ]);
  expect(shown(connectionEntries(record))).toEqual([
    expect.stringMatching(
      /^closed connection \d from user in a timer of 40 ms with Error: enough \(api.mjs:7\)$/,
    ),
    expect.stringMatching(
      /^closed its connection \d to api with TimeoutError.*no response had come for GET \/never/,
    ),
    'could not connect to api:81: the connection was refused (user.mjs:7)',
  ]);
});

test('frames and chunks show as the receiver gets them', async () => {
  const record = await recorded({
    api: `import { createServer } from 'node:net';
      import { WebSocketServer } from 'ws';
      new WebSocketServer({ port: 80 }).on('connection', (ws) => ws.on('message', () => ws.close(4001, 'bye')));
      createServer((socket) => socket.on('data', () => socket.end(Buffer.of(0, 1, 200)))).listen(81);`,
    user: `import { once } from 'node:events';
      import { connect } from 'node:net';
      import { WebSocket } from 'ws';
      const ws = new WebSocket('ws://api/');
      await once(ws, 'open');
      ws.send('hello');
      await once(ws, 'close');
      const socket = connect(81, 'api').resume();
      await once(socket, 'connect');
      for (const line of ['a\\n', 'b\\n']) socket.write(line);`,
  });
  expect(shown(trafficEntries(record))).toEqual([
    'got from user on connection 1 by WebSocket: hello (user.mjs:6)',
    'got from api on connection 1 by WebSocket: close 4001 bye (api.mjs:3)',
    'got from user on connection 1 by WebSocket: close 4001 bye (undefined)',
    'got from user on connection 2 (2 writes in one chunk): a\\nb\\n (user.mjs:10)',
    'got from api on connection 2: 3 bytes: 00 01 c8 (api.mjs:4)',
  ]);
});

test('an error has one entry, with the line that caught it last', async () => {
  const record = await recorded({
    user: `import { EventEmitter } from 'node:events';
      const fail = async (text) => { throw new Error(text); };
      try {
        try { await fail('twice'); } catch (error) { throw error; }
      } catch {}
      await fail('swallowed').then(() => {})
        .catch(() => {});
      const emitter = new EventEmitter().on('error', () => {});
      emitter.emit('error', new RangeError('heard'));
      process.on('unhandledRejection', () => {});
      fail('lost');
      new Promise(() => { throw new Error('quiet'); }).catch(Object);`,
  });
  expect(shown(errorEntries(record))).toEqual([
    'threw Error: twice; user.mjs:5 caught it last (user.mjs:2)',
    'threw Error: swallowed; user.mjs:7 caught it last (user.mjs:2)',
    "threw RangeError: heard; the 'error' listener at user.mjs:8 got it last (user.mjs:9)",
    'threw Error: lost; nobody caught it. The rejected promise was made at user.mjs:2 (user.mjs:2)',
    'threw Error: quiet; user.mjs:12 caught it last (user.mjs:12)',
  ]);
});

const threeAtOnce = `for (const n of [1, 2, 3]) fetch('http://api/' + n);`;

test('commands keep their line and their cause in an offline queue, in a queue of tasks, and by pub/sub', async () => {
  const api = `import { createServer } from 'node:http';
    import { Redis } from 'ioredis';
    import PQueue from 'p-queue';
    const [redis, listener] = [new Redis('redis://redis', { lazyConnect: true }), new Redis('redis://redis')];
    const queue = new PQueue({ concurrency: 1 });
    await listener.subscribe('news');
    listener.on('message', (_, url) => redis.incr('heard' + url));
    createServer(async ({ url }, response) => {
      await redis.incr('first' + url);
      await queue.add(() => redis.publish('news', url));
      response.end();
    }).listen(80);`;
  const user = `setTimeout(() => { ${threeAtOnce} }, 100);`;
  const requests = requestsOf(await recorded({ api, user }, { redis: redis() }));
  const byText = (text: string) => requests.find((one) => one.text === text)!;
  expect(byText('SUBSCRIBE news').answer).toBe('subscribe news 1');
  expect(byText('INFO').isRoutine).toBe(true);
  for (const n of [1, 2, 3]) {
    const [cause, published] = [byText(`GET /${n}`).id, byText(`PUBLISH news /${n}`)];
    expect(byText(`INCR first/${n}`)).toMatchObject({ cause, place: 'api.mjs:9' });
    expect(published).toMatchObject({
      cause,
      place: 'api.mjs:10',
      within: expect.stringMatching(/^ioredis\//),
    });
    expect(byText(`INCR heard/${n}`)).toMatchObject({ cause: published.id, place: 'api.mjs:7' });
  }
});

test('statements keep their line and their cause in a pool, and know the lock that they waited for', async () => {
  const api = `import { createServer } from 'node:http';
    import pg from 'pg';
    const [pool, holder] = [new pg.Pool({ host: 'db', user: 'app', max: 1 }), new pg.Client('postgres://app@db')];
    await holder.connect();
    await holder.query('BEGIN');
    await holder.query('SELECT pg_advisory_xact_lock(1)');
    setTimeout(() => holder.query('COMMIT'), 400);
    createServer(async ({ url }, response) => {
      await pool.query('SELECT pg_advisory_xact_lock(1), $1::text', [url]);
      response.end();
    }).listen(80);`;
  const user = `setTimeout(() => { ${threeAtOnce} }, 200);`;
  const requests = requestsOf(await recorded({ api, user }, { db: postgres() }));
  expect(requests.filter(({ inTransaction }) => inTransaction).map(({ connection }) => connection)).toEqual([
    1, 1, 1,
  ]);
  const pooled = requests.filter(({ values }) => values.length > 0);
  expect(pooled.map(({ waitedFor }) => waitedFor)).toEqual([
    [{ asker: 1, connection: 1 }],
    undefined,
    undefined,
  ]);
  for (const { values, ...statement } of pooled) {
    const cause = requests.find(({ text }) => text === `GET ${values[0]}`)!.id;
    expect(statement).toMatchObject({ cause, place: 'api.mjs:9', connection: 2, inTransaction: false });
  }
});
