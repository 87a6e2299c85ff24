/** A small system for each built-in server and protocol. Three workers send requests to it, under faults. */
import { join } from 'node:path';
import type { Property } from '../../../properties/property.ts';
import type { Scenario } from '../../../scenarios/engine/author/scenario.ts';
import * as stormglass from '../../../scenarios/backends/index.ts';
import { projectWith } from './project.test-support.ts';

const { balancer, mongodb, postgres, redis, sentinel, smtp, stub } = stormglass;

type Services = Parameters<typeof stormglass.services>[0];

interface System {
  readonly servers: (folder: string) => Services;
  /** Code that defines `ask(mark)`. */
  readonly client: string;
}

const fetching = (host: string): string => `
  const ask = async (mark) => {
    const signal = AbortSignal.timeout(700);
    await (await fetch('http://${host}/orders/' + mark, { method: 'POST', body: 'x'.repeat(Math.random() * 3000), signal })).text();
    await (await fetch('http://${host}/orders/all', { signal })).text();
  };`;

const withRedis = (options: string): string => `
  import Redis from 'ioredis';
  const client = new Redis(${options}).on('error', () => {});
  const listener = client.duplicate().on('error', () => {});
  listener.subscribe('news').catch(() => {});
  const ask = async (mark) => {
    await Promise.all([client.set(mark, 'x'.repeat(Math.random() * 3000)), client.get('stock')]);
    await client.multi().incr('count').rpush('jobs', 1).exec();
    await client.eval("return redis.call('DEL', KEYS[1])", 1, 'stock');
    await client.publish('news', 'hello');
    if (Math.random() < 0.2) await client.blpop('nothing', 0.1);
  };`;

export const systems = {
  http: { servers: () => ({ api: './api.mjs' }), client: fetching('api') },
  http2: {
    servers: () => ({ api: './api2.mjs' }),
    client: `
      import { once } from 'node:events';
      import { connect } from 'node:http2';
      let session;
      const get = (path) => once(session.request({ ':path': path }).resume(), 'end', { signal: AbortSignal.timeout(700) });
      const ask = async () => {
        if (session?.destroyed !== false) session = connect('http://api').on('error', () => {});
        await Promise.all([get('/orders'), get('/stock')]);
      };`,
  },
  websocket: {
    servers: () => ({ api: './echo.mjs' }),
    client: `
      import { once } from 'node:events';
      import WebSocket from 'ws';
      let socket;
      const ask = async () => {
        if (socket?.readyState !== WebSocket.OPEN) await once((socket = new WebSocket('ws://api').on('error', () => {})), 'open');
        socket.send('x'.repeat(1 + Math.random() * 3000));
      };`,
  },
  balancer: {
    servers: () => ({ front: balancer({ to: 'api' }), api: { run: './api.mjs', replicas: 2 } }),
    client: fetching('front'),
  },
  stub: { servers: (from) => ({ api: stub(join(from, 'answers.mjs')) }), client: fetching('api') },
  redis: { servers: () => ({ redis: redis() }), client: withRedis("{ host: 'redis' }") },
  sentinel: {
    servers: () => ({
      redis: redis(),
      replica: redis({ replicaOf: 'redis' }),
      sentinel: sentinel({ master: 'redis', downAfterMilliseconds: 500 }),
    }),
    client: withRedis("{ name: 'mymaster', sentinels: [1, 2, 3].map((n) => ({ host: 'sentinel-' + n })) }"),
  },
  postgres: {
    servers: (from) => ({ db: postgres({ schema: join(from, 'schema.sql') }) }),
    client: `
      import pg from 'pg';
      const pool = new pg.Pool({ connectionString: 'postgres://app@db/app' }).on('error', () => {});
      pool.on('connect', (client) => client.on('error', () => {}));
      const ask = async (mark) => {
        await pool.query('INSERT INTO orders VALUES ($1, $2)', [mark, 'x'.repeat(Math.random() * 3000)]);
        const client = await pool.connect();
        const sell = async () => {
          for (const text of ['BEGIN', 'UPDATE stock SET count = count - 1', 'COMMIT']) await client.query(text);
        };
        await sell().finally(() => client.release(Math.random() < 0.2));
      };`,
  },
  mongodb: {
    servers: () => ({ mongo: mongodb() }),
    client: `
      import { MongoClient } from 'mongodb';
      const orders = new MongoClient('mongodb://mongo/app').db().collection('orders');
      const ask = async (mark) => {
        await Promise.all([orders.insertOne({ mark, text: 'x'.repeat(Math.random() * 3000) }), orders.findOne({ n: 1 })]);
        await orders.updateOne({ _id: 'stock' }, { $inc: { count: -1 } }, { upsert: true });
      };`,
  },
  smtp: {
    servers: () => ({ mail: smtp() }),
    client: `
      import nodemailer from 'nodemailer';
      const transport = nodemailer.createTransport('smtp://mail:1025');
      const ask = async (mark) => {
        await transport.sendMail({ from: 'shop@example.com', to: 'ann@example.com', subject: mark, text: 'Thank you.' });
        await (await fetch('http://mail/messages?to=nobody@example.com')).text();
      };`,
  },
} satisfies { readonly [name: string]: System };

