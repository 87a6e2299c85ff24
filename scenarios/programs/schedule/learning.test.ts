import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, expect, test, vi } from 'vitest';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import { envFilesRead } from '../../../sim/platform/env-files.ts';
import { program, runCommand } from '../../cli/tests/installed-package.test-support.ts';
import { scenario, services, type Service, type System } from '../../backends/index.ts';
import { sharedEntries } from '../../../sim/platform/shared-entries.ts';
import { learn, startCaching } from './learning.ts';

afterEach(() => {
  startCaching(null);
  vi.restoreAllMocks();
});

/** `ask` returns the number of the run whose outcome it has got. */
function cacheIn() {
  const from = folderWith({ 'api.mjs': '' });
  const folder = join(from, 'cache');
  mkdirSync(folder);
  startCaching({ reads: () => [], mayStore: true, folder });
  let runs = 0;
  const ask = (
    service: Partial<Service> = {},
    seed = 1,
    parts: Partial<System> = {},
    isOfWorker = false,
  ): number => {
    const system = { ...services({ api: { run: './api.mjs', ...service } }, { from }), ...parts };
    const one = scenario({ name: 'shop', process: system, properties: [] });
    // Each question stands for a command of its own, unless it comes from another worker.
    if (!isOfWorker) sharedEntries.clear();
    return learn(one, { what: 'a number', inputs: () => one.plan(seed), run: () => (runs += 1) });
  };
  return { folder, ask };
}

test('an outcome serves only the same plan and settings', () => {
  const { ask } = cacheIn();
  const env = (A: string) => ({ env: () => ({ A }) });
  expect([ask(), ask(), ask({}, 2), ask({ ready: true }, 2)]).toEqual([1, 1, 2, 3]);
  expect([ask(env('a')), ask(env('a')), ask(env('b'))]).toEqual([4, 4, 5]);
});

test('a system with addons is cached', () => {
  const { ask } = cacheIn();
  expect([ask({ addons: ['sharp'] }), ask({ addons: ['sharp'] })]).toEqual([1, 1]);
});

test('functions, wrapped systems and env files stay off the disk, and workers still share them', () => {
  const { folder, ask } = cacheIn();
  const stubbed = { commands: { git: () => '' } };
  const wrapped = { client: () => null as never };
  expect([ask(stubbed), ask(stubbed), ask(stubbed, 1, {}, true)]).toEqual([1, 2, 2]);
  expect([ask({}, 1, wrapped), ask({}, 1, wrapped)]).toEqual([3, 4]);
  vi.spyOn(envFilesRead, 'all', 'get').mockReturnValue(new Map([['.env', 'KEY=1']]));
  expect([ask(), ask(), ask({}, 1, {}, true)]).toEqual([5, 6, 6]);
  expect(readdirSync(folder)).toEqual([]);
});

test('a damaged entry only costs a run', () => {
  const { folder, ask } = cacheIn();
  ask();
  const file = join(folder, readdirSync(folder)[0]!);
  writeFileSync(file, readFileSync(file).fill(0, 30, 34));
  expect([ask(), ask()]).toEqual([2, 2]);
});

test('a second campaign uses the entry, until a file of a package changes', async () => {
  const index = new URL('../index.js', pathToFileURL(program)).href;
  const from = folderWith({
    'package.json': '{}',
    'node_modules/route/index.js': "module.exports = '/tea';",
    'api.cjs': `const paths = { [require('route')]: { get: { responses: { 200: {} } } } };
      require('http').createServer((_, to) => to.end(JSON.stringify({ openapi: '3.0.0', paths }))).listen(80);`,
    'shop.mjs': `import { openApi, scenario, services } from '${index}';
      export default scenario({ name: 'shop', clients: 1, durationMs: 500, properties: [],
        process: services({ api: './api.cjs' }), workload: openApi('http://api/docs') });`,
  });
  const folder = join(from, 'node_modules/.cache/stormglass');
  const campaign = async () => {
    const { out, err } = await runCommand(from, ['run', '--scenario', 'shop.mjs', '--seed', '1']);
    expect(out + err).toContain('Passed');
    const entry = readdirSync(folder).find((name) => name.startsWith('run-'))!;
    return { hash: /hash\s(\w+)/.exec(out)![1], writtenMs: statSync(join(folder, entry)).mtimeMs };
  };
  const first = await campaign();
  writeFileSync(join(from, 'unread.txt'), '');
  expect(await campaign()).toEqual(first);
  writeFileSync(join(from, 'node_modules/route/index.js'), "module.exports = '/gin';");
  expect((await campaign()).hash).not.toBe(first.hash);
});
