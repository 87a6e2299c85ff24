/** Tests what `healthy()` must find and must not accuse, beyond the cases of `healthy.test.ts`. */
import { describe, expect, test } from 'vitest';
import {
  calls,
  exactly,
  healthy,
  pauses,
  postgres,
  progress,
  scenario,
  services,
  silentConnections,
  stub,
} from '../index.ts';
import { folderWith } from '../../../dev/build/folders.ts';
import { ignoring } from '../../engine/run/ignoring.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { verifySeed } from '../../engine/run/verify-run.ts';
import { found, from, outage, run, shop, short, type Shop } from './healthy.test-support.ts';

describe('after the faults', () => {
  test.each([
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

  test('a function that fails for good after a silent connection is a kind of its own', async () => {
    const faults = [silentConnections({ only: 'bank', everyMs: 1_500, stuck: 1 })];
    const world = shop('one-socket', { faults, env: { IDLE_MS: '9000000' } });
    expect(await found(world)).toBe('calls-recover after-silence');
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
    expect(Object.entries(counters!['checked']!).find(([key]) => key.startsWith('calls-recover'))![1]).toBe(
      1,
    );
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

describe('errors', () => {
  const paused = (lastMs: number): Shop => ({
    faults: [pauses({ everyMs: 1_000, lastMs })],
    durationMs: 8_000,
  });

  test.each<[string, Shop, string]>([
    ['buggy', { call: 'careless' }, 'no-errors server-error'],
    ['buggy', paused(300), 'no-errors server-error'],
    ['buggy', paused(900), ''],
    ['buggy', outage, ''],
    ['buggy', { options: { errors: { except: ['POST /orders/*'] } } }, ''],
    ['resets', {}, 'no-errors reset'],
    ['plain', { bank: stub(`${from}/answers.mjs`, { errors: 0.3, lateAnswers: 0 }) }, ''],
  ])('%s (%#)', async (way, more, expected) => {
    expect(await found(shop(way, { durationMs: 6_000, ...more }))).toBe(expected);
  });
});

describe('leaks', () => {
  test.each([
    ['connections', 'no-leaks connections'],
    ['pool', ''],
    ['intervals', 'no-leaks timers'],
    ['loops', 'no-leaks timers'],
    ['ttl', ''],
    ['tenants', ''],
    ['signals', 'no-leaks listeners'],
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

describe('open transactions', () => {
  const folder = folderWith({
    'orders.mjs': `
      import { createServer } from 'node:http';
      import pg from 'pg';
      const pool = new pg.Pool({ host: 'db', user: 'shop', max: 30 });
      let n = 0;
      createServer(async (request, response) => {
        const client = await pool.connect();
        await client.query('BEGIN');
        const isRefused = (n += 1) % 4 === 0;
        if (!isRefused || process.env.MENDED) await client.query('COMMIT').then(() => client.release());
        response.writeHead(isRefused ? 400 : 200).end();
      }).listen(80);`,
    'client.mjs': `export const order = () => fetch('http://orders/').then((answer) => answer.text());`,
  });

  test.each([
    ['', [expect.stringMatching(/^orders leaks open transactions on db: 5 more after 20 calls/)]],
    ['yes', []],
  ])('mended: %s', async (MENDED, expected) => {
    const world = scenario({
      name: 'orders',
      clients: 1,
      durationMs: 300,
      process: services(
        { db: postgres(), orders: { run: './orders.mjs', env: { MENDED } } },
        { from: folder, client: './client.mjs' },
      ),
      workload: calls({ order: {} }),
      properties: healthy(),
    });
    expect((await run(world, 1)).findings.map(({ message }) => message)).toEqual(expected);
  });
});

describe('progress', () => {
  const withProgress = { ...outage, properties: [progress], healMs: { quorum: 0, all: 12_000 } };

  test('lets a few calls fail after a fault, but not all', async () => {
    expect(await found(shop('pool-of-three', withProgress))).toBe('');
    expect(await found(shop('stuck', withProgress))).toBe('progress no-success');
  });

  test('lets none fail without a fault', async () => {
    expect(await found(shop('pool-of-three', { ...withProgress, faults: [] }))).toBe('progress no-success');
  });
});

describe('programs that end', () => {
  test('nor does the primary of a cluster', async () => {
    const file = './cluster.mjs';
    expect((await run(shop('throws', { file }))).findings).toMatchObject([
      { message: expect.stringContaining('A worker of shop died of an uncaught error: TypeError') },
    ]);
    expect(await found(shop('exits', { file, options: { errors: false } }))).toBe('');
    const { counters } = await run(shop('throws', { file, properties: [] }));
    expect(Object.keys(counters!['crashes']!)).toEqual([expect.stringMatching(/^shop died of TypeError/)]);
  });
});
