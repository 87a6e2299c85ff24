/** Each kind of experiment, on a small service with that kind of mistake. */
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { storySentence } from '../../reports/story/step.ts';
import type { ExactRun } from '../index.ts';
import { atEnd, calls, crashes, exactly, pauses, scenario, services, stub } from '../index.ts';
import { inMacrotask } from '../run/macrotask.ts';
import { runSeed } from '../run/run-seed.ts';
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

async function explained(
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
  const { findings, story: first } = await inMacrotask(() => runSeed(one, 1));
  expect(first!.some(({ decides }) => decides)).toBe(false);
  const pinned = { plan, decisions: [], resolutions: [] };
  const { story, explanation } = (await inMacrotask(() =>
    explainRun(one, pinned, findings[0]!, { runsMax, onProgress() {} }),
  ))!;
  const decides = story.filter((step) => step.decides).map((step) => storySentence(step, plan.world));
  return { ...explanation, decides };
}

const call = (f: string, atMs: number, client = 0) => ({ atMs, client: `client-${client + 1}`, op: { f } });

test('two calls that overlap: the condition names the read and the write', async () => {
  const { condition, decides, beside } = await explained(
    { operations: [call('count', 100), call('count', 105, 1)] },
    { check: 'countsTwo' },
  );
  expect(condition).toMatch(
    /^It failed in (\d+) of \1 runs in which the two overlapped so that store got GET \/n for B \(api.mjs:3\) before store got PUT \/n\/1 for A \(api.mjs:4\), and in 0 of \d+ /,
  );
  expect(decides).toEqual([expect.stringMatching(/^\[B\] store got from api: GET \/n/)]);
  expect(beside!.change).toMatch(/^call B began 1\d(\.\d)? ms later$/);
  expect(beside!.holding.at(-1)!.text).toBe('found nothing wrong in countsTwo()');
});

test('one call whose requests race is no plain mistake', async () => {
  const { outcome, condition } = await explained(
    { operations: [call('twice', 100)] },
    { check: 'countsTwo' },
  );
  expect(outcome).toBe('condition');
  expect(condition).toMatch(/store got GET \/n for \w .* before store got PUT \/n\/1 for \w/);
});

test('a crash: both ends of its window', async () => {
  const faults = [{ fault: 'crash', atMs: 130, forMs: 200, hosts: ['api'] }];
  const { condition, decides } = await explained(
    { operations: [call('move', 100)], faults },
    { check: 'movesAll' },
  );
  expect(condition).toBe(
    'It failed in 8 of 8 runs in which api crashed after it sent PUT /from/1 (api.mjs:4) and before it sent PUT /to/1 (api.mjs:4), and in 0 of 8 in which that happened later.',
  );
  expect(decides).toEqual([expect.stringMatching(/^api crashed, and stayed down for 200 ms/)]);
});

test('a pause: how long it must last', async () => {
  const faults = [{ fault: 'pause', atMs: 99, forMs: 800, hosts: ['store'] }];
  const { condition, also } = await explained({ operations: [call('patient', 100)], faults });
  expect(condition).toMatch(
    /^It failed in 8 of 8 runs in which store paused for 800 ms, .* and in 0 of 8 in which it lasted 2\d\d ms\.$/,
  );
  expect(also).toEqual([
    expect.stringMatching(/failed if the fault lasted 3\d\d ms, and held with (2\d\d|30\d) ms/),
  ]);
});

test('a stub that answers well', async () => {
  const { condition } = await explained({ operations: [call('charge', 100)] });
  expect(condition).toBe(
    'It failed in 8 of 8 runs in which bank failed POST /charges (api.mjs:10), and in 0 of 8 in which bank answered well.',
  );
});

test('a plain mistake: neither a fault nor another call decides', async () => {
  // Some changes of this crash would only keep the failing call from its assertion.
  const faults = [{ fault: 'crash', atMs: 20, forMs: 30, hosts: ['api'] }];
  const { outcome, decides } = await explained({
    operations: [call('count', 100), call('wrong', 105, 1)],
    faults,
  });
  expect([outcome, decides]).toEqual(['no-race', []]);
});

test('a fault that only makes a client late for its next call does not decide', async () => {
  const { outcome, decides } = await explained({
    operations: [call('move', 100), call('isUnset', 101), call('set', 300, 1)],
    faults: [{ fault: 'pause', atMs: 99, forMs: 400, hosts: ['api'] }],
  });
  expect([outcome, decides]).toEqual(['no-race', []]);
});

test('a budget that ends claims nothing', async () => {
  const found = await explained(
    { operations: [call('count', 100), call('count', 105, 1)] },
    { check: 'countsTwo', runsMax: 4 },
  );
  expect(found).toMatchObject({ outcome: 'open', runs: 4, isComplete: false, decides: [] });
  expect(found.condition).toMatch(/^No condition is proved after 4 runs/);
});
