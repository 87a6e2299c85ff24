/** Each check of `healthy()` with a program that it catches, and its mended twin. */
import { describe, expect, test } from 'vitest';
import {
  calls,
  crashes,
  deployments,
  exactly,
  healthy,
  lostUpdates,
  pauses,
  scenario,
  services,
  stub,
} from '../index.ts';
import type { HealthyOptions, Scenario, ScenarioSpec } from '../index.ts';
import { folderWith } from '../run/files.test-support.ts';
import { ignoring } from '../run/ignoring.ts';
import { inMacrotask } from '../run/macrotask.ts';
import type { SeedResult } from '../run/run-contract.ts';
import { runSeed } from '../run/run-seed.ts';
import { verifySeed } from '../run/verify-run.ts';

const from = folderWith({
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
    const tenants = new Map();
    let [n, isOpen, hasFailed] = [0, false, false];
    const fails = (error) => { hasFailed = true; throw error; };
    const ways = {
      plain: () => ask(false),
      hangs: () => ask(false).catch(() => new Promise(() => {})),
      slow: () => ask(false).catch(() => sleep(60_000, 503)),
      stuck: () => (hasFailed ? 503 : ask(false).catch(fails)),
      breaker: () => (isOpen ? 503 : ask(false).catch(() => ((isOpen = true), setTimeout(() => (isOpen = false), 60_000), 503))),
      'sold-out': () => (n > 3 ? 409 : 200),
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
  'client.mjs': `
    export async function order({ id }) {
      const answer = await fetch('http://shop/orders/' + id, { method: 'POST' });
      await answer.text();
      if (!answer.ok) throw new Error('status ' + answer.status);
    }
    export const careless = (fields) => order(fields).catch(() => {});`,
});

interface Shop extends Partial<ScenarioSpec> {
  readonly options?: HealthyOptions;
  readonly env?: { readonly [name: string]: string };
  readonly call?: 'order' | 'careless';
  readonly bank?: ReturnType<typeof stub>;
}

function shop(way: string, { options, env, call = 'order', bank, ...more }: Shop = {}): Scenario {
  const run = { env: { WAY: way, IDLE_MS: '5000', ...env }, restartMs: 100 };
  return scenario({
    name: 'shop',
    clients: 1,
    durationMs: 4_000,
    process: services(
      { bank: bank ?? { run: './bank.mjs', ...run }, shop: { run: './shop.mjs', ...run } },
      { from, client: './client.mjs' },
    ),
    workload: calls({ [call]: ({ unique }) => ({ id: unique() }) }, { thinkMs: 100 }),
    properties: healthy(options),
    ...more,
  });
}

/** Seed 2 has no rounds. */
const run = (world: Scenario, seed = 2): Promise<SeedResult> =>
  inMacrotask(() => runSeed(world, seed, { tellStory: false }));

async function found(world: Scenario, seed?: number): Promise<string> {
  return (await run(world, seed)).findings.map(({ property, rule }) => `${property} ${rule}`).join();
}

const outage = { faults: [crashes({ only: 'bank', everyMs: 1_500, downMs: 600 })] };

describe('after the faults', () => {
  test.each([
    ['hangs', 'calls-end never-ends'],
    ['slow', ''],
    ['stuck', 'calls-recover never-works-again'],
    ['breaker', ''],
    ['sold-out', ''],
    ['forbidden', ''],
  ])('%s: %s', async (way, expected) => {
    expect(await found(shop(way, outage))).toBe(expected);
  });

  test('a client that ignores a 503 hides nothing', async () => {
    expect(await found(shop('stuck', { ...outage, call: 'careless' }))).toBe(
      'calls-recover never-works-again',
    );
  });

  test('a run that holds ends soon, and repeats no id', async () => {
    const world = shop('plain', outage);
    expect((await run(world)).virtualUs).toBeLessThan(6_000_000);
    const { operations, afterwards } = (await inMacrotask(() => world.plan(1))).clients[0]!;
    const all = [...operations, ...afterwards!.functions[0]!.operations].map(({ op }) => JSON.stringify(op));
    expect(new Set(all).size).toBe(all.length);
  });

  test('a client whose call hangs calls again, if that is allowed', async () => {
    const { findings, counters } = await run(
      shop('hangs', { ...outage, options: { hangs: { except: ['ord*'] } } }),
    );
    expect(findings).toEqual([]);
    expect(counters).toMatchObject({ calls: { 'open order': 1 } });
    expect(Object.entries(counters!['judged']!).find(([key]) => key.startsWith('calls-recover'))![1]).toBe(1);
  });

  test('a written run has the same calls afterwards', async () => {
    const written = exactly(shop('stuck', outage), {
      servers: 2,
      untilMs: 2_000,
      healMs: { quorum: 0, all: 1_000 },
      faults: [{ fault: 'crash', hosts: ['bank'], atMs: 500, forMs: 1_000 }],
      operations: [{ client: 'client-1', atMs: 1_000, op: { f: 'order', id: 'a' } }],
    });
    expect(await found(written)).toBe('calls-recover never-works-again');
  });
});

describe('programs that end', () => {
  const once = { options: { recovery: false } };

  test('a restart hides no crash, but a program may exit on purpose', async () => {
    const [crash] = (await run(shop('throws', once))).findings;
    expect(crash).toMatchObject({
      property: 'no-crashes',
      message: expect.stringContaining('shop died of an uncaught error: TypeError'),
    });
    expect(await found(shop('exits'))).toBe('');
    expect(await found(shop('throws', { options: { crashes: { except: ['TypeError: *'] } } }))).toBe('');
  });

  test('a program must end within its grace time', async () => {
    const faults = [deployments({ only: 'shop', everyMs: 2_000 })];
    expect(await found(shop('plain', { faults }))).toBe('stops-in-time outlasts-grace');
    expect(await found(shop('plain', { faults, env: { CLEARS: 'yes' } }))).toBe('');
  });
});

describe('errors', () => {
  const paused = (lastMs: number): Shop => ({
    faults: [pauses({ everyMs: 1_000, lastMs })],
    durationMs: 8_000,
  });

  test.each<[string, Shop, string]>([
    ['buggy', {}, 'no-errors server-error'],
    ['buggy', { call: 'careless' }, 'no-errors server-error'],
    ['buggy', paused(300), 'no-errors server-error'],
    ['buggy', paused(900), ''],
    ['buggy', outage, ''],
    ['buggy', { options: { errors: { except: ['POST /orders/*'] } } }, ''],
    ['resets', {}, 'no-errors reset'],
    ['warming', {}, ''],
    ['plain', { bank: stub(`${from}/answers.mjs`, { errors: 0.3, lateAnswers: 0 }) }, ''],
  ])('%s (%#)', async (way, more, expected) => {
    expect(await found(shop(way, { durationMs: 6_000, ...more }))).toBe(expected);
  });
});

describe('leaks', () => {
  const short = { durationMs: 300, env: { IDLE_MS: '9000000' } };

  test.each([
    ['connections', 'no-leaks connections'],
    ['pool', ''],
    ['intervals', 'no-leaks timers'],
    ['loops', 'no-leaks timers'],
    ['ttl', ''],
    ['tenants', ''],
    ['listeners', 'no-leaks listeners'],
    ['signals', 'no-leaks listeners'],
    ['unsubscribes', ''],
  ])('%s: %s', async (way, expected) => {
    expect(await found(shop(way, short), 1)).toBe(expected);
  });

  test('connections that a server closes after 75 s are none', async () => {
    expect(await found(shop('connections', { ...short, env: { IDLE_MS: '75000' } }), 1)).toBe('');
  });

  test('the finding says what grows, by how much, and where', async () => {
    expect((await run(shop('intervals', short), 1)).findings[0]!.message).toMatch(
      /^shop leaks timers that repeat: 44 more after 44 calls of each function. They are set at .*shop.mjs:\d+. Calls of order\(\) add to them.$/,
    );
  });

  test('rounds are deterministic', async () => {
    const world = shop('listeners', { ...short, options: { leaks: { except: ['listeners'] } } });
    const { hash, events, findings } = await run(world, 1);
    expect(findings).toEqual([]);
    expect(await inMacrotask(() => verifySeed(world, 1, hash, undefined, events))).toEqual({ same: true });
  });
});

test('a run goes on past what is ignored', async () => {
  const world = ignoring(shop('buggy', { durationMs: 10_000 }), ['got 500', 'got 404']);
  const { findings, counters } = await run(world);
  expect(findings).toEqual([]);
  expect(counters!['ignored']!['got 500']).toBeGreaterThan(1);
  expect(counters!['ignored']!['got 404']).toBe(0);
});

test("a scenario's own lostUpdates() takes the place of the usual one", () => {
  const own = lostUpdates({ except: ['seen'] });
  const { properties } = shop('plain', { properties: [...healthy(), own] });
  expect(properties.filter(({ id }) => id === own.id)).toEqual([own]);
});

test.each([
  [{ leak: false }, /leaks/],
  [{ leaks: ['shop'] }, /leaks of healthy\(\) takes false, or exceptions/],
  [{ errors: { except: [503] } }, /errors of healthy\(\) takes false/],
  [{ withinMs: 0 }, /withinMs of healthy\(\) takes a whole number/],
])('refuses %j', (options, words) => {
  expect(() => healthy(options as HealthyOptions)).toThrow(expect.objectContaining({ code: 'BAD_SCENARIO' }));
  try {
    healthy(options as HealthyOptions);
  } catch (error) {
    expect(`${(error as Error).message} ${(error as { next: string }).next}`).toMatch(words);
  }
});
