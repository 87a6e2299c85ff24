import { describe, expect, test } from 'vitest';
import { whyIdle } from '../../../../reports/result/idle-runs.ts';
import type { Files } from '../../../../sim/programs/harness.test-support.ts';
import { projectWith } from '../../../../sim/programs/harness.test-support.ts';
import { atEnd, calls, deployments, healthy, scenario, services, smtp } from '../../../backends/index.ts';
import type { ScenarioSpec, Service, ServicesOptions } from '../../../backends/index.ts';
import type { Ran } from './application.test-support.ts';
import { reliableNetwork, ranOf } from './application.test-support.ts';

function worldOf(
  files: Files,
  hosts: Parameters<typeof services>[0],
  functions: Parameters<typeof calls>[0],
  { properties = [], ...options }: ServicesOptions & Partial<Pick<ScenarioSpec, 'properties'>> = {},
) {
  const client = 'client.mjs' in files ? { client: 'client.mjs' } : {};
  const process = services(hosts, { from: projectWith(files), ...client, ...options });
  return scenario({
    name: 'start',
    clients: 2,
    durationMs: 3_000,
    network: reliableNetwork,
    process,
    workload: calls(functions, { thinkMs: 200 }),
    properties,
  });
}
const results = ({ calls: made }: Ran) =>
  [...new Set(made.map(({ outcome, value }) => `${outcome} ${JSON.stringify(value)}`))].sort();

test('replicaArgs follow args', async () => {
  const files = {
    'web.mjs': `
      import { createServer } from 'node:http';
      createServer((_, response) => response.end(process.argv.slice(2).join())).listen(80);`,
    'client.mjs': `export const look = async () => (await fetch('http://web-2/')).text();`,
  };
  const web = {
    run: 'web.mjs',
    replicas: 2,
    ready: true,
    args: ['a'],
    replicaArgs: (n: number) => [`n${n}`],
  };
  expect(results(await ranOf(worldOf(files, { web }, { look: {} })))).toEqual(['ok "a,n2"']);
  expect(() => worldOf(files, { web: { ...web, replicaArgs: [] as never } }, { look: {} })).toThrow(
    'replicaArgs of "web" must be a function',
  );
});

describe('ready', () => {
  const files = {
    'web.mjs': `
      import { createServer } from 'node:http';
      const { LISTEN_MS, WARM_MS, HOST } = process.env;
      const server = createServer((_, response) => response.writeHead(process.uptime() * 1000 < WARM_MS ? 503 : 200).end());
      setTimeout(() => server.listen(3000, HOST), LISTEN_MS);`,
    'client.mjs': `export const look = async () => (await fetch('http://web:3000/')).status;`,
  };
  const run = (ready: boolean | string, env: NonNullable<Service['env']>) =>
    ranOf(worldOf(files, { web: { run: 'web.mjs', replicas: 2, ready, env } }, { look: {} }));
  const slow = (replica: number) => ({ LISTEN_MS: `${replica * 400}`, WARM_MS: `${replica * 800}` });

  test('clients wait until all replicas listen, or until their health route answers', async () => {
    expect(results(await run(false, slow))).toEqual(['fail null', 'ok 200', 'ok 503']);
    expect(results(await run(true, slow))).toEqual(['ok 200', 'ok 503']);
    expect(results(await run('/health', slow))).toEqual(['ok 200']);
  });

  test.each([
    [true, { LISTEN_MS: '9000' }, 'web-2 did not listen'],
    ['/health', { WARM_MS: '9000' }, 'web-2 answered 503 to GET /health on port 3000'],
    ['/health', { HOST: '127.0.0.1' }, 'listens there only for its own host'],
  ])('a run in which they only wait does not count as held: %s %o', async (ready, env, why) => {
    const { counts, unserved } = await run(ready, env);
    expect(whyIdle(counts, unserved)).toMatch(new RegExp(`^the clients could not begin: .*${why}`));
  });
});

