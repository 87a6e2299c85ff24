/** Tests what reports say of programs that lack something, and of the options that give it to them. */
import { expect, test } from 'vitest';
import { counterLines } from '../../../../reports/terminal/counter-lines.ts';
import type { CampaignTally } from '../../../../reports/result/tally.ts';
import type { Files } from '../../../../sim/programs/harness.test-support.ts';
import { projectWith } from '../../../../sim/programs/harness.test-support.ts';
import { atEnd } from '../../../engine/author/at-end.ts';
import { scenario } from '../../scenario.ts';
import type { Scenario, ScenarioSpec } from '../../../engine/author/scenario.ts';
import { healthy } from '../../../backends/production/healthy.ts';
import { production } from '../../../backends/production/production.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { verifySeed } from '../../../engine/run/verify-run.ts';
import { calls } from '../clients/calls.ts';
import type { Service } from '../services.ts';
import { services } from '../services.ts';

const serve = (status: string) =>
  `require('node:http').createServer((_, response) => response.writeHead(${status}).end()).listen(80);`;
const client = `export async function ask() { if (!(await fetch('http://api')).ok) throw new Error('not ok'); }`;

function api(
  text: string,
  service: Partial<Service>,
  spec: Partial<ScenarioSpec> = {},
  files: Files = {},
): Scenario {
  const from = projectWith({ 'api.cjs': text, 'client.mjs': client, ...files });
  return scenario({
    name: 'api',
    clients: 1,
    durationMs: 3_000,
    properties: [],
    process: services({ api: { run: './api.cjs', ...service } }, { from, client: './client.mjs' }),
    workload: calls({ ask: {} }, { thinkMs: 500 }),
    ...spec,
  });
}

const run = (world: Scenario, seed = 1) => inMacrotask(() => runSeed(world, seed, { withTimeline: false }));

async function summaryOf(world: Scenario): Promise<string> {
  const { counters } = await run(world);
  const tally = {
    scenarios: [{ counters, kinds: [], about: { properties: [] } }],
  } as unknown as CampaignTally;
  return counterLines(tally).join(' ').replaceAll(/\s+/g, ' ');
}

test('a program that exits at every start never holds, and the finding says why', async () => {
  const text = `fetch('http://mongodb').catch(() => { console.log('no database'); process.exit(1); });`;
  const world = api(
    text,
    { replicas: 2 },
    { faults: production(), properties: healthy({ withinMs: 10_000 }) },
  );
  for (let seed = 1; seed <= 2; seed += 1) {
    const [finding] = (await run(world, seed)).findings;
    expect(finding?.details?.join('\n')).toMatch(/no database[^]*"mongodb" is not a host here/);
  }
});

test('a program that exits until its database is up is healthy', async () => {
  const text = `if (Date.now() < 1_700_000_000_500) process.exit(1); ${serve('200')}`;
  expect((await run(api(text, { restartMs: 100 }, { properties: healthy() }))).findings).toEqual([]);
});

test('a failure after a refused addon is no violation, unless the package is made to work without it', async () => {
  const failing = (start: string) => run(api(`${start} ${serve('500')}`, {}, { properties: [atEnd('ask')] }));
  await expect(failing("try { require('bcrypt'); } catch {}")).rejects.toThrow('addon of bcrypt');
  // BullMQ uses msgpackr.
  const [finding] = (await failing("require('msgpackr');")).findings;
  expect(finding!.details!.join()).not.toContain('msgpackr');
});

test('the summary names hosts that were sought in vain', async () => {
  const text = `for (const host of ['db', 'localhost']) require('node:net').connect(3306, host).on('error', () => {});`;
  expect(await summaryOf(api(text + serve('200'), {}))).toMatch(
    /api found nothing that listens at localhost:3306.* api looked for "db", which is not a host here/,
  );
});

test('the random numbers of an addon are no nondeterminism, and the summary says so', async () => {
  const text = `
    const hash = require('@node-rs/argon2').hashSync('tea', { memoryCost: 64 });
    require('node:http').createServer((_, response) => response.end(hash)).listen(80);`;
  const world = api(text, { addons: ['@node-rs/argon2'] });
  expect(await summaryOf(world)).toMatch(/addons were allowed \(@node-rs\/argon2\).* may not replay exactly/);
  expect(await inMacrotask(() => verifySeed(world, 1))).toEqual({ same: true });
});

test('a stand-in is found from the scenario, and the loaders of addons find their version', async () => {
  const text = serve(`process.versions.napi >= 3 ? require('absent').status : 500`);
  const files = { 'stand-in.cjs': 'exports.status = 200;' };
  const world = api(text, { modules: { absent: './stand-in.cjs' } }, { properties: [atEnd('ask')] }, files);
  expect((await run(world)).findings).toEqual([]);
});

test.each([
  [{ modules: ['bcrypt'] }, 'modules of "api" must be an object'],
  [{ modules: { bcrypt: true } }, 'the mock for "bcrypt" in "api" must be a package or a file'],
  [{ modules: { bcrypt: 'nobody-has-this' } }, 'the package nobody-has-this, which was not found'],
  [{ modules: { bcrypt: './none.js' } }, 'there is no file ./none.js'],
  [{ addons: 'sharp' }, 'addons of "api" must be a list of package names'],
  [{ addons: ['./a.node'] }, 'addons of "api" must be a list of package names'],
])('%j is refused', (service, message) => {
  expect(() => api('', service as Partial<Service>)).toThrow(message);
});
