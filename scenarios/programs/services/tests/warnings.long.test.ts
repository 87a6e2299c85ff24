import { describe, expect, test } from 'vitest';
import type {
  Scenario,
  ScenarioPlan,
  Service,
  WarningOptions,
  WrittenSpec,
} from '../../../backends/index.ts';
import {
  calls,
  crashes,
  inMacrotask,
  postgres,
  redis,
  repeatedCalls,
  runSeed,
} from '../../../backends/index.ts';
import { scenario, services, stub, warnings } from '../../../backends/index.ts';
import { folderWith } from '../../../../dev/build/folders.ts';

const serve = (body: string, before = ''): string => `
  import { createServer } from 'node:http';
  import { setTimeout as sleep } from 'node:timers/promises';
  ${before}
  const MENDED = process.env.MENDED;
  createServer(async (request, response) => {
    const id = request.url.split('/').at(-1);
    try { ${body} } catch { response.statusCode = 500; }
    response.end();
  }).listen(80);`;

const withPg = `import pg from 'pg';
  const pool = new pg.Pool({ host: 'db', user: 'postgres', max: 2 }).on('error', () => {});
  pool.on('connect', (client) => client.on('error', () => {}));`;

const post = `const post = async (url, attempts, headers = () => ({}), pauseMs = 0) => {
  for (let n = 1; !(await fetch(url, { method: 'POST', headers: headers() }).then((a) => a.text().then(() => a.ok), () => false)); n++) {
    if (n === attempts) throw new Error('gave up');
    await sleep(pauseMs);
  }
};`;

const from = folderWith({
  'client.mjs': `export async function order({ id = 'any' }) {
    const answer = await fetch('http://shop/orders/' + id, { method: 'POST' });
    await answer.text();
    if (!answer.ok) throw new Error('refused');
  }`,
  'schema.sql': `CREATE TABLE orders (id text, key text UNIQUE, paid bool); CREATE TABLE lines (id text);`,
  'two-writes.mjs': serve(
    `const db = await pool.connect();
     try {
       if (MENDED === 'transaction') await db.query('BEGIN');
       await db.query('INSERT INTO orders VALUES ($1)', [id]);
       await sleep(50);
       await db.query('INSERT INTO lines VALUES ($1)', [id]);
       if (MENDED === 'transaction') await db.query('COMMIT');
     } finally { db.release(); }`,
    `${withPg}
     const rest = 'FROM orders WHERE id NOT IN (SELECT id FROM lines)';
     const repairs = { finish: 'INSERT INTO lines SELECT id ' + rest, undo: 'DELETE ' + rest };
     if (repairs[process.env.MENDED]) await pool.query(repairs[process.env.MENDED]).catch(() => {});`,
  ),
  'transfer.mjs': serve(
    `if (MENDED) await redis.multi().decr('balance:1').incr('balance:2').exec();
     else { await redis.decr('balance:1'); await sleep(50); await redis.incr('balance:2'); }`,
    `import { Redis } from 'ioredis'; const redis = new Redis({ host: 'redis' });`,
  ),
  'one-row.mjs': serve(
    `await pool.query('INSERT INTO orders VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, MENDED ? id : null]);`,
    withPg,
  ),
  'charge.mjs': serve(
    `await post('http://bank/charges/' + id, 9, () => (MENDED ? { 'idempotency-key': MENDED === 'key' ? id : crypto.randomUUID() } : {}), 300);`,
    post,
  ),
  'bank.mjs': `export default { 'POST /charges/:id': () => ({}) };`,
  'retries.mjs': serve(
    `await post(process.env.TO + id, +process.env.ATTEMPTS, undefined, +process.env.PAUSE);`,
    post,
  ),
  // The baseline run is over by then.
  'overloaded.mjs': serve(`if (/x(4[1-9])$/.test(id)) throw new Error('busy');`),
});

const schema = { db: postgres({ schema: `${from}/schema.sql` }) };
const kills = [crashes({ only: 'shop', power: 0, everyMs: [300, 500], downMs: 50 })];

