import { describe, expect, test } from 'vitest';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import { syntaxNames } from '../../../sim/programs/load/transform.ts';
import type { WrittenSpec } from '../../engine/author/scenario.ts';
import { startingFirst } from '../../programs/start/first-start.ts';
import {
  atomicCalls,
  calls,
  healthy,
  inMacrotask,
  openApi,
  postgres,
  production,
  recorded,
  redis,
  runSeed,
  scenario,
  services,
} from '../index.ts';
import { entry } from '../recorded/entry.test-support.ts';
import type { Scenario } from '../../programs/types.ts';

const document = JSON.stringify({ openapi: '3.0.0', paths: { '/a': { get: {} } } });
const files = {
  'package.json': '{}',
  'client.mjs': `export const visit = async () => { if (!(await fetch('http://api/a')).ok) throw new Error('500'); };`,
  'a.har': JSON.stringify({ log: { entries: [entry('GET /a')] } }),
  'a.json': document,
  'dead.cjs': `throw new Error('no queue');`,
  'node_modules/redis/index.js': `exports.ask = (host) => new Promise((resolve, reject) => {
    const socket = require('net').connect(6379, host.trim()).on('error', reject).on('data', () => resolve(socket.end()));
    socket.write('*2\\r\\n$3\\r\\nGET\\r\\n$1\\r\\na\\r\\n');
  });`,
};
const workloads = {
  calls: () => calls({ visit: {} }, { thinkMs: 500 }),
  file: (from: string) => openApi(`${from}/a.json`, { url: 'http://api' }),
  fetched: () => openApi('http://api/docs'),
  recorded: (from: string) => recorded(`${from}/a.har`, { url: 'http://api' }),
};

function serving(handler = ''): string {
  return `require('http').createServer(async ({ url }, response) => {
    if (url.startsWith('/docs')) return response.end('${document}');
    try { ${handler} } catch (error) { console.error(error); response.statusCode = 500; }
    response.end('{}');
  }).listen(80);`;
}

interface Options {
  readonly workload?: keyof typeof workloads;
  readonly ready?: boolean;
  readonly replicas?: number;
  readonly env?: { readonly [name: string]: string };
  readonly others?: Parameters<typeof services>[0];
  readonly spec?: Partial<WrittenSpec>;
}

function shop(
  api: string,
  { workload = 'calls', ready = true, others, spec, ...rest }: Options = {},
): Scenario {
  const from = folderWith({ ...files, 'api.cjs': api });
  const all = { db: redis(), api: { run: 'api.cjs', ready, ...rest }, ...others };
  return startingFirst(
    scenario({
      name: 'shop',
      clients: 1,
      durationMs: 2_000,
      process: services(all, { from, client: 'client.mjs' }),
      workload: workloads[workload](from),
      faults: production(),
      properties: [...healthy(), atomicCalls()],
      ...spec,
    }),
  );
}

const firstSeed = (world: Scenario) => inMacrotask(() => runSeed(world, 1, { withTimeline: false }));

async function goesOn(api: string, options: Options = {}): Promise<boolean> {
  const world = shop(api, { ...options, spec: { faults: [], properties: healthy({ leaks: false }) } });
  await inMacrotask(() => world.plan(1));
  return [...world.learnt!.keys()].join().includes('the baseline run');
}

