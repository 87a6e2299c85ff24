/** `stormglass init app` with the built package. `npm test` builds first. */
import { createHash } from 'node:crypto';
import { appendFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith, needing } from '../../backends/init-app/project.test-support.ts';
import { installPackage, program, runCommand, runNode } from '../tests/installed-package.test-support.ts';

const { validateWorkflow } = createRequire(import.meta.url)('@action-validator/core') as {
  validateWorkflow(text: string): { readonly errors: readonly unknown[] };
};

test('writes a scenario and valid workflows, and keeps a changed scenario', async () => {
  const folder = folderWith({ 'yarn.lock': '', '.env.example': 'DB_HOST=' }, needing('pg', 'kafkajs'));
  const { code, out } = await runCommand(folder, ['init', 'app']);
  expect(code).toBe(0);
  expect(out).toContain('Note:       Kafka is not simulated');
  expect(out).toContain('First:      yarn add --dev @electric-sql/pglite@0.6');
  expect(out).toContain('Agents:     npx stormglass init app --agents adds a section to AGENTS.md');
  expect(existsSync(join(folder, 'AGENTS.md'))).toBe(false);
  expect(out).toContain('move stormglass/pull-requests.yml and nightly.yml to .github/workflows/');
  const workflows = ['nightly.yml', 'pull-requests.yml'];
  expect(readdirSync(join(folder, 'stormglass'))).toEqual(['app.scenario.mjs', ...workflows]);
  for (const name of workflows)
    expect(validateWorkflow(readFileSync(join(folder, 'stormglass', name), 'utf8')).errors).toEqual([]);
  appendFileSync(join(folder, 'stormglass/app.scenario.mjs'), '// mine');
  expect(await runCommand(folder, ['init', 'app'])).toMatchObject({
    code: 2,
    err: expect.stringContaining('FILES_EXIST'),
  });
});

test('neither runs nor changes a configuration that is there', async () => {
  const folder = folderWith({ 'stormglass.config.js': 'throw new Error()' });
  const { out } = await runCommand(folder, ['init', 'app', '--no-start', '--dir', 'test/sim']);
  expect(out).toContain('npx stormglass run --scenario test/sim/app.scenario.mjs');
  expect(existsSync(join(folder, 'stormglass.config.mjs'))).toBe(false);
  expect(readFileSync(join(folder, 'test/sim/app.scenario.mjs'), 'utf8')).toContain("'../../src/server.js'");
});

test('--agents adds the section once, also if the scenario exists', async () => {
  const folder = folderWith({});
  await runCommand(folder, ['init', 'app', '--no-start']);
  expect((await runCommand(folder, ['init', 'app', '--agents'])).out).toContain('AGENTS.md now has');
  expect((await runCommand(folder, ['init', 'app', '--agents'])).out).toContain('AGENTS.md already has');
});

test('removes the files that it wrote and no longer needs, but keeps a changed one', async () => {
  const marked = (name: string, text: string): string => {
    const hash = createHash('sha256').update(`${name}\n${text}`).digest('hex').slice(0, 8);
    return `${text}\n${name.endsWith('js') ? '//' : '#'} "init app" may replace this file until you change it (${hash}).\n`;
  };
  const folder = folderWith({
    'stormglass/app.scenario.mjs': marked('app.scenario.mjs', "['./client.mjs', './openapi.yaml'];"),
    'stormglass/openapi.yaml': marked('openapi.yaml', 'paths: {}'),
    'stormglass/client.mjs': '// mine',
  });
  await runCommand(folder, ['init', 'app', '--no-start']);
  expect(readdirSync(join(folder, 'stormglass')).join()).toBe(
    'app.scenario.mjs,client.mjs,nightly.yml,pull-requests.yml',
  );
});

test('writes nothing if a file is bad', async () => {
  const folder = folderWith({ 'compose.yml': 'services: [' });
  const { code, err } = await runCommand(folder, ['init', 'app']);
  expect([code, existsSync(join(folder, 'stormglass'))]).toEqual([2, false]);
  expect(err).toContain('BAD_PROJECT_FILE  compose.yml:1');
});

test('finishes once the missing package is there, keeps a changed file, and caches the set-up', async () => {
  const server = `const db = new (require('pg').Pool)({ connectionString: process.env.DATABASE_URL });
    require('node:fs').writeFileSync('written', '');
    db.query('CREATE TABLE IF NOT EXISTS boats (name text)');
    require('node:http').createServer((_, response) => response.end()).listen(4123);`;
  const folder = folderWith({ 'src/server.js': server }, needing('pg'));
  expect((await runCommand(folder, ['init', 'app'])).out).toMatch(
    /pglite@0.6\nThen: +npx stormglass init app\n$/,
  );
  writeFileSync(join(folder, 'stormglass/nightly.yml'), '# mine');
  installPackage(folder, 'pg', '@electric-sql');
  const { code, out } = runNode(folder, [program, 'init', 'app']);
  expect([code, existsSync(join(folder, 'written'))]).toEqual([0, false]);
  expect(out).toMatch(/^Start: +init app now runs your project's code in the simulation/);
  expect(out).toMatch(/api starts, listens on 4123, and uses postgres \(1 table\)\.\n$/);
  expect(readFileSync(join(folder, 'stormglass/app.scenario.mjs'), 'utf8')).toContain(
    "workload: discovered({ url: 'http://api:4123' }),",
  );
  expect(out).toMatch(/Calls: +The framework of api is unknown[^]*stormglass\s+record\s+--/);
  expect(readFileSync(join(folder, 'stormglass/nightly.yml'), 'utf8')).toBe('# mine');
  // The set-up needs a process of its own, which cannot start with this preload.
  const prepare = `process.env.NODE_OPTIONS = '--require ./none';
    (await import('./stormglass/app.scenario.mjs')).default.system.kind.runtime.prepare();`;
  expect(runNode(folder, ['--input-type=module', '--eval', prepare])).toMatchObject({ code: 0, err: '' });
});

test("ends with the program's error and with exit code 0, and names no line that is not its cause", async () => {
  const folder = folderWith({ 'src/server.js': "Promise.reject(new Error('no licence'))" });
  const { code, out } = await runCommand(folder, ['init', 'app']);
  expect(code).toBe(0);
  expect(out).toMatch(/Failed: +api left a rejection unhandled: Error: no licence/);
  expect(out).not.toMatch(/Edit:|await the promise/);
});

test('says first what cannot run, and tries nothing', async () => {
  const { code, out } = await runCommand(folderWith({}, needing('mysql2')), ['init', 'app']);
  expect([code, out.includes('Attempt 1')]).toEqual([0, false]);
  expect(out).toMatch(/^Cannot run: This application keeps its data in MySQL/);
});

test('--addons allows each package that it names, and refuses a list', async () => {
  const folder = folderWith({});
  expect((await runCommand(folder, ['init', 'app', '--addons', 'a,b'])).err).toContain('BAD_OPTION');
  await runCommand(folder, ['init', 'app', '--no-start', '--addons', 'a', '--addons', 'b']);
  expect(readFileSync(join(folder, 'stormglass/app.scenario.mjs'), 'utf8')).toContain("addons = ['a', 'b']");
});
