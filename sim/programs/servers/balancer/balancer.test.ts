import { expect, test } from 'vitest';
import type { PlannedFault } from '../../harness.test-support.ts';
import { projectWith, runHosts } from '../../harness.test-support.ts';
import { crash } from '../../../faults/nemesis/crashes.ts';
import { attachServer, serverProgram } from '../index.ts';
import { clientOf, linesOf, oneReplica, REPLICA, twoReplicas } from './resending.test-support.ts';
import type { BalancerSettings } from './settings.ts';

const SHOP = `
  import { createServer } from 'node:http';
  import { hostname } from 'node:os';
  import { text } from 'node:stream/consumers';
  let isHealthy = true;
  let open = 0;
  const routes = {
    name: (_, response) => response.end(hostname()),
    port: (request, response) => response.end(String(request.socket.remotePort)),
    open: (_, response) => response.end(String(open)),
    echo: async (request, response) => {
      response.writeHead(201, { 'set-cookie': ['a=1', 'b=2'] });
      response.end(JSON.stringify({ ...request.headers, length: (await text(request)).length }));
    },
    early: (_, response) => response.writeHead(413).end('too large'),
    hang: (_, response) => response.on('close', () => console.log('aborted')),
    break: (request) => (console.log('taken'), request.socket.destroy()),
    nonsense: (request) => request.socket.end('nonsense'),
    half: (request, response) => response.write('half', () => setTimeout(() => request.socket.destroy(), 50)),
    stream: (_, response) => {
      const timer = setInterval(() => response.write('tick'), 1_000);
      response.on('close', () => (clearInterval(timer), console.log('aborted')));
    },
    sick: (_, response) => {
      isHealthy = false;
      setTimeout(() => (isHealthy = true), 15_000);
      response.end(hostname());
    },
    health: (_, response) => response.writeHead(isHealthy ? 200 : 503).end(),
  };
  const server = createServer((request, response) => routes[request.url.slice(1)](request, response));
  server.keepAliveTimeout = Number(process.env.KEEP_MS ?? 5_000);
  server.on('connection', (socket) => (open += 1, socket.on('close', () => (open -= 1))));
  server.on('upgrade', ({ url }, socket, head) => {
    socket.on('error', () => {}).on('close', () => console.log('closed'));
    if (url === '/no') return socket.resume().end('HTTP/1.1 403 Forbidden\\r\\nContent-Length: 2\\r\\n\\r\\nno');
    socket.write('HTTP/1.1 101 Switching Protocols\\r\\nConnection: upgrade\\r\\nUpgrade: echo\\r\\n\\r\\nhi ' + head);
    socket.on('data', (data) => (data.includes('reset') ? socket.resetAndDestroy() : socket.write(data)));
    socket.on('end', () => socket.end());
  });
  setTimeout(() => server.listen(80), Number(process.env.START_MS ?? 0));`;

const TOOLS = `
  import { once } from 'node:events';
  import { connect } from 'node:net';
  import { setTimeout as sleep } from 'node:timers/promises';
  const { log } = console;
  const ask = async (path, init) => {
    const answer = await fetch('http://front/' + path, init);
    return answer.status + ' ' + (await answer.text());
  };
  /** Sends pieces with pauses between them. Resolves when the balancer has closed the connection. */
  const raw = async (...pieces) => {
    const [socket, since] = [connect(80, 'front'), Date.now()];
    let got = '';
    socket.on('data', (data) => (got += data)).on('error', () => {});
    const closed = new Promise((resolve) => socket.on('close', resolve));
    for (const piece of pieces) await sleep(100, piece === null ? socket.destroy() : socket.write(piece));
    await closed;
    return { got, seconds: Math.round((Date.now() - since) / 1_000) };
  };
  const upgrade = (path) => 'GET ' + path + ' HTTP/1.1\\r\\nHost: front\\r\\nConnection: upgrade\\r\\nUpgrade: echo\\r\\n\\r\\n';
  await sleep(1_000);`;

interface Options extends Partial<BalancerSettings> {
  readonly replicas?: number;
  /** Programs in place of the usual ones. */
  readonly files?: { readonly [name: string]: string };
  readonly env?: { readonly [name: string]: string };
  readonly faults?: readonly PlannedFault[];
}

