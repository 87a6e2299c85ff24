/** Importing this sets up a folder and its hooks. So only one test file of each process may import it. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import type { ScenarioSpec } from '../../../backends/index.ts';
import { calls, inMacrotask, scenario, services } from '../../../backends/index.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';

export const from = mkdtempSync(join(tmpdir(), 'authoring-'));
beforeAll(() => {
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

export const shop = (spec: Partial<ScenarioSpec> = {}) =>
  scenario({
    name: 'shop',
    durationMs: 2_000,
    properties: [],
    process: services({ shop: './shop.ts' }, { client: './customer.ts', from }),
    workload: calls({ pay: ({ client, calls }) => ({ order: `${client}-${calls}` }) }),
    ...spec,
  });
export const run = (world: ReturnType<typeof shop>, seed = 1) =>
  inMacrotask(() => runSeed(world, seed, { withTimeline: false }));
