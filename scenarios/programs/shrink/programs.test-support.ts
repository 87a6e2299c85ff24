/** Importing this sets up a folder and its hooks. So only one test file of each process may import it. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { atEnd } from '../../engine/author/at-end.ts';
import { scenario } from '../scenario.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { calls } from '../services/clients/calls.ts';
import { services } from '../services/services.ts';
import type { ShrinkAnswer, ShrinkReproOptions } from '../../engine/shrink/shrink-repro.ts';
import { shrinkRepro } from '../../engine/shrink/shrink-repro.ts';

export const from = mkdtempSync(join(tmpdir(), 'shrink-programs-'));
writeFileSync(
  join(from, 'counter.mjs'),
  // The server reads the sum, waits, and writes it. Additions in between are lost.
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
export const counter = scenario({
  name: 'counter',
  clients: 2,
  durationMs: 1_500,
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
afterAll(() => rmSync(from, { recursive: true }));

/** Shrinks the run of the first seed that is violated. */
export async function shrunk(
  more: Partial<ShrinkReproOptions>,
  tried = counter,
): Promise<ShrinkAnswer & { answer: 'shrunk' }> {
  const options = { eventsMax: 12_000_000, isNew: true, onSmaller: () => {}, onProgress: () => {}, ...more };
  const answer = await inMacrotask(() => {
    for (let seed = 1; ; seed += 1) {
      const plan = tried.plan(seed);
      const [finding] = runSeed(tried, seed, { plan, withTimeline: false }).findings;
      if (finding !== undefined)
        return shrinkRepro(tried, { plan, decisions: [], resolutions: [] }, finding, options);
    }
  });
  if (answer.answer !== 'shrunk') throw new Error(answer.answer);
  return answer;
}
