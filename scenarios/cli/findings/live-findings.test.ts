/** Tests the live output of a campaign, and its hash. `npm test` builds first. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { installPackage, runCommand, runWarm, type Ran } from '../tests/installed-package.test-support.ts';
import { onlyRaces, teamsApi } from './teams.test-support.ts';

const others = ['list', 'ping', 'stats', 'closed'];
const files = {
  'scenario.mjs': `import { atomicCalls, calls, healthy, production, redis, scenario, services } from 'stormglass';
    export default scenario({
      name: 'teams', clients: 2, durationMs: 1_000,
      process: services({ redis: redis(), api: { run: './api.mjs', replicas: 2 } }, { client: './client.mjs' }),
      workload: calls({ join: ({ unique }) => ({ team: unique(), user: unique() }), ${others.map((name) => `${name}: {}`).join()} }),
      faults: production({ only: ['redis'] }),
      properties: [...healthy({ leaks: false }), ${onlyRaces}],
    });`,
  ...teamsApi,
  'client.mjs': `async function send(method, path) {
      const { status } = await fetch('http://api/' + path, { method, signal: AbortSignal.timeout(5_000) });
      if (status > 400 && status !== 409) throw new Error('status ' + status);
    }
    export const join = ({ team, user }) => send('POST', 'teams/' + team + '/' + user);
    ${others.map((name) => `export const ${name} = () => send('GET', '${name}');`).join('\n')}`,
};
const RACE =
  /^✗ Found a correctness bug \(api\.mjs:5\): Two requests POST \/teams\/\*\/\* at once both get 201/m;

let folder = '';
let first: Ran;
const stormglass = (words: string): Promise<Ran> => runWarm(folder, words.split(' '));
const campaign = 'run --scenario scenario.mjs --no-shrink';
const run = (flags: string): Promise<Ran> => stormglass(`${campaign} ${flags}`);
const hashIn = ({ out }: Ran): string => /hash (\w+)/.exec(out)![1]!;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-live-'));
  installPackage(folder);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  first = await run('--seeds 4 --workers 1 --out whole');
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('a log has the header, the phases, the operations that work and each finding, before the list', () => {
  const lines = first.out.split('\n');
  const places = [
    /^stormglass /,
    /… learning: what each operation/,
    /3 of 5 operations work/,
    /GET \/closed: status 403/,
    /… running: /,
    /… confirming: /,
    RACE,
    /… learning: the baseline run/,
    /findings.*sorted by kind of harm/,
  ].map((pattern) => lines.findIndex((line) => pattern.test(line)));
  expect(places, first.out).toEqual([
    0,
    ...places
      .slice(1)
      .filter((place) => place > 0)
      .sort((a, b) => a - b),
  ]);
  expect(lines.filter((line) => RACE.test(line))).toHaveLength(1);
});

test('the repro of an error has the first calls, and then only those of its function', () => {
  const { scenarios } = JSON.parse(readFileSync(join(folder, 'whole/result.json'), 'utf8'));
  const { repro } = scenarios[0].violations.find(
    ({ property }: { property: string }) => property === 'no-errors',
  );
  const { plan } = JSON.parse(readFileSync(join(folder, repro), 'utf8'));
  const later = plan.clients.flatMap(({ operations }: { operations: unknown[] }) => operations.slice(2));
  expect(new Set(JSON.stringify(later).match(/join|list|ping|stats|closed/g))).toEqual(new Set(['stats']));
});

test('a later night finds the race again; with --json, its line is on stderr', async () => {
  const { code, out, err } = await run('--first 201 --seeds 4 --workers 1 --json');
  expect(code).toBe(1);
  expect(JSON.parse(out).scenarios[0].seeds).toBe(4);
  expect(err).toMatch(RACE);
});

test('a known finding gets no line', async () => {
  onTestFinished(() => rmSync(join(folder, 'stormglass-known.yaml')));
  await run('--seed 1');
  await stormglass('accept');
  const { code, out } = await run('--seed 1');
  expect(code).toBe(0);
  expect(out).not.toMatch(RACE);
});

test('two workers with the cache, and two shards, have the hash of one worker without it', async () => {
  for (const shard of [1, 2]) await run(`--seeds 4 --workers 1 --shard ${shard}/2 --out parts/${shard}`);
  // These workers are new, so only the disk can tell them what was learnt.
  const again = await runCommand(folder, `${campaign} --seeds 4 --workers 2`.split(' '));
  expect(again.out).not.toContain('learn:');
  expect([again, await stormglass('report parts/1 parts/2')].map(hashIn)).toEqual([
    hashIn(first),
    hashIn(first),
  ]);
});

test('scenarios of Raft take turns, and a violation is printed before any of them has ended', async () => {
  const { out } = await stormglass('run leader-crash planted/read-by-role --seeds 3 --workers 1 --no-shrink');
  expect(out).toMatch(/✗ planted\/read-by-role, seed 1, violates linearizable.*\n +✓ leader-crash /);
});
