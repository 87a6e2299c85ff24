import { group } from 'd3-array';
import { expect, test } from 'vitest';
import { pairLines } from '../../reports/terminal/sweep-lines.ts';
import { streamOf } from '../../sim/random.ts';
import type { ProductionOptions } from '../index.ts';
import {
  atEnd,
  balancer,
  calls,
  damage,
  fullDisks,
  healthy,
  inMacrotask,
  lateAnswers,
  lostAnswers,
  newAddresses,
  production,
  redis,
  replica,
  runSeed,
  scenario,
  services,
  silentConnections,
} from '../index.ts';
import { isEpisodeOf, pairsOf } from './pairs.ts';
import { programsIn } from './programs.test-support.ts';
import { sweepEpisodes } from './sweep.ts';
import { turnOf } from './turns.ts';

const from = programsIn({
  'shop.mjs': `import { createServer } from 'node:http';
    import { Redis } from 'ioredis';
    const db = new Redis({ host: 'db' }).on('error', () => {});
    await db.setnx('opened', 'yes');
    createServer(async ({ url }, response) => {
      const id = url.split('/')[2];
      if (url === '/twice') return response.end(String((await db.hvals('mails')).some((count) => count > 1)));
      if (process.env.MENDED) await db.hsetnx('mails', id, 1);
      else if (!(await db.hexists('mails', id))) await db.multi().hincrby('mails', id, 1).exec();
      response.end();
    }).listen(80);`,
  'plain.mjs': `import { createServer } from 'node:http';
    const server = createServer((_, response) => response.end()).listen(80);
    if (process.env.MENDED) server.keepAliveTimeout = 65_000;`,
  'strict.mjs': `import assert from 'node:assert';
    export const order = async () => assert.notEqual((await fetch('http://front/')).status, 502);`,
  'parts.mjs': `import { createServer } from 'node:http';
    createServer((_, response) => response.write('[', () => setTimeout(() => response.end(']'), 20))).listen(80);`,
  'whole-limit.mjs': `export async function list() {
      const limit = new AbortController();
      const timer = setTimeout(() => limit.abort(), 2_000);
      return fetch('http://files/', { signal: limit.signal }).then((answer) => answer.json()).finally(() => clearTimeout(timer));
    }`,
  'no-limit.mjs': `export const list = async () => (await fetch('http://files/')).json();`,
  'head-limit.mjs': `export async function list() {
      const limit = new AbortController();
      const timer = setTimeout(() => limit.abort(), 2_000);
      return (await fetch('http://files/', { signal: limit.signal }).finally(() => clearTimeout(timer))).json();
    }`,
  'client.mjs': `import assert from 'node:assert';
    export const order = async ({ id }) => (await fetch('http://shop/orders/' + id, { method: 'POST' })).text();
    export const mailedOnce = async () => assert.equal(await (await fetch('http://shop/twice')).text(), 'false');`,
});

const letters = (id: string): string => id.replace(/\d/g, (digit) => 'abcdefghij'[Number(digit)]!);

function shop(MENDED = '', options: ProductionOptions = {}) {
  return scenario({
    name: 'shop',
    clients: 2,
    durationMs: 6_000,
    process: services(
      { db: redis(), shop: { run: './shop.mjs', env: { MENDED } } },
      { client: './client.mjs', from },
    ),
    workload: calls({ order: ({ unique }) => ({ id: letters(unique()) }) }, { thinkMs: 200 }),
    faults: production(options),
    properties: [atEnd('mailedOnce')],
  });
}
const plain = { name: 'plain', process: services({ shop: './plain.mjs' }, { from }), properties: [] };
const [mistaken, mended] = [shop(), shop('1')];

test('the first run of the sweep finds a check that races with the same call, and the mended shop holds', async () => {
  const found = await inMacrotask(() => runSeed(mistaken, 2, { tellStory: false }));
  expect(found.findings).toMatchObject([{ property: 'mailedOnce', rule: 'assertion-failed' }]);
  expect((await inMacrotask(() => runSeed(mended, 2))).findings).toEqual([]);
});

test('the pairs name each step with its line, the start included, and ids that are words make no steps', async () => {
  const { counters } = await inMacrotask(() => runSeed(mistaken, 4, { tellStory: false, untilUs: 1 }));
  expect(
    Object.keys(counters!['pairs']!)
      .filter((pair) => pair.startsWith('crash'))
      .sort(),
  ).toEqual([
    'crash just after: client → shop: POST /orders/* (client.mjs:2)',
    'crash just after: shop → db: EXEC after HINCRBY mails (shop.mjs:9)',
    'crash just after: shop → db: HEXISTS mails (shop.mjs:9)',
    'crash just after: shop → db: SETNX opened (shop.mjs:4)',
  ]);
});

test('a plan is plain data, and does not depend on the seeds that its thread has drawn before', async () => {
  const early = await inMacrotask(() => [1, 2, 3, 7].map((seed) => mended.plan(seed)).at(-1));
  expect(JSON.parse(JSON.stringify(await inMacrotask(() => shop('1').plan(7))))).toEqual(early);
});

test('a run with short delays meets the moment in which a server closes an idle connection', async () => {
  const behindBalancer = (MENDED: string) =>
    scenario({
      name: 'idle',
      durationMs: 1_000,
      process: services(
        { front: balancer({ to: 'shop' }), shop: { run: './plain.mjs', env: { MENDED } } },
        { client: './strict.mjs', from },
      ),
      workload: calls({ order: {} }, { thinkMs: 50 }),
      faults: production(),
      properties: [],
    });
  const { findings } = await inMacrotask(() => runSeed(behindBalancer(''), 1, { tellStory: false }));
  expect(findings).toMatchObject([{ message: expect.stringContaining('502') }]);
  expect((await inMacrotask(() => runSeed(behindBalancer('1'), 1))).findings).toEqual([]);
});

