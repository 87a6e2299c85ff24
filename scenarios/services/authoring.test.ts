/** Scenarios with services, as users write them, and the errors for mistakes. */
import fc from 'fast-check';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ScenarioSpec } from '../index.ts';
import { atEnd, calls, inMacrotask, linearizable, pauses, scenario, services, stub } from '../index.ts';
import { orSayWhere } from '../run/endless.ts';
import { runSeed } from '../run/run-seed.ts';
import { verifySeed } from '../run/verify-run.ts';
import { holds, planArbitrary } from '../testing/fast-check.ts';

let from = '';
beforeAll(() => {
  from = mkdtempSync(join(tmpdir(), 'authoring-'));
  writeFileSync(
    join(from, 'shop.ts'),
    `import { createServer } from 'node:http';
     const paid = new Map<string, number>();
     let number = 0;
     createServer((request, response) => {
       const order = request.url!.slice(1);
       if (order === 'all') return void response.end(JSON.stringify([...paid]));
       setTimeout(() => {
         paid.set(order, (paid.get(order) ?? 0) + 1);
         response.end(String(++number));
       }, 5);
     }).listen(8080);`,
  );
  writeFileSync(
    join(from, 'customer.ts'),
    `import assert from 'node:assert';
     const ask = (path) => fetch('http://shop:8080/' + path, { signal: AbortSignal.timeout(300) });
     const known = await new Promise((resolve) => setTimeout(() => resolve(1), 100));
     export async function pay({ order }) {
       try { return await (await ask(order)).json(); }
       catch { return await (await ask(order)).json(); }
     }
     export async function payTwice(order) { await pay(order); await pay(order); }
     export async function count() { return Number(await (await ask('count')).text()) * known; }
     export async function everyOrderIsPaidOnce() {
       for (const [order, times] of await (await ask('all')).json())
         assert(times === 1, \`order \${order} was paid \${times} times\`);
     }
     export async function doesNotWait() { void ask('all').then(() => assert(false, 'too late')); }
     export async function misspells() { await fetch('http://shpo/'); }
     export async function hangs() { await new Promise(() => {}); }
     export async function loops() { for (;;) await null; }
     export const refuses = async () => { await fetch('http://shop:1/'); };
     export const marks = async () => { throw Object.assign(new Error('sold out'), { outcome: 'fail' }); };
     export const fails = async () => { await ask('x'); throw new Error('409'); };
     export const asserts = async () => { assert.equal(1, 2); };`,
  );
});
afterAll(() => rmSync(from, { recursive: true }));

const shop = (spec: Partial<ScenarioSpec> = {}) =>
  scenario({
    name: 'shop',
    durationMs: 10_000,
    properties: [],
    process: services({ shop: './shop.ts' }, { client: './customer.ts', from }),
    workload: calls({ pay: ({ client, calls }) => ({ order: `${client}-${calls}` }) }),
    ...spec,
  });
const run = (world: ReturnType<typeof shop>, seed = 1) =>
  inMacrotask(() => runSeed(world, seed, { tellStory: false }));

test('an atEnd function checks the outcome of a run after all faults are healed', async () => {
  const judged = { properties: [atEnd('everyOrderIsPaidOnce')] };
  expect((await run(shop(judged))).findings).toEqual([]);
  const careless = shop({ ...judged, faults: [pauses()], workload: calls({ payTwice: { order: 7 } }) });
  const result = await run(careless);
  const [finding] = result.findings;
  expect(finding).toMatchObject({
    property: 'everyOrderIsPaidOnce',
    message: expect.stringMatching(/^order 7 was paid \d+ times$/),
  });
  expect(finding!.details).toEqual([`at everyOrderIsPaidOnce (${join(from, 'customer.ts')}:12)`]);
  expect(finding!.at).toBeGreaterThan(10_000_000);
  expect((await run(careless)).hash).toBe(result.hash);
  expect(await inMacrotask(() => verifySeed(careless, 1))).toEqual({ same: true });
});

test('an atEnd function that hangs is a violation', async () => {
  const { findings } = await run(shop({ properties: [atEnd('hangs')], durationMs: 1_000 }));
  expect(findings.map(({ message }) => message)).toEqual([
    'hangs() did not end, although all faults were healed. Add a time limit to what it waits for.',
  ]);
});

test('an atEnd function that does not await its request: the assertion behind it still counts', async () => {
  const { findings } = await run(shop({ properties: [atEnd('doesNotWait')], durationMs: 1_000 }));
  expect(findings).toMatchObject([
    {
      message: 'client-1 failed an assertion: too late',
      details: expect.arrayContaining(['try: await its promise']),
    },
  ]);
});