function shop(
  file: string,
  mended: string,
  others: { readonly [name: string]: Service | string },
  more: Partial<WrittenSpec> = {},
): Scenario {
  const own = { run: `./${file}.mjs`, env: { MENDED: mended } };
  return scenario({
    name: 'shop',
    clients: 2,
    durationMs: 2_000,
    process: services({ shop: own, ...others }, { from, client: './client.mjs' }),
    workload: calls({ order: ({ unique }) => ({ id: unique() }) }, { thinkMs: 50 }),
    properties: warnings(),
    ...more,
  });
}

async function suspected(world: Scenario): Promise<readonly string[]> {
  const { findings, warnings: all = [] } = await inMacrotask(() =>
    runSeed(world, 1, { withTimeline: false }),
  );
  return [
    ...findings.map(({ rule }) => `violates ${rule}`),
    ...all.map(({ finding, subject }) => `${finding.rule}: ${subject}`),
  ];
}

describe('half done', () => {
  test.each([
    ['', ['half-done: order']],
    ['transaction', []],
    ['finish', []],
    ['undo', []],
  ])('two rows, mended by "%s"', async (mended, expected) => {
    expect(await suspected(shop('two-writes', mended, schema, { faults: kills }))).toEqual(expected);
  });

  test.each([
    ['', ['half-done: order']],
    ['yes', []],
  ])('two keys, and calls without an id, mended: "%s"', async (mended, expected) => {
    const more = { faults: kills, workload: calls({ order: {} }, { thinkMs: 50 }) };
    expect(await suspected(shop('transfer', mended, { redis: redis() }, more))).toEqual(expected);
  });
});

describe('twice', () => {
  const faults = [repeatedCalls({ everyMs: 500 })];

  test('a double click adds a second row', async () => {
    expect(await suspected(shop('one-row', '', schema, { faults }))).toEqual([
      'second-row: INSERT INTO orders',
    ]);
    expect(await suspected(shop('one-row', 'yes', schema, { faults }))).toEqual([]);
  });

  test.each([
    ['', ['sent-twice: POST /charges/* to bank']],
    ['new key', ['sent-twice: POST /charges/* to bank']],
    ['key', []],
  ])('a retry after a lost answer, with "%s"', async (mended, expected) => {
    const bank = stub(`${from}/bank.mjs`, { errors: 0.1, lostAnswers: 0.15, lateAnswers: 0 });
    expect(await suspected(shop('charge', mended, { bank }))).toEqual(expected);
  });

  test('a retry after an error is no second request', async () => {
    const bank = stub(`${from}/bank.mjs`, { errors: 0.2, lostAnswers: 0, lateAnswers: 0 });
    expect(await suspected(shop('charge', '', { bank }))).toEqual([]);
  });

  test('one line makes it a rule or silences it, and the plan has all that was learnt', async () => {
    const world = (twice: NonNullable<WarningOptions['twice']>): Scenario =>
      shop('one-row', '', schema, { faults, properties: warnings({ twice }) });
    expect(await suspected(world({ except: ['INSERT INTO orders'] }))).toEqual([]);
    const strict = world({ rule: ['ord*'] });
    const plan = JSON.parse(JSON.stringify(await inMacrotask(() => strict.plan(1)))) as ScenarioPlan;
    const { findings } = await inMacrotask(() => runSeed(strict, 1, { plan }));
    expect(findings).toMatchObject([{ property: 'done-twice', rule: 'second-row' }]);
  });
});

test.each([
  [5, 0, ['amplified: order']],
  [1, 0, []],
  [40, 300, []],
])('amplified: %i attempts, %i ms apart', async (attempts, pauseMs, expected) => {
  const layer = (to: string, ATTEMPTS: number): Service => ({
    run: './retries.mjs',
    env: { TO: `http://${to}/orders/`, ATTEMPTS: String(ATTEMPTS), PAUSE: String(pauseMs) },
  });
  const layers = {
    shop: layer('stock', attempts > 5 ? 1 : attempts),
    stock: layer('store', attempts),
    store: './overloaded.mjs',
  };
  expect(await suspected(shop('retries', '', layers, { durationMs: 3_500 }))).toEqual(expected);
});

test('wrong options are refused', () => {
  expect(() => warnings({ halfdone: false } as never)).toThrow('halfdone');
  expect(() => warnings({ twice: { except: 'orders' } } as never)).toThrow('lists of texts');
  expect(warnings({ twice: false }).map(({ id }) => id)).toEqual(['half-done', 'amplified']);
});