test('the sweep stops a body that comes in parts, and finds a time limit that ends with the head', async () => {
  const download = (client: string) =>
    scenario({
      name: 'download',
      clients: 1,
      durationMs: 5_000,
      process: services({ files: './parts.mjs' }, { client, from }),
      workload: calls({ list: {} }, { thinkMs: 100 }),
      faults: production(),
      properties: healthy(),
    });
  // The third run of the sweep.
  const { findings } = await inMacrotask(() =>
    runSeed(download('./head-limit.mjs'), 7, { tellStory: false }),
  );
  expect(findings).toMatchObject([{ property: 'calls-end' }]);
  const { findings: none, touched } = await inMacrotask(() => runSeed(download('./whole-limit.mjs'), 7));
  expect([none, touched['stuck-answer']]).toEqual([[], 1]);
  // No change of the server could mend this client.
  const plain = await inMacrotask(() => runSeed(download('./no-limit.mjs'), 7));
  expect([plain.findings, plain.touched['stuck-answer']]).toEqual([[], 0]);
});

test('only and without limit the faults', async () => {
  const limited = shop('1', { only: 'shop', without: ['sweep', 'deployments'] });
  const episodes = await inMacrotask(() =>
    [...Array(40).keys()].flatMap((i) => limited.plan(i + 1).world.episodes),
  );
  expect(episodes.filter(({ target }) => 'hosts' in target && target.hosts.includes(0))).toEqual([]);
  const ids = episodes.map(({ fault }) => fault);
  expect(ids).toContain('crash');
  expect(ids.filter((id) => id === 'deployment' || id === 'overtaken-answer')).toEqual([]);
});

test('the first runs of the sweep have all pairs, and later ones combine them', () => {
  const steps = [...Array(40).keys()].map(
    (i) =>
      ({
        step: `a → b: GET k${i}`,
        place: '',
        effect: 'reads',
        sender: 0,
        server: 1,
        gapUs: i < 30 ? 50_000 : null,
        isRoutine: false,
        streamsUs: 0,
        rows: 0,
        calls: [1],
        isFirstWait: false,
        waitsForEver: false,
      }) as const,
  );
  const pairs = pairsOf(steps, { hosts: [0, 1], programs: [0], mayRepeat: true });
  const runs = [...Array(16).keys()].map((turn) =>
    sweepEpisodes(pairs, turn, 20_000_000, streamOf(turn + 1, 'test')),
  );
  expect(pairs.length).toBe(120);
  expect(
    pairs.filter(
      (pair) =>
        !runs
          .slice(0, 13)
          .flat()
          .some((draft) => isEpisodeOf(pair, draft)),
    ),
  ).toEqual([]);
  const [one, other] = runs.at(-1)!.map(({ when }) => 'afterUs' in when && when.afterUs);
  expect(one).toBe(other);
});

test.each([0, 1, 4, 7])('with %i runs of the sweep, the seeds take each turn of each kind once', (runs) => {
  const turns = [...Array(60).keys()].map((i) => turnOf(i + 1, runs));
  for (const own of group(turns, ({ kind }) => kind).values())
    expect(own.map(({ turn }) => turn)).toEqual([...own.keys()]);
  expect(turns.some(({ kind }) => kind === 'sweep')).toBe(runs > 0);
});

test('the summary counts the pairs, and names those that are left', () => {
  expect(pairLines({ 'crash just after: a': 0, 'lose the answer: a': 3 })).toEqual([
    ['sweep', '1 of 2 pairs tried. Left:'],
    ['', '· crash just after: a'],
  ]);
});

test.each<[() => unknown, string]>([
  [() => scenario({ ...plain, faults: [production() as never] }), 'faults holds an array'],
  [() => scenario({ ...plain, faults: production as never }), 'faults takes an array; got a function'],
  [() => lateAnswers({ lateMs: '5s' as never }), 'lateMs is "5s": times are in milliseconds'],
  [() => newAddresses({ downMs: -1 }), 'downMs is -1'],
  [() => fullDisks({ restart: 'false' as never }), 'restart is "false": it takes true or false'],
  [() => silentConnections({ stuck: null as never }), 'stuck is null'],
  [() => lostAnswers({ to: /COMMIT/ as never }), 'to is /COMMIT/'],
])('%#: a slip is refused with its value', (write, words) => {
  expect(write).toThrow(words);
});

test('damage hits only a named service', () => {
  const process = services({ shop: { run: './plain.mjs', replicas: 2 }, store: './plain.mjs' }, { from });
  const { plan } = scenario({ ...plain, process, faults: [damage({ only: 'store' })] });
  const targets = [...Array(12).keys()].flatMap((i) =>
    plan(i + 1).world.episodes.map(({ target }) => target),
  );
  expect(new Set(targets.flatMap((target) => ('hosts' in target ? target.hosts : [])))).toEqual(new Set([2]));
});

test('wrong options and systems are refused', () => {
  expect(() => production({ without: ['deploy' as never] })).toThrow(
    /it takes a list of: sweep, deployments/,
  );
  const raft = scenario({
    name: 'raft',
    nodes: 3,
    durationMs: 100,
    process: replica(),
    faults: production(),
    properties: [],
  });
  expect(() => raft.plan(1)).toThrow('production() is for programs');
});