describe('a program that does not come up', () => {
  const thrower = `throw new Error('no harbour');`;
  const cured = `const fs = require('fs'); fs.appendFileSync('/tmp/starts', 'x');
    if (fs.readFileSync('/tmp/starts').length < 4) ${thrower} ${serving()}`;

  test.each<[string, string, Options, string]>([
    ['throws', thrower, { workload: 'file' }, 'no-crashes'],
    ['has no `ready`', thrower, { ready: false }, 'no-crashes'],
    ['exits', `console.error('no harbour'); process.exit(1);`, {}, 'no-crashes'],
    ['waits, and exits', `console.log('no harbour'); setTimeout(process.exit, 30_000, 1);`, {}, 'no-crashes'],
    ['listens, and throws', `${serving()} setTimeout(() => { ${thrower} }, 1);`, {}, 'no-crashes'],
    ['is not restarted', thrower, { spec: { faults: [] } }, 'process-alive'],
  ])('is a finding before anything else is learnt, if it %s', async (_, api, options, property) => {
    const world = shop(api, options);
    const { findings, isBaselineIdle } = await firstSeed(world);
    expect([findings[0]?.property, isBaselineIdle, world.learnt!.size]).toEqual([property, true, 1]);
    expect(JSON.stringify(findings)).toContain('no harbour');
  });

  test.each([true, false])('is named if it never listens; ready: %s', async (ready) => {
    const world = shop(`console.log('warming up'); setInterval(() => {}, 9_000);`, { ready });
    const { findings, unserved } = await firstSeed(world);
    expect([findings, world.learnt!.size]).toEqual([[], 1]);
    expect(unserved).toMatch(/api.*listen.*warming up/);
  });

  test.each<[string, Options]>([
    [thrower, { workload: 'fetched' }],
    [serving(), { workload: 'fetched', others: { worker: 'dead.cjs' } }],
  ])('is a bad start for a document that is fetched: %#', async (api, options) => {
    await expect(firstSeed(shop(api, options))).rejects.toMatchObject({ code: 'BAD_START' });
  });

  test.each<[string, string, Options]>([
    ['restarts cure it', cured, {}],
    ['restarts cure it before its document is fetched', cured, { workload: 'fetched' }],
    [
      'restarts cure its replicas after 25 s',
      `const fs = require('fs'); fs.appendFileSync('/tmp/starts', Date.now() + ' ');
      if (Date.now() - parseInt(fs.readFileSync('/tmp/starts')) < 25_000) ${thrower} ${serving()}`,
      { replicas: 3 },
    ],
    ['it is only slow', `setTimeout(() => { ${serving()} }, 100_000);`, {}],
    ['it is slow, and has no `ready`', `setTimeout(() => { ${serving()} }, 40_000);`, { ready: false }],
    ['the calls work without it', serving(), { others: { worker: 'dead.cjs' } }],
  ])('does not end the campaign if %s', async (_, api, options) => {
    expect(await goesOn(api, options)).toBe(true);
  });

  test('is not to blame for a file that Node can compile', async () => {
    await expect(firstSeed(shop(`let ${syntaxNames[0]};`))).rejects.toThrow('although Node can');
  });

  test.each([`let let;`, `JSON.parse('{');`, `require('./gone');`])('is to blame for %s', async (api) => {
    expect((await firstSeed(shop(api))).findings).toMatchObject([{ property: 'no-crashes' }]);
  });
});

describe('a database that is not reached', () => {
  const asking = (host: string): string => serving(`await require('redis').ask('${host}');`);
  const bug = serving(`throw new Error('bug');`);
  const atLocalhost = /connected to localhost:6379.*ECONNREFUSED/;

  test.each<[RegExp, Options, string]>([
    [atLocalhost, {}, asking('localhost')],
    [atLocalhost, { workload: 'recorded' }, asking('localhost')],
    [/looked for "cache".*ENOTFOUND/, { workload: 'fetched' }, asking('cache')],
    [
      /answered "NOAUTH.*password/,
      { others: { db: redis({ requirepass: 'a' }) } },
      `require('redis').ask('db'); ${bug}`,
    ],
    [
      /ended before its first request/,
      {},
      serving(`require('net').connect(6379, 'db').end(); throw new Error('TLS');`),
    ],
    [/no other address.*TypeError/, {}, `require('redis').ask().catch(console.error); ${serving()}`],
  ])('is named, and nothing is a finding: %# %s', async (cause, options, api) => {
    const { findings, unserved, counts } = await firstSeed(shop(api, options));
    expect([findings, counts.operationsOk]).toEqual([[], 0]);
    expect(unserved).toContain('api never reached its database db (Redis)');
    expect(unserved).toMatch(cause);
  });

  test('is named if Prisma has no address', async () => {
    const api = serving(
      `throw Object.assign(new Error('no URL'), { name: 'PrismaClientInitializationError' });`,
    );
    const { unserved } = await firstSeed(shop(api, { others: { db: postgres() } }));
    expect(unserved).toMatch(/never reached its database db.*no URL/);
  });

  const telemetry = `fetch('http://metrics').catch(console.error);`;

  test.each([
    ['connects at its first request', telemetry + asking('db')],
    ['has no use for it, and a bug', telemetry + bug],
    ['has a bug before it connects', `require('redis'); ${telemetry} ${bug}`],
    [
      'has a bug, and connects only for a later call',
      `const { ask } = require('redis'); let calls = 0; console.log('could not read .env');
      ${serving(`if (++calls < 3) throw new Error('bug'); await ask('db');`)}`,
    ],
    [
      'gets a warning from its client',
      `console.log('Warning: old\\n    at /app/node_modules/redis/index.js:1:1'); ${serving()}`,
    ],
    ['works without it', `require('redis'); ${telemetry} ${serving()}`],
    [
      'is connected, and has asked nothing',
      `require('redis'); require('net').connect(6379, 'db'); ${telemetry} ${bug}`,
    ],
    [
      'tries the right host later',
      `const { ask } = require('redis'); ask('localhost').catch(() => setTimeout(ask, 40_000, 'db')); ${bug}`,
    ],
  ])('is no fault of a program that %s', async (_, api) => {
    expect(await goesOn(api)).toBe(true);
  });

  test('is not meant by an unknown host that has the name of its user', async () => {
    expect(await goesOn(telemetry + serving(), { env: { URL: 'redis://metrics@db' } })).toBe(true);
  });
});
