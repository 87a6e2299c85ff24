/** A shop that behaves in the way that its test names. */
import { calls, crashes, healthy, scenario, services } from '../index.ts';
import type { HealthyOptions, Scenario, ScenarioSpec, stub } from '../index.ts';
import { folderWith } from '../../../dev/build/folders.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import type { SeedResult } from '../../engine/run/run-contract.ts';
import { runSeed } from '../../engine/run/run-seed.ts';

export const from = folderWith({
  'bank.mjs': `
    import { createServer } from 'node:http';
    createServer({ keepAliveTimeout: Number(process.env.IDLE_MS) }, (request, response) => response.end()).listen(80);`,
  'answers.mjs': `export default { 'GET /': () => ({}) };`,
  'shop.mjs': `
    import { EventEmitter } from 'node:events';
    import { Agent, createServer, get } from 'node:http';
    import { setTimeout as sleep } from 'node:timers/promises';
    const bus = new EventEmitter().setMaxListeners(0);
    const stop = new AbortController();
    const ask = (agent) => new Promise((resolve, reject) =>
      get('http://bank/', { agent }, (answer) => answer.resume().on('end', () => resolve(answer.statusCode))).on('error', reject));
    const pool = Array.from({ length: 30 }, () => new Agent({ keepAlive: true }));
    const single = new Agent({ keepAlive: true, maxSockets: 1 });
    const tenants = new Map();
    let [n, isOpen, hasFailed] = [0, false, false];
    const fails = (error) => { hasFailed = true; throw error; };
    const ways = {
      plain: () => ask(false),
      hangs: () => ask(false).catch(() => new Promise(() => {})),
      slow: () => ask(false).catch(() => sleep(60_000, 503)),
      'one-socket': () => Promise.race([ask(single), sleep(1_000, 503)]),
      stuck: () => (hasFailed ? 503 : ask(false).catch(fails)),
      breaker: () => (isOpen ? 503 : ask(false).catch(() => ((isOpen = true), setTimeout(() => (isOpen = false), 60_000), 503))),
      'sold-out': () => (n > 3 ? 409 : 200),
      'pool-of-three': () => ([50, 51, 70].includes(n) ? 503 : 200),
      forbidden: () => 401,
      throws: () => void (n === 5 && setTimeout(() => null.price)),
      exits: () => void (n === 5 && setTimeout(() => process.exit(1))),
      buggy: () => (n % 30 === 0 ? 500 : 200),
      warming: () => (process.uptime() < 1 ? 503 : 200),
      resets: (request) => void (n % 30 === 0 && request.socket.resetAndDestroy()),
      connections: () => ask(new Agent({ keepAlive: true })),
      pool: () => ask(pool[n % pool.length]),
      intervals: () => void setInterval(() => {}, 600_000),
      loops: () => void (async () => { for (;;) await sleep(9_000); })(),
      polls: () => { const poll = setInterval(() => {}, 10_000); setTimeout(() => clearInterval(poll), 300_000); },
      ttl: () => void setTimeout(() => {}, 3_600_000),
      tenants: () => { const id = Math.floor(Math.random() * 50); tenants.has(id) || tenants.set(id, setInterval(() => {}, 600_000)); },
      listeners: () => void bus.on('price', () => {}),
      signals: () => stop.signal.addEventListener('abort', () => {}),
      unsubscribes: (request) => { const hear = () => {}; bus.on('price', hear); request.on('close', () => bus.off('price', hear)); },
    };
    const server = createServer(async (request, response) => {
      n += 1;
      const status = await (async () => ways[process.env.WAY](request))().catch(() => 503);
      response.writeHead(status ?? 200).end();
    }).listen(80);
    const refresh = setInterval(() => {}, 60_000);
    process.on('SIGTERM', () => server.close(() => process.env.CLEARS && clearInterval(refresh)));`,
  'cluster.mjs': `
    import cluster from 'node:cluster';
    if (cluster.isPrimary) cluster.on('exit', () => cluster.fork()).fork();
    else await import('./shop.mjs');`,
  'client.mjs': `
    export async function order({ id }) {
      const answer = await fetch('http://shop/orders/' + id, { method: 'POST' });
      await answer.text();
      if (!answer.ok) throw new Error('status ' + answer.status);
    }
    export const careless = (fields) => order(fields).catch(() => {});`,
});

export interface Shop extends Partial<ScenarioSpec> {
  readonly options?: HealthyOptions;
  readonly env?: { readonly [name: string]: string };
  readonly call?: 'order' | 'careless';
  readonly file?: string;
  readonly bank?: ReturnType<typeof stub>;
}

export function shop(
  way: string,
  { options, env, call = 'order', file = './shop.mjs', bank, ...more }: Shop = {},
): Scenario {
  const run = { env: { WAY: way, IDLE_MS: '5000', ...env }, restartMs: 100 };
  return scenario({
    name: 'shop',
    clients: 1,
    durationMs: 4_000,
    process: services(
      { bank: bank ?? { run: './bank.mjs', ...run }, shop: { run: file, ...run } },
      { from, client: './client.mjs' },
    ),
    workload: calls({ [call]: ({ unique }) => ({ id: unique() }) }, { thinkMs: 100 }),
    properties: healthy(options),
    ...more,
  });
}

/** Seed 2 has no rounds. */
export const run = (world: Scenario, seed = 2): Promise<SeedResult> =>
  inMacrotask(() => runSeed(world, seed, { withTimeline: false }));

export async function found(world: Scenario, seed?: number): Promise<string> {
  return (await run(world, seed)).findings.map(({ property, rule }) => `${property} ${rule}`).join();
}

export const outage = { faults: [crashes({ only: 'bank', everyMs: 1_500, downMs: 600 })] };

export const short = { durationMs: 300, env: { IDLE_MS: '9000000' } };
