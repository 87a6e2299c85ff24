/** Importing this sets up a folder and its hooks. So only one test file of each process may import it. */
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect } from 'vitest';
import { timelineSentence } from '../../../reports/timeline/step.ts';
import type { ExactRun } from '../../backends/index.ts';
import { atEnd, calls, crashes, exactly, pauses, scenario, services, stub } from '../../backends/index.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { explainRun } from './explain-run.ts';

const from = realpathSync(mkdtempSync(join(tmpdir(), 'explain-')));
afterAll(() => rmSync(from, { recursive: true, force: true }));

const files = {
  'store.mjs': `import { createServer } from 'node:http';
    const values = {};
    createServer((request, response) => {
      const [, key, value] = request.url.split('/');
      if (value !== undefined) values[key] = value;
      response.end(values[key] ?? '0');
    }).listen(80);`,
  'api.mjs': `import { createServer } from 'node:http';
    import { setTimeout as sleep } from 'node:timers/promises';
    const get = async (key, signal) => Number(await (await fetch('http://store/' + key, { signal })).text());
    const put = async (key, value) => (await fetch('http://store/' + key + '/' + value, { method: 'PUT' })).text();
    const routes = {
      async count() { const n = await get('n'); await sleep(20); await put('n', n + 1); },
      async move() { await put('from', 1); await sleep(50); await put('to', 1); },
      patient: () => get('n', AbortSignal.timeout(300)).then(() => 'ok', () => 'late'),
      wrong: () => 'wrong',
      charge: async () => (await fetch('http://bank/charges', { method: 'POST' })).status,
    };
    createServer(async (request, response) => response.end(String(await routes[request.url.slice(1)]()))).listen(80);`,
  'bank.mjs': `export default { 'POST /charges': () => ({}) };`,
  'client.mjs': `import assert from 'node:assert';
    const ask = async (url) => (await fetch('http://' + url)).text();
    export const count = () => ask('api/count');
    export const twice = () => Promise.all([count(), count()]);
    export const move = () => ask('api/move');
    export const patient = async () => assert.equal(await ask('api/patient'), 'ok');
    export const wrong = async () => assert.equal(await ask('api/wrong'), 'ok');
    export const charge = async () => assert.equal(await ask('api/charge'), '200');
    export const set = () => ask('store/n/1');
    export const isUnset = async () => assert.equal(await ask('store/n'), '0');
    export const countsTwo = async () => assert.equal(await ask('store/n'), '2');
    export const movesAll = async () => assert.equal(await ask('store/from'), await ask('store/to'));`,
};
for (const [name, text] of Object.entries(files)) writeFileSync(join(from, name), text);

export async function explained(
  run: Omit<ExactRun, 'untilMs' | 'servers'>,
  { check = '', runsMax = undefined as number | undefined } = {},
) {
  const hasBank = JSON.stringify(run).includes('charge');
  const bank = stub(join(from, 'bank.mjs'), { errors: 1, lostAnswers: 0, lateAnswers: 0 });
  const whole = scenario({
    name: 'explain',
    clients: 2,
    durationMs: 1_500,
    process: services(
      { store: './store.mjs', api: './api.mjs', ...(hasBank && { bank }) },
      { client: './client.mjs', from },
    ),
    workload: calls({ count: {}, twice: {}, move: {}, patient: {}, wrong: {}, charge: {} }),
    faults: [crashes(), pauses()],
    properties: check === '' ? [] : [atEnd(check)],
  });
  const one = exactly(whole, {
    servers: hasBank ? 3 : 2,
    clients: 2,
    untilMs: 1_500,
    healMs: { quorum: 0, all: 5_000 },
    ...run,
  });
  const plan = one.plan(1);
  const { findings, timeline: first } = await inMacrotask(() => runSeed(one, 1));
  expect(first!.some(({ decides }) => decides)).toBe(false);
  const pinned = { plan, decisions: [], resolutions: [] };
  const { timeline, explanation } = (await inMacrotask(() =>
    explainRun(one, pinned, findings[0]!, { runsMax, onProgress() {} }),
  ))!;
  const decides = timeline.filter((step) => step.decides).map((step) => timelineSentence(step, plan.world));
  return { ...explanation, decides };
}

export const call = (f: string, atMs: number, client = 0) => ({
  atMs,
  client: `client-${client + 1}`,
  op: { f },
});