/** @returns what each host has printed */
async function run(client: string, options: Options = {}) {
  const { replicas = 1, files = {}, env = {}, faults = [], ...given } = options;
  const platform = { resend: true, failOpen: false, afterSigtermMs: 0 };
  const times = { idleMs: 60_000, clientIdleMs: 60_000, timeoutMs: 60_000, healthEveryMs: 5_000 };
  const BALANCER = JSON.stringify({
    to: 'shop',
    port: 80,
    healthPath: null,
    ...times,
    ...platform,
    ...given,
  });
  const shop = { file: 'shop.mjs', env };
  const hosts = {
    front: { file: serverProgram('balancer'), prepare: attachServer, env: { BALANCER } },
    ...(replicas === 1 ? { shop } : { 'shop-1': shop, 'shop-2': shop }),
    client: { file: 'client.mjs', env },
  };
  const folder = projectWith({ 'shop.mjs': SHOP, 'client.mjs': TOOLS + client, ...files });
  return (await runHosts(folder, hosts, { durationMs: 70_000, faults })).linesByHost;
}

test('the replicas get requests in turn', async () => {
  const { client, front } = await run(`for (let i = 0; i < 4; i++) log(await ask('name'));`, { replicas: 2 });
  expect(client).toEqual(['200 shop-1', '200 shop-2', '200 shop-1', '200 shop-2']);
  expect(front).toEqual([]);
});

test('bodies and headers pass, except those about the connection', async () => {
  const { client } = await run(`
    const headers = { 'x-own': 'yes', 'x-forwarded-for': '10.9.9.9' };
    const answer = await fetch('http://front/echo', { method: 'POST', headers, body: 'x'.repeat(300_000) });
    log(answer.status, answer.headers.getSetCookie().join(), answer.headers.get('keep-alive'));
    log(await answer.text());
    log((await raw('POST /echo HTTP/1.0\\r\\nConnection: x-hop\\r\\nX-Hop: 1\\r\\n\\r\\n')).got.split('\\r\\n').at(-1));`);
  expect(client![0]).toBe('201 a=1,b=2 null');
  expect(JSON.parse(client![1]!)).toMatchObject({
    host: 'front',
    'x-own': 'yes',
    'x-forwarded-for': expect.stringMatching(/^10\.9\.9\.9, 10\./),
    length: 300_000,
  });
  expect(JSON.parse(client![2]!)).toMatchObject({ 'content-length': '0' });
  expect(client![2]).not.toContain('x-hop');
});

test('a connection to a replica is kept until its idle limit, whatever the hint says', async () => {
  const ports = `for (const ms of [0, 5_500, 12_000]) log(await sleep(ms).then(() => ask('port')));`;
  const [first, second] = (await run(ports))['client']!;
  expect(second).toBe(first);
  const kept = (await run(ports, { idleMs: 10_000, env: { KEEP_MS: '65000' } }))['client']!;
  expect([kept[1] === kept[0], kept[2] === kept[0]]).toEqual([true, false]);
  expect(new Set((await run(ports, { idleMs: 0 }))['client']).size).toBe(3);
});

test('an idle connection of a client is closed, but not one that waits for its answer', async () => {
  const { client } = await run(
    `for (const sent of ['', 'GET /name HTTP/1.1\\r\\nHost: a\\r\\n\\r\\n', 'GET /hang HTTP/1.1\\r\\nHost: a\\r\\n\\r\\n'])
       log((await raw(sent)).seconds);`,
    { clientIdleMs: 3_000, timeoutMs: 10_000 },
  );
  expect(client).toEqual(['3', '3', '13']);
});

test.each([
  [2, twoReplicas],
  [1, oneReplica],
])('it sends requests again to %i replicas, as nginx does', async (replicas, cases) => {
  const files = { 'shop.mjs': REPLICA, 'client.mjs': clientOf(cases) };
  const env = { PORT: '80', FRONT: 'http://front', CLIENT: 'http://client' };
  expect((await run('', { replicas, files, env, timeoutMs: 3_000 }))['client']).toEqual(linesOf(cases));
});

