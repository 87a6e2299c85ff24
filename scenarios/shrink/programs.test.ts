/**
 * Runs of ordinary programs take long, so a few operations are tried before others are removed one by one,
 * and work is counted in another way.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { atEnd } from '../author/at-end.ts';
import { scenario } from '../author/define.ts';
import type { Scenario } from '../author/scenario.ts';
import { sizeOf } from '../replay/reduce.ts';
import { plannedId } from '../run/load-driver.ts';
import { inMacrotask } from '../run/macrotask.ts';
import { runSeed } from '../run/run-seed.ts';
import { calls } from '../services/calls.ts';
import { services } from '../services/services.ts';
import type { ShrinkAnswer, ShrinkReproOptions, SmallerRun } from './shrink-repro.ts';
import { shrinkRepro } from './shrink-repro.ts';

let from = '';
let counter: Scenario;
let wallet: Scenario;
let letters: Scenario;
beforeAll(() => {
  from = mkdtempSync(join(tmpdir(), 'shrink-programs-'));
  writeFileSync(
    join(from, 'counter.mjs'),
    // It reads the sum, waits, and writes it. What was added meanwhile is lost.
    `import { createServer } from 'node:http';
     let asked = 0;
     let sum = 0;
     createServer((request, response) => {
       if (request.method === 'GET') return response.end(String(asked - sum));
       const before = sum;
       asked += 1;
       setTimeout(() => {
         sum = before + 1;
         response.end();
       }, 2);
     }).listen(80);`,
  );
  writeFileSync(
    join(from, 'client.mjs'),
    `const ask = async (method) => (await fetch('http://counter', { method })).text();
     export const add = () => ask('POST');
     export async function nothingIsLost() {
       const lost = Number(await ask('GET'));
       if (lost > 0) throw new Error('additions were lost');
     }`,
  );
  counter = scenario({
    name: 'counter',
    clients: 2,
    durationMs: 2_000,
    process: services({ counter: './counter.mjs', idle: './counter.mjs' }, { client: './client.mjs', from }),
    workload: calls({ add: {} }, { thinkMs: 20 }),
    properties: [atEnd('nothingIsLost')],
  });
  writeFileSync(
    join(from, 'wallet.mjs'),
    // Payments are covered when it looks. Others come while it waits.
    `import { createServer } from 'node:http';
     let balance = 30;
     createServer((request, response) => {
       const amount = Number(request.url.slice(1));
       const isCovered = amount <= balance;
       setTimeout(() => {
         if (isCovered) balance -= amount;
         response.end(String(balance));
       }, 20);
     }).listen(80);`,
  );
  writeFileSync(
    join(from, 'customer.mjs'),
    `export const pay = async ({ amount }) => Number(await (await fetch('http://wallet/' + amount)).text());
     export async function noDebts() {
       if ((await pay({ amount: 0 })) < 0) throw new Error('the wallet has debts');
     }`,
  );
  wallet = scenario({
    name: 'wallet',
    clients: 2,
    durationMs: 2_000,
    process: services({ wallet: './wallet.mjs' }, { client: './customer.mjs', from }),
    workload: calls({ pay: ({ random }) => ({ amount: random.between(1, 10) }) }, { thinkMs: 20 }),
    properties: [atEnd('noDebts')],
  });
  writeFileSync(
    join(from, 'box.mjs'),
    `import { createServer } from 'node:http';
     let unread = 0;
     let unanswered = 0;
     createServer(({ url }, response) => {
       if (url === '/write') [unread, unanswered] = [unread + 1, unanswered + 1];
       if (url === '/answer') unanswered -= 1;
       response.end(String(url === '/read' ? unread : unanswered));
       if (url === '/read' && unread > 0) unread -= 1;
     }).listen(80);`,
  );
  writeFileSync(
    join(from, 'clerk.mjs'),
    // Now and then a letter is read, and not answered.
    `const ask = async (path) => Number(await (await fetch('http://box/' + path)).text());
     for (;;) {
       if ((await ask('read')) > 0 && Math.random() < 0.7) await ask('answer');
       await new Promise((resolve) => setTimeout(resolve, 50));
     }`,
  );
  writeFileSync(
    join(from, 'writer.mjs'),
    `const ask = async (path) => Number(await (await fetch('http://box/' + path)).text());
     export const write = () => ask('write');
     export async function allAreAnswered() {
       if ((await ask('count')) > 0) throw new Error('a letter has no answer');
     }`,
  );
  letters = scenario({
    name: 'letters',
    clients: 1,
    durationMs: 1_000,
    process: services({ box: './box.mjs', clerk: './clerk.mjs' }, { client: './writer.mjs', from }),
    workload: calls({ write: {} }, { thinkMs: 300 }),
    properties: [atEnd('allAreAnswered')],
  });
});
afterAll(() => rmSync(from, { recursive: true }));

/** Shrinks the run of the first seed that is violated. */
async function shrunk(
  more: Partial<ShrinkReproOptions>,
  tried = counter,
): Promise<ShrinkAnswer & { answer: 'shrunk' }> {
  const options = { eventsMax: 12_000_000, isNew: true, onSmaller: () => {}, onProgress: () => {}, ...more };
  const answer = await inMacrotask(() => {
    for (let seed = 1; ; seed += 1) {
      const plan = tried.plan(seed);
      const [finding] = runSeed(tried, seed, { plan, tellStory: false }).findings;
      if (finding !== undefined)
        return shrinkRepro(tried, { plan, decisions: [], resolutions: [] }, finding, options);
    }
  });
  if (answer.answer !== 'shrunk') throw new Error(answer.answer);
  return answer;
}