test('a misspelt host gets the names that exist', async () => {
  const reported = '"shpo" is not a host here; the hosts are shop';
  const { findings } = await run(shop({ properties: [atEnd('misspells')], durationMs: 1_000 }));
  expect(findings[0]!.details).toEqual(expect.arrayContaining([`${reported}.`, 'try: connect to shop']));
  const { unserved } = await run(shop({ workload: calls({ misspells: {} }), durationMs: 1_000 }));
  expect(unserved).toBe(reported);
});

test('models judge the results of calls', async () => {
  const properties = [linearizable('counter')];
  const workload = calls({ count: { f: 'addAndGet', value: 1 } });
  const held = await run(shop({ workload, properties }));
  expect([held.findings, held.counts.operationsOk > 50]).toEqual([[], true]);
  const wrong = calls({ count: { f: 'addAndGet', value: 2 } });
  expect((await run(shop({ workload: wrong, properties }))).findings).toHaveLength(1);
});

test.each([
  ['refuses', 'operationsFail'],
  ['marks', 'operationsFail'],
  ['fails', 'operationsInfo'],
  ['count', 'operationsOk'],
] as const)('the promise of %s() decides the outcome', async (name, counted) => {
  const { counts, findings } = await run(shop({ workload: calls({ [name]: {} }), durationMs: 2_000 }));
  expect(findings).toEqual([]);
  const others = counts.operationsOk + counts.operationsFail + counts.operationsInfo - counts[counted];
  expect([counts[counted] > 5, others]).toEqual([true, 0]);
});

test('an assertion that fails in a call is a violation', async () => {
  const { findings } = await run(shop({ workload: calls({ asserts: {} }) }));
  expect(findings[0]).toMatchObject({ property: 'process-alive', rule: 'failed-assertion' });
  expect(findings[0]!.message).toMatch(/^client-\d failed an assertion: /);
  expect(findings[0]!.details![0]).toContain('customer.ts:21');
});

test('a run inside a promise is refused with the correction, with which fast-check works, too', async () => {
  await Promise.resolve();
  const world = shop({ durationMs: 500, clients: 1 });
  expect(() => runSeed(world, 1)).toThrow('Write await inMacrotask(() => …) around the call');
  const property = fc.property(planArbitrary(world), (plan) => holds(world, plan));
  await inMacrotask(() => fc.assert(property, { numRuns: 2 }));
});

test('an endless chain of promises is stopped, also in the thread of a test', async () => {
  const world = shop({ workload: calls({ loops: {} }) });
  const loop = () => orSayWhere((eachSecond) => runSeed(world, 1, { eachSecond }), 500);
  await expect(inMacrotask(loop)).rejects.toThrow(
    /^client-\d did not give the thread back for 0.5 s: it loops for ever, or its promises have no end/,
  );
  expect((await run(shop({ durationMs: 500 }))).findings).toEqual([]);
});

test('perSecond is the rate of all clients together', async () => {
  const { counts } = await run(shop({ workload: calls({ pay: { order: 1 } }, { perSecond: 35 }) }));
  expect(counts.operationsOk / 10).toBeGreaterThan(30);
  expect(counts.operationsOk / 10).toBeLessThan(40);
});

test.each<[string, () => unknown, string]>([
  ['no service', () => services({}), 'it has no service'],
  ['a missing file', () => services({ shop: './shpo.ts' }), 'there is no file ./shpo.ts for service "shop"'],
  ['a wrong option', () => services({ a: { run: './a.ts', replica: 2 } as never }), 'has no "replica"'],
  ['a wrong name', () => services({ 'my shop': './a.ts' }), '"my shop" is not a valid host name'],
  ['a wrong number of hosts', () => shop({ nodes: 3 }), 'its system has 1 hosts, and nodes says 3'],
  [
    'a function that is not there',
    () => shop({ workload: calls({ pya: {} }) }),
    'customer.ts exports no function "pya"; it exports asserts, count, doesNotWait, everyOrderIsPaidOnce',
  ],
  ['the same at the end', () => shop({ properties: [atEnd('everyOrder')] }), 'no function "everyOrder"'],
  ['answers of a stub that are in no file', () => stub({} as never), 'stub() takes the path of a module'],
  ['calls of nothing', () => calls({}), 'calls() needs at least one function'],
])('%s is refused before the run, with the next step', (_name, make, message) => {
  const thrown = (() => {
    try {
      return make();
    } catch (error) {
      return error;
    }
  })();
  expect(thrown).toMatchObject({ message: expect.stringContaining(message), next: expect.any(String) });
});
