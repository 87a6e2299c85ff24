/** Tests the texts that a new user reads first. `npm test` builds first. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { installPackage, root, runCommand } from './installed-package.test-support.ts';

const folder = mkdtempSync(join(tmpdir(), 'stormglass-help-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('--help begins with services, and ends with the Raft core', async () => {
  const { out } = await runCommand(folder, ['--help']);
  expect(out.split('\n\n')[1]).toContain('Node services');
  const commands = [...out.matchAll(/^ {2}stormglass (\S+).*$/gm)];
  expect(commands.slice(0, 3).map(([, name]) => name)).toEqual(['init', 'run', 'replay']);
  const isOfCore = commands.map(([line]) => line.includes('Raft core:'));
  expect(isOfCore).toEqual([...Array(9).fill(false), ...Array(15).fill(true)]);
});

test('the changelog begins with the version that --version prints', async () => {
  const [, newest] = /^## (\S+)/m.exec(readFileSync(join(root, 'CHANGELOG.md'), 'utf8'))!;
  expect((await runCommand(folder, ['--version'])).out.trim()).toBe(newest);
});

test("list keeps the project's scenarios apart from the catalogue, and names them again at its end", async () => {
  installPackage(folder);
  writeFileSync(join(folder, 'stormglass.config.mjs'), "export default { scenarios: 'shop.mjs' };");
  writeFileSync(
    join(folder, 'shop.mjs'),
    `import { scenario } from 'stormglass';
    export default scenario({ name: 'shop', nodes: 1, durationMs: 1, process: () => ({}), properties: [] });`,
  );
  const { out } = await runCommand(folder, ['list']);
  expect(out).toMatch(/^ {2}shop +—\n\nScenarios of the built-in Raft core\n {2}steady-state/);
  expect(out).toMatch(/\nYours: shop\n\d+ scenarios\. Run one: {2}npx stormglass run shop /);
});