test('two calls and one service are left of many, and idle time at the end is left out', async () => {
  const { smallest, result, isSmallest, limit, runs } = await shrunk({});
  expect(smallest.before.operations).toBeGreaterThan(50);
  expect(smallest.after.operations).toBe(2);
  expect(smallest.run.plan.world.absent).toEqual([1]);
  expect([smallest.before.servers, smallest.after.servers]).toEqual([2, 1]);
  expect(result.findings).toMatchObject([{ property: 'nothingIsLost', message: 'additions were lost' }]);
  // All that follows the calls is left out, too.
  expect(sizeOf(smallest.run.plan).virtualUs).toBeLessThan(sizeOf(counter.plan(1)).virtualUs - 1_000_000);
  expect([isSmallest, limit]).toEqual([true, null]);
  expect(runs).toBeLessThan(150);
});

test('the calls that the story is about are tried first, also at once when it begins', async () => {
  const waits: number[][] = [];
  const calls = { ids: [plannedId(0, 20), plannedId(1, 25)], fromUs: 1_500_000, beside: [], kills: [] };
  const onSmaller = ({ run }: SmallerRun): void =>
    void waits.push(run.plan.clients.flatMap((client) => client.operations.map(({ waitUs }) => waitUs)));
  await shrunk({ calls, onSmaller, isLate: () => waits.length > 0 });
  expect(waits).toEqual([[1_500_000, 1_500_000]]);
});

test('where many small payments led to the violation, a few large ones do', async () => {
  const { smallest, runs } = await shrunk({}, wallet);
  expect(smallest.before.operations).toBeGreaterThan(50);
  expect(smallest.after.operations).toBeLessThanOrEqual(6);
  // Calls that wait for one another cannot begin sooner, so that is not tried without end.
  expect(runs).toBeLessThan(130);
});

test('a service stays if the check would fail without it in any case', async () => {
  const { smallest } = await shrunk({}, letters);
  expect(smallest.after.operations).toBe(1);
  expect(smallest.run.plan.world.absent).toBeUndefined();
});

test('the answer names the limit that ended the search', async () => {
  let looks = 0;
  const late = await shrunk({ isLate: () => (looks += 1) > 3 });
  expect([late.isSmallest, late.limit, late.runs]).toEqual([false, 'time', 3]);
  const busy = await shrunk({ eventsMax: 200_000 });
  expect([busy.isSmallest, busy.limit]).toEqual([false, 'work']);
  expect(busy.runs).toBeLessThan(10);
});