test('without resend, a failure of a replica is a 502 or a 504', async () => {
  const lines = await run(
    `for (const path of ['break', 'nonsense', 'hang', 'half']) log(await ask(path).catch(() => 'cut off'));`,
    { replicas: 2, timeoutMs: 2_000, resend: false },
  );
  expect(lines['client']).toEqual(['502 Bad Gateway', '502 Bad Gateway', '504 Gateway Timeout', 'cut off']);
  expect([lines['shop-1'], lines['shop-2']]).toEqual([['taken', 'aborted'], []]);
  expect(lines['front']).toEqual([
    '502 for GET /break: shop-1 closed the connection without a response',
    '502 for GET /nonsense: the response of shop-2 is not valid HTTP',
    '504 for GET /hang: shop-1 was silent for 2000 ms',
    'cut off the response to GET /half: shop-2 closed the connection',
  ]);
});

test('a request that a replica refuses goes to the next one, with its body', async () => {
  const { client, front } = await run(
    `await sleep(1_000);
     for (let i = 0; i < 2; i++) log(JSON.parse((await ask('echo', { method: 'POST', body: 'abc' })).slice(4)).length);`,
    { replicas: 2, faults: [{ fault: crash, hosts: ['shop-1'], atMs: 1_500, forMs: 20_000 }] },
  );
  expect(client).toEqual(['3', '3']);
  expect(front).toEqual([
    'shop-1 is unhealthy, and gets no requests: port 80 failed with ECONNREFUSED',
    'shop-1 is healthy, and gets requests',
  ]);
});

test('health checks take a replica out and back; without a healthy one, the answer is 503', async () => {
  const asks = `log(await ask('sick'));
    for (const ms of [11_000, 0, 6_000, 0]) log(await sleep(ms).then(() => ask('name')));`;
  const two = await run(asks, { replicas: 2, healthPath: '/health' });
  expect(two['client']).toEqual(['200 shop-1', '200 shop-2', '200 shop-2', '200 shop-2', '200 shop-1']);
  const one = await run(asks, { healthPath: '/health' });
  expect(one['client']!.map((line) => line.slice(0, 3))).toEqual(['200', '503', '503', '200', '200']);
});

test('it listens once a replica is ready', async () => {
  const { client } = await run(
    `for (const ms of [0, 1_500]) log(await sleep(ms).then(() => ask('name')).catch((error) => error.cause.code));`,
    { env: { START_MS: '2000' } },
  );
  expect(client).toEqual(['ECONNREFUSED', '200 shop']);
});

test('a stream outlasts the time limit, and a client that leaves ends the request', async () => {
  const { client, shop, front } = await run(
    `const { body } = await fetch('http://front/stream');
     let ticks = 0;
     for await (const _ of body) if (++ticks === 5) break;
     await ask('hang', { signal: AbortSignal.timeout(500) }).catch(() => {});
     log(ticks, await sleep(100).then(() => ask('open')));`,
    { timeoutMs: 2_000 },
  );
  expect([client, shop, front]).toEqual([['5 200 1'], ['aborted', 'aborted'], []]);
});

test('after an early answer, the rest of the body does not block the connection', async () => {
  const { client } = await run(
    `const { got } = await raw('POST /early HTTP/1.1\\r\\nHost: a\\r\\nContent-Length: 300001\\r\\n\\r\\nx', 'x'.repeat(300_000),
       'GET /name HTTP/1.1\\r\\nHost: a\\r\\nConnection: close\\r\\n\\r\\n');
     log(got.match(/HTTP.1.1 \\d+/g).join());`,
  );
  expect(client).toEqual(['HTTP/1.1 413,HTTP/1.1 200']);
});

test('an upgrade passes, and the end of either side closes the other', async () => {
  const { client, shop } = await run(
    `for (const pieces of [[upgrade('/') + 'a', 'b', null], [upgrade('/'), 'reset'], [upgrade('/')], [upgrade('/no')]]) {
       const { got, seconds } = await raw(...pieces);
       log(got.slice(9, 12), got.split('\\r\\n').at(-1).trim(), seconds);
     }
     log(await sleep(100).then(() => ask('open')));`,
    { timeoutMs: 10_000, idleMs: 0 },
  );
  expect(client).toEqual(['101 hi ab 0', '101 hi 0', '101 hi 10', '403 no 0', '200 1']);
  expect(shop).toEqual(Array(4).fill('closed'));
});