const sharedFiles = {
  'api.mjs': `import { createServer } from 'node:http';
    createServer((request, response) => {
      request.resume().on('end', () => setTimeout(() => response.end(request.url), Math.random() ** 4 * 100));
    }).listen(80);`,
  'api2.mjs': `import { createServer } from 'node:http2';
    createServer((request, response) => setTimeout(() => response.end('ok'), Math.random() ** 4 * 100)).listen(80);`,
  'echo.mjs': `import { WebSocketServer } from 'ws';
    new WebSocketServer({ port: 80 }).on('connection', (socket) => {
      socket.on('error', () => {}).on('message', (data) => socket.send('got ' + data.length));
    });`,
  'answers.mjs': `export default { '*': ({ path }) => ({ path }) };`,
  'schema.sql': 'CREATE TABLE orders (mark text, note text); CREATE TABLE stock AS SELECT 1000 AS count;',
};

const loop = `
  for (let round = 1; ; round += 1) {
    await ask('mark' + Math.floor(Math.random() * 1e6) + 'x' + round + 'x').catch(() => {});
    await new Promise((resolve) => setTimeout(resolve, Math.random() * 400));
  }`;

/**
 * Fails every run at its end, so that `runSeed` repeats it for a timeline. It hears the notes of requests,
 * as `healthy()` does, so both the run and its repetition are traced.
 */
const failsAtEnd: Property = {
  id: 'fails-at-end',
  sentence: 'No run ends.',
  assumes: [],
  needs: 'nothing',
  hears: ['requests'],
  watch: (context) => ({ on: {}, end: () => context.fail({ rule: 'ended', message: 'The run is over.' }) }),
};

export type SystemName = keyof typeof systems;

export function scenarioOf(name: SystemName, durationMs: number): Scenario {
  const { servers, client }: System = systems[name];
  const from = projectWith({ ...sharedFiles, 'worker.mjs': client + loop });
  const often = { everyMs: [500, 2_500] } as const;
  const briefly = { ...often, lastMs: [100, 1_200] } as const;
  return stormglass.scenario({
    name,
    durationMs,
    process: stormglass.services(
      { ...servers(from), worker: { run: './worker.mjs', replicas: 3 } },
      { from },
    ),
    faults: [
      stormglass.partitions(briefly),
      stormglass.slowLinks(briefly),
      stormglass.lossyLinks(briefly),
      stormglass.pauses(briefly),
      stormglass.crashes(often),
      stormglass.resets(often),
      stormglass.splitWrites(),
      stormglass.lostAnswers(often),
      stormglass.lateAnswers({ ...often, lateMs: [50, 900] }),
    ],
    properties: [failsAtEnd],
  });
}
