/** The stories of typical bugs in services. A reader should understand the bug from them within a minute. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { storySentence } from '../../reports/story/step.ts';
import { atEnd, calls, pauses, redis, scenario, services } from '../index.ts';
import type { Scenario } from '../index.ts';
import { inMacrotask } from '../run/macrotask.ts';
import { runSeed } from '../run/run-seed.ts';

// The folder is inside the package, so that programs can import npm packages.
let from = '';
beforeAll(() => {
  const folder = join(import.meta.dirname, '../../node_modules/.cache');
  mkdirSync(folder, { recursive: true });
  from = mkdtempSync(join(folder, 'stories-'));
  writeFileSync(
    join(from, 'charges.ts'),
    `import { createServer } from 'node:http';
     const charges: number[] = [];
     createServer(async (request, response) => {
       if (request.method === 'GET') return void response.end(JSON.stringify(charges));
       let text = '';
       for await (const part of request) text += part;
       const { order } = JSON.parse(text);
       await new Promise((decided) => setTimeout(decided, 10));
       charges.push(order);
       console.log('charged order ' + order);
       response.end('{"ok":true}');
     }).listen(80);`,
  );
  writeFileSync(
    join(from, 'stock.ts'),
    `import { createServer } from 'node:http';
     import { Redis } from 'ioredis';
     const redis = new Redis({ host: 'redis' });
     createServer(async (request, response) => {
       const key = 'stock:' + request.url!.slice(1);
       const left = Number((await redis.get(key)) ?? 10);
       if (left === 0) return void response.end('sold out');
       await redis.set(key, left - 1);
       response.end('sold');
     }).listen(80);`,
  );
  writeFileSync(
    join(from, 'customer.ts'),
    `import assert from 'node:assert';
     const sold = new Map<string, number>();
     export async function pay({ order }: { order: number }) {
       const ask = () => fetch('http://shop/charge', {
         method: 'POST', body: JSON.stringify({ order }), signal: AbortSignal.timeout(500) });
       try { return await (await ask()).json(); } catch { return await (await ask()).json(); }
     }
     export async function everyOrderIsChargedOnce() {
       const charges: number[] = await (await fetch('http://shop/')).json();
       for (const [i, order] of charges.entries())
         assert(charges.indexOf(order) === i, 'order ' + order + ' was charged twice');
     }
     export async function buy({ item }: { item: string }) {
       const answer = await (await fetch('http://shop/' + item, { method: 'POST' })).text();
       if (answer === 'sold') sold.set(item, (sold.get(item) ?? 0) + 1);
       assert((sold.get(item) ?? 0) <= 10, 'more than 10 pieces of ' + item + ' were sold');
     }`,
  );
});
afterAll(() => rmSync(from, { recursive: true }));

/** The story of the first seed that fails, without parts that differ between runs. */
async function firstStory(one: Scenario): Promise<string[]> {
  for (let seed = 1; seed <= 10; seed += 1) {
    const { story } = await inMacrotask(() => runSeed(one, seed));
    if (story !== undefined) return story.map((step) => storySentence(step, one.plan(seed).world));
  }
  throw new Error('every seed holds');
}

/** The story must have these steps in this order. Others may stand between them. */
function expectSteps(story: readonly string[], sentences: readonly RegExp[]): void {
  let at = 0;
  for (const sentence of sentences) {
    const found = story.findIndex((text, i) => i >= at && sentence.test(text));
    expect(found, `${String(sentence)} in\n${story.join('\n')}`).toBeGreaterThanOrEqual(0);
    at = found + 1;
  }
}

test('a retry during a pause charges an order twice', async () => {
  const payments = scenario({
    name: 'payments',
    clients: 2,
    durationMs: 10_000,
    faults: [pauses()],
    process: services({ shop: './charges.ts' }, { client: './customer.ts', from }),
    workload: calls({ pay: ({ client, calls: before }) => ({ order: 1_000 * (client + 1) + before }) }),
    properties: [atEnd('everyOrderIsChargedOnce')],
  });
  const story = await firstStory(payments);
  const order = /order (\d+)/.exec(story.at(-1)!)![1]!;
  expect(story).toContainEqual(expect.stringMatching(/^shop stood still until \d+\.\d+ s$/));
  expectSteps(story, [
    new RegExp(
      `^shop got from client-\\d.*: POST /charge {"order":${order}}, and (did not answer|answered after \\d+ ms)$`,
    ),
    new RegExp(`^shop got from client-\\d.*: POST /charge {"order":${order}}.*This was the second time$`),
    new RegExp(`^client-1 found: order ${order} was charged twice$`),
  ]);
});

test('two requests that read the stock before either writes it sell one piece twice', async () => {
  const stock = scenario({
    name: 'stock',
    clients: 1,
    durationMs: 2_000,
    process: services(
      { redis: redis(), shop: { run: './stock.ts', replicas: 2 } },
      { client: './customer.ts', from },
    ),
    workload: calls(
      { buy: ({ random }) => ({ item: ['apple', 'pear'][random.below(2)]! }) },
      { perSecond: 300 },
    ),
    properties: [],
  });
  const story = await firstStory(stock);
  const item = /buy item (\w+)/.exec(story.join(' '))![1]!;
  expectSteps(story, [
    new RegExp(`^client-1 asked: buy item ${item}$`),
    new RegExp(`^redis answered shop-\\d.*: GET stock:${item} → (\\d|nil)$`),
    new RegExp(`^redis answered shop-\\d.*: GET stock:${item} → (\\d|nil)$`),
    new RegExp(`^redis answered shop-\\d.*: SET stock:${item} \\d → OK$`),
    new RegExp(`^redis answered shop-\\d.*: SET stock:${item} \\d → OK. This .*$`),
    new RegExp(`^client-1 .* \\(customer.ts:\\d+\\): .*more than 10 piece`),
  ]);
});
