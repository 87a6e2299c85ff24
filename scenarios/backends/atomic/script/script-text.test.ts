/** Runs scripts against a small database and a small application, both in this process. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { connect, createServer, type AddressInfo, type Server } from 'node:net';
import { join } from 'node:path';
import { connect as connectTls } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { folderWith } from '../../../../sim/programs/harness.test-support.ts';
import { freePort } from '../../../../sim/programs/servers/redis/testing/free-port.test-support.ts';
import type { ScriptRace } from './race-data.ts';
import { scriptText } from './script-text.ts';

const [SELECT, UPDATE, RESTOCK] = [
  'SELECT n FROM stock',
  'UPDATE stock SET n = n - 1',
  'UPDATE stock SET n = 1',
];
const SAFE_UPDATE = 'UPDATE stock SET n = n - 1 WHERE n > 0';

const race: ScriptRace = {
  logins: [],
  earlier: [{ to: 'POST {{RACE_URL}}/restock', headers: { 'x-api-key': '{{RACE_KEY}}' } }],
  pair: [{ to: 'POST {{RACE_URL}}/buy' }, { to: 'POST {{RACE_URL}}/buy' }],
  hold: { after: SELECT, nth: 1 },
  reads: [],
  variables: ['RACE_URL', 'RACE_POSTGRES_URL', 'RACE_PROXY_URL', 'RACE_KEY'].map((name) => [name, 'a value']),
  notes: ['They caused: 1 mail.'],
  expected: [
    ['200', '409'],
    ['409', '200'],
  ],
  server: 'postgres',
  waitMs: 5,
  changesData: false,
  needsReset: false,
  probe: { to: 'GET {{RACE_URL}}/' },
};

async function portOf(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

function message(type: string, text: string): Buffer {
  const head = Buffer.from(`${type}size`);
  head.writeUInt32BE(text.length + 4, 1);
  return Buffer.concat([head, Buffer.from(text)]);
}

type Query = (sql: string) => Promise<number>;
const racy = async (query: Query): Promise<number> =>
  (await query(SELECT)) < 1 ? 409 : (await query(UPDATE), 200);

/** The application prepares each statement once for a connection, and then sends only its name. */
async function start(buy: (query: Query) => Promise<number>, flags = ['--yes'], env = {}, given = race) {
  const state = { stock: 0, out: '', requests: [] as string[] };
  const database = createServer((socket) =>
    socket
      .on('error', () => {})
      .on('data', (data) => {
        const name = /B.{4}\0(.*)\0$/s.exec(data.toString('latin1'))?.[1];
        const before = state.stock;
        if (name === btoa(RESTOCK)) state.stock = 1;
        if (name === btoa(UPDATE) || (name === btoa(SAFE_UPDATE) && before > 0)) state.stock -= 1;
        if (name !== undefined) socket.write(String(before));
      }),
  );
  const proxyPort = await freePort();
  const open = () => ({
    socket: connect(proxyPort, '127.0.0.1').on('error', () => {}),
    prepared: new Set<string>(),
  });
  const idle: ReturnType<typeof open>[] = [];
  const query: Query = async (sql) => {
    const connection = idle.pop() ?? open();
    const parse = connection.prepared.has(sql) ? [] : [message('P', `${btoa(sql)}\0${sql}\0`)];
    connection.prepared.add(sql);
    connection.socket.write(Buffer.concat([...parse, message('B', `\0${btoa(sql)}\0`)]));
    const data = await new Promise((resolve) => connection.socket.once('data', resolve));
    idle.push(connection);
    return Number(data);
  };
  const application = createHttpServer(async ({ method, url }, response) => {
    state.requests.push(`${method} ${url}`);
    if (url === '/restock') await query(RESTOCK);
    response.writeHead(url === '/buy' ? await buy(query) : 200, { location: '/elsewhere' }).end();
  });
  const variables = {
    RACE_URL: `http://127.0.0.1:${await portOf(application)}`,
    RACE_POSTGRES_URL: `postgres://app:hunter2@127.0.0.1:${await portOf(database)}/shop`,
    RACE_PROXY_URL: `tcp://127.0.0.1:${proxyPort}`,
    RACE_KEY: 'key',
    ...env,
  };
  const text = scriptText("*/ '`${x}`\n\u202e\u001b[2J", given);
  const child = spawn(process.execPath, [join(folderWith({ 'race.mjs': text }), 'race.mjs'), ...flags], {
    env: variables,
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (state.out += data));
  const closed = once(child, 'close').then(([code]) => `${code}: ${state.out.trim().split('\n').at(-1)}`);
  const isWaiting = () => expect.poll(() => state.requests).toContain('GET /');
  const connected = async (): Promise<string> => (await isWaiting(), void query(SELECT), closed);
  return { state, text, child, closed, proxyPort, query, isWaiting, connected };
}

test('it forces the race through prepared statements, and prints three columns', async () => {
  const { state, connected, proxyPort } = await start(racy);
  expect(await connected()).toMatch(/^1: The race has happened/);
  expect(state.out).toContain(`postgres://app:***@127.0.0.1:${proxyPort}/shop?sslmode=disable`);
  expect(state.out).toMatch(/together.*A then B.*B then A.*response to A\W+200\W+200\W+409/s);
});

test('a background job may send the same statement', async () => {
  const { query, connected } = await start(
    async (own) => (void query(SELECT), await own('SELECT pause'), racy(own)),
  );
  expect(await connected()).toMatch(/^1:/);
});

test('if a fix has removed the statement, it holds each write', async () => {
  const { state, connected } = await start(async (query) => ((await query(SAFE_UPDATE)) > 0 ? 200 : 409));
  expect(await connected()).toBe('0: No race.');
  expect(state.out).toContain('held before UPDATE stock');
});

test('a lock in memory is no fix if the scenario has two instances, but a conditional write is', async () => {
  const twice = {
    ...race,
    hasReplicas: true,
    variables: [...race.variables, ['RACE_URL_B', 'B', '{{RACE_URL}}']],
  } as const;
  let turn = Promise.resolve(0);
  const locked = async (query: Query) => (
    await query('UPDATE users SET blocked = false'),
    (turn = turn.then(() => racy(query)))
  );
  const ask = /^2: Error: B never reached the data .* set RACE_URL_B/;
  expect(await (await start(locked, ['--yes'], {}, twice)).connected()).toMatch(ask);
  const conditional = async (query: Query) => ((await query(SAFE_UPDATE)) > 0 ? 200 : 409);
  expect(await (await start(conditional, ['--yes'], {}, twice)).connected()).toBe('0: No race.');
});

test.each([
  ['localhost:5433/shop', 'postgres://localhost:5433/shop'],
  [
    'postgres://db/shop?user=app&password=a%26b&host=127.0.0.1&port=5433',
    'postgres://app:a%26b@127.0.0.1:5433/shop',
  ],
])('it reads the address %s', async (given, expected) => {
  const { addressOf } = await import('./parts/proxy.mjs' as string);
  expect(addressOf(given, 'RACE_POSTGRES_URL', 'postgres://127.0.0.1:5432/app')).toBe(expected);
});

test('a fix that only checks again is still a race', async () => {
  const again = async (query: Query): Promise<number> => ((await query(SELECT)) < 1 ? 409 : racy(query));
  expect(await (await start(again)).connected()).toMatch(/^1:/);
});

test('without an overlap there is no verdict', async () => {
  let sold = 0;
  const inMemory = async (): Promise<number> => (++sold % 2 === 1 ? 200 : 409);
  expect(await (await start(inMemory)).connected()).toMatch(/^2: Error: No overlap was forced/);
});

test('a request that no longer works gives no verdict', async () => {
  expect(await (await start(async () => 404)).connected()).toMatch(/^2: .*got 404,404, and not 200,409/);
});

test('a crash in an order gives no verdict', async () => {
  const crashing = async (query: Query): Promise<number> => ((await query(SAFE_UPDATE)) > 0 ? 200 : 500);
  expect(await (await start(crashing)).connected()).toMatch(/^2: .*got 200,500/);
});

test('reads that see no change give no verdict', async () => {
  const reads = [{ label: 'stock', to: 'GET {{RACE_URL}}/stock', at: 'n' }];
  const { connected } = await start(racy, ['--yes'], {}, { ...race, reads, changesData: true });
  expect(await connected()).toMatch(/^2: .*see no change/);
});

test('it follows no redirect', async () => {
  const { state, connected } = await start(async () => 307);
  expect(await connected()).toMatch(/^2: .*got 307,307/);
  expect(state.requests).not.toContain('POST /elsewhere');
});

test('without --yes it prints its requests, and texts of users stay text', async () => {
  const { state, closed, text } = await start(racy, []);
  expect([await closed, state.requests]).toEqual([expect.stringMatching(/^2: Nothing was sent/), []]);
  expect(state.out).toMatch(/^\*\/ '`\$\{x\}`\n {2}\[2J.*POST \{\{RACE_URL\}\}\/restock.*1 mail/s);
  expect(text).not.toContain('\u202e');
});

test.each([
  [['--yes'], { RACE_KEY: '' }, race, 'RACE_KEY is not set'],
  [['--yes'], { RACE_POSTGRES_URL: 'postgres://db.invalid/shop' }, race, 'db.invalid needs --allow-remote'],
  [['--yes'], { RACE_URL: 'http://127.0.0.1.invalid' }, race, '127.0.0.1.invalid needs --allow-remote'],
  [['--yes'], { RACE_PROXY_URL: 'tcp://0.0.0.0:1' }, race, '0.0.0.0 needs --allow-remote'],
  [['--yes'], {}, { ...race, needsReset: true }, '--reset is missing'],
  [['--yse'], {}, race, 'Unknown option'],
])('with %j and %j, it sends nothing', async (flags, env, given, why) => {
  const { state, closed } = await start(racy, flags, env, given);
  expect([await closed, state.requests]).toEqual([expect.stringMatching(`^2: .*${why}`), []]);
});

test('it names the account that it needs, at its top and when a variable is missing', async () => {
  const accounts = ['It needs an account with users.role = "warden".'];
  const variables = [...race.variables, ['RACE_ACCOUNT_EMAIL', 'the email of a warden'] as const];
  const { state, closed, text } = await start(racy, ['--yes'], {}, { accounts, ...race, variables });
  expect(await closed).toBe('2: Error: RACE_ACCOUNT_EMAIL is not set: the email of a warden.');
  expect(state.out.split('\n')[2]).toBe(accounts[0]);
  expect(text.split('\n')[6]).toContain(accounts[0]);
  expect(state.requests).toEqual([]);
});

test('it writes nothing before the application has connected, and names TLS', async () => {
  const { state, closed, proxyPort, isWaiting } = await start(racy);
  await isWaiting();
  connectTls(proxyPort, '127.0.0.1').on('error', () => {});
  expect(await closed).toMatch(/^2: .*uses TLS/);
  expect(new Set(state.requests)).toEqual(new Set(['GET /']));
});

test('Ctrl-C releases the hold', async () => {
  let buys = 0;
  let isReleased = false;
  // The fifth request is A in the overlap, and the sixth is B.
  const { child, connected } = await start(async (query) => {
    const own = (buys += 1);
    if (own === 6) return new Promise(() => child.kill('SIGINT'));
    if (own !== 5) return racy(query);
    await query(SELECT);
    isReleased = true;
    return 200;
  });
  expect(await connected()).toBe('2: Interrupted.');
  await expect.poll(() => isReleased).toBe(true);
});
