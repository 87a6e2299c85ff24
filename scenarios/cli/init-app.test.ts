/** `stormglass init app` with the built package. `npm test` builds first. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith, needing } from '../backend/init-app/project.test-support.ts';
import { runCommand } from './installed-package.test-support.ts';

const { validateWorkflow } = createRequire(import.meta.url)('@action-validator/core') as {
  validateWorkflow(text: string): { readonly errors: readonly unknown[] };
};

test('writes a scenario, a client and valid workflows, and overwrites nothing', async () => {
  const folder = folderWith({ 'yarn.lock': '', '.env.example': 'DB_HOST=' }, needing('pg', 'kafkajs'));
  const { code, out } = await runCommand(folder, ['init', 'app']);
  expect(code).toBe(0);
  expect(out).toContain('Note:       Kafka is not simulated');
  expect(out).toContain('First:      yarn add --dev @electric-sql/pglite@0.6');
  expect(out).toContain('Agents:     npx stormglass init app --agents adds a section to AGENTS.md');
  expect(existsSync(join(folder, 'AGENTS.md'))).toBe(false);
  expect(out).toContain('move stormglass/pull-requests.yml and nightly.yml to .github/workflows/');
  const workflows = ['nightly.yml', 'pull-requests.yml'];
  expect(readdirSync(join(folder, 'stormglass'))).toEqual(['app.scenario.mjs', 'client.mjs', ...workflows]);
  for (const name of workflows)
    expect(validateWorkflow(readFileSync(join(folder, 'stormglass', name), 'utf8')).errors).toEqual([]);
  expect(await runCommand(folder, ['init', 'app'])).toMatchObject({
    code: 2,
    err: expect.stringContaining('FILES_EXIST'),
  });
});

test('neither runs nor changes a configuration that is there', async () => {
  const folder = folderWith({ 'stormglass.config.js': 'throw new Error()' });
  const { out } = await runCommand(folder, ['init', 'app', '--dir', 'test/sim']);
  expect(out).toContain('npx stormglass run --scenario test/sim/app.scenario.mjs');
  expect(existsSync(join(folder, 'stormglass.config.mjs'))).toBe(false);
  expect(readFileSync(join(folder, 'test/sim/app.scenario.mjs'), 'utf8')).toContain("'../../src/server.js'");
});

test('--agents adds the section once, also if the scenario exists', async () => {
  const folder = folderWith({});
  await runCommand(folder, ['init', 'app']);
  expect((await runCommand(folder, ['init', 'app', '--agents'])).out).toContain('AGENTS.md now has');
  expect((await runCommand(folder, ['init', 'app', '--agents'])).out).toContain('AGENTS.md already has');
});

test('writes nothing if a file is bad', async () => {
  const folder = folderWith({ 'compose.yml': 'services: [' });
  const { code, err } = await runCommand(folder, ['init', 'app']);
  expect([code, existsSync(join(folder, 'stormglass'))]).toEqual([2, false]);
  expect(err).toContain('BAD_PROJECT_FILE  compose.yml:1');
});
