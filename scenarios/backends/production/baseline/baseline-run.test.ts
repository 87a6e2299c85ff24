/** Tests what `production()` learns of systems whose baseline run is not a plain one. */
import { expect, test } from 'vitest';
import { unsweptLines } from '../../../../reports/backends/sweep-lines.ts';
import type { Scenario, ScenarioSpec } from '../../index.ts';
import { calls, healthy, inMacrotask, production, runSeed, scenario, services } from '../../index.ts';
import { ignoring } from '../../../engine/run/ignoring.ts';
import { programsIn } from '../programs.test-support.ts';

const from = programsIn({
  'shop.mjs': `import { createServer } from 'node:http';
    createServer((_, response) => response.end()).listen(80);`,
  'late.mjs': `setTimeout(() => import('./shop.mjs'), 200);`,
  'impatient.mjs': `await fetch('http://settings/').catch(() => process.exit(1));
    await import('./shop.mjs');`,
  'migration.mjs': `console.log('done');`,
  'client.mjs': `const post = async (path) => (await fetch('http://shop/' + path, { method: 'POST' })).text();
    export const browse = () => post('browse');
    export const refund = () => post('refund');`,
  'echo.mjs': `import { createServer } from 'node:net';
    createServer((socket) => socket.on('error', () => {}).pipe(socket)).listen(7);`,
  'socket-client.mjs': `import { once } from 'node:events';
    import { connect } from 'node:net';
    let socket;
    export async function shout() {
      (socket ??= connect(7, 'echo')).write('a');
      await once(socket, 'data');
    }`,
});

function world(hosts: Parameters<typeof services>[0], more: Partial<ScenarioSpec> = {}): Scenario {
  return scenario({
    name: 'baseline',
    durationMs: 3_000,
    process: services(hosts, { client: './client.mjs', from }),
    workload: calls({ browse: {} }),
    faults: production(),
    properties: healthy(),
    ...more,
  });
}

/** Two tests share its baseline run. */
const usual = world({ shop: './shop.mjs' });

const countersOf = async (one: Scenario) =>
  (await inMacrotask(() => runSeed(one, 2, { untilUs: 1 }))).counters!;
const pairsOf = async (one: Scenario) => Object.keys((await countersOf(one))['pairs'] ?? {});
const episodesOf = (one: Scenario) =>
  inMacrotask(() => [...Array(30).keys()].flatMap((i) => one.plan(i + 1).world.episodes));

test('a program that exits until its dependency is up still has its steps', async () => {
  expect(await pairsOf(world({ settings: './late.mjs', shop: './impatient.mjs' }))).toEqual(
    expect.arrayContaining([
      'hold the answer: client → shop: POST /browse (client.mjs:1)',
      // No call leads to it, so none is repeated.
      'delay the answer: shop → settings: GET / (impatient.mjs:1)',
    ]),
  );
});

test('a scenario that ignores a finding still counts its pairs', async () => {
  expect(await pairsOf(ignoring(usual, ['known']))).toHaveLength(3);
});

test('a rare function has its steps', async () => {
  const workload = calls({ browse: {}, refund: {} }, { weights: { browse: 200 } });
  expect(await pairsOf(world({ shop: './shop.mjs' }, { workload }))).toContain(
    'lose the answer: client → shop: POST /refund (client.mjs:1)',
  );
});

test('a client with a socket of its own repeats no call, and the summary says that it is not swept', async () => {
  const process = services({ echo: './echo.mjs' }, { client: './socket-client.mjs', from });
  const echo = world({ shop: './shop.mjs' }, { process, workload: calls({ shout: {} }) });
  expect((await episodesOf(echo)).filter(({ fault }) => /call$|overtaken/.test(fault))).toEqual([]);
  const unswept = (await countersOf(echo))['unswept']!;
  expect(unsweptLines(unswept, { counters: { calls: { 'fail shout': 1 } } })).toEqual([]);
  expect(unsweptLines(unswept, { counters: { calls: { 'ok shout': 1 } } })).toEqual([
    ['warning', expect.stringContaining('production() has no fault test for shout()')],
  ]);
  expect((await episodesOf(usual)).map(({ fault }) => fault)).toContain('double-call');
  expect(await countersOf(usual)).not.toHaveProperty('unswept');
});

test('no storm starts a script again that has done its work', async () => {
  const episodes = await episodesOf(world({ migration: './migration.mjs', shop: './shop.mjs' }));
  const restarted = episodes
    .filter(({ fault }) => /^(crash|power-cut|deployment|new-address)$/.test(fault))
    .flatMap(({ target }) => ('hosts' in target ? target.hosts : []));
  expect(new Set(restarted)).toEqual(new Set([1]));
});