describe('login', () => {
  const clientWith = (login: string, call = '') => ({
    'idle.mjs': 'setInterval(() => {}, 1e6);',
    'client.mjs': `
      let [logins, count, me] = [0, 0];
      export async function signIn({ client, attempt }) { logins = attempt; ${login}; me = client; }
      export async function look() { count += 1; ${call}; return [me, logins]; }`,
  });
  const run = (files: Files) =>
    ranOf(worldOf(files, { idle: 'idle.mjs' }, { look: {} }, { login: 'signIn' }));

  test('each client logs in once, before its calls', async () => {
    const files = clientWith('await new Promise((resolve) => setTimeout(resolve, 500))');
    expect(results(await run(files))).toEqual(['ok [0,1]', 'ok [1,1]']);
  });

  test('after a failure the next call tries again, and is not made if that fails', async () => {
    const files = clientWith(`if (logins < 3) throw new Error('not yet')`);
    expect(results(await run(files))).toEqual(['fail null', 'ok [0,3]', 'ok [1,3]']);
    const { counts, unserved } = await run(clientWith(`throw new Error('wrong password')`));
    expect(whyIdle(counts, unserved)).toContain('signIn() failed: wrong password');
  });

  test('two calls in a row that end with 401 end the session, and one does not', async () => {
    const refused = (counts: string) =>
      clientWith('', `if (${counts}.includes(count)) throw Object.assign(new Error(), { status: 401 })`);
    expect(results(await run(refused('[1, 3]')))).toEqual(['info null', 'ok [0,1]', 'ok [1,1]']);
    expect(results(await run(refused('[1, 2]')))).toEqual(['info null', 'ok [0,2]', 'ok [1,2]']);
  });

  test('its name is checked', () => {
    expect(() => worldOf(clientWith(''), { idle: 'idle.mjs' }, { look: {} }, { login: 'enter' })).toThrow(
      'client.mjs exports no function "enter"',
    );
  });
});

describe('exports', () => {
  const files = {
    'queue.mjs': `
      import assert from 'node:assert';
      import { hostname } from 'node:os';
      await new Promise((resolve) => setTimeout(resolve, 700));
      export const add = async ({ n }) => [hostname(), n + 1];
      export const refuse = () => { throw Object.assign(new RangeError('full'), { outcome: 'fail' }); };
      export const lie = () => assert.equal(1, 2, 'the queue is empty');
      export const check = () => { throw new Error('a job was lost'); };`,
  };
  const queue = { run: 'queue.mjs', replicas: 2, exports: true };

  test('clients call them on the host of the service, without a module of their own', async () => {
    const ran = await ranOf(worldOf(files, { queue }, { 'queue-2.add': { n: 1 }, 'queue.refuse': {} }));
    expect(results(ran)).toEqual(['fail null', 'ok ["queue-2",2]']);
  });

  test('they can assert, and check the end', async () => {
    expect((await ranOf(worldOf(files, { queue }, { 'queue-1.lie': {} }))).messages).toEqual([
      expect.stringMatching(/^queue-1 failed an assertion.*the queue is empty/),
    ]);
    const checked = worldOf(
      files,
      { queue },
      { 'queue.add': { n: 1 } },
      { properties: [atEnd('queue.check')] },
    );
    expect((await ranOf(checked)).messages).toEqual(['a job was lost']);
  });

  test.each(['', `process.on('SIGTERM', () => {});`])(
    'our server does not spoil a deployment: %s',
    async (more) => {
      const from = projectWith({
        'queue.mjs': `${more} export const add = () => new Promise((done) => setTimeout(done, 50));`,
      });
      const process = services({ queue }, { from });
      const [workload, faults] = [calls({ 'queue.add': {} }), [deployments({ everyMs: [1_000, 2_000] })]];
      const properties = healthy({ errors: false });
      const ran = await ranOf(
        scenario({ name: 'queue', durationMs: 4_000, process, workload, faults, properties }),
        2,
      );
      expect([ran.faults['deployment']! > 0, ran.messages, ran.warnings]).toEqual([true, [], undefined]);
    },
  );

  test('their names are checked', () => {
    expect(() => worldOf(files, { queue }, { 'queue.ad': {} })).toThrow('exports no function "queue.ad"');
  });
});

test('smtp() keeps mails, decoded, for checks', async () => {
  const files = {
    'client.mjs': `
      import nodemailer from 'nodemailer';
      const transport = nodemailer.createTransport({ host: 'mail', port: 2525, auth: { user: 'a', pass: '' } });
      let sent;
      export async function look() {
        await (sent ??= transport.sendMail({ from: 'shop@example.com', to: 'a@example.com', bcc: process.env.HOSTNAME + '@example.com', subject: 'Grüße', html: '<b>größer</b>' }));
        const mails = await (await fetch('http://mail/messages?to=' + process.env.HOSTNAME + '@example.com')).json();
        return mails.map(({ from, to, subject, html }) => [from, to.length, subject, html.trim()]);
      }`,
  };
  const ran = await ranOf(worldOf(files, { mail: smtp({ port: 2525 }) }, { look: {} }));
  expect(results(ran)).toEqual(['ok [["shop@example.com",2,"Grüße","<b>größer</b>"]]']);
  expect(() => smtp({ port: 80 })).toThrow('not 80');
});
