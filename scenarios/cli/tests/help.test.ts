/** Tests the texts that a new user reads first. `npm test` builds first. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { commands } from '../commands.ts';
import { installPackage, root, runCommand } from './installed-package.test-support.ts';

const folder = mkdtempSync(join(tmpdir(), 'stormglass-help-'));
beforeAll(() => {
  installPackage(folder);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('--help follows the order of the manual', async () => {
  const { out } = await runCommand(folder, ['--help']);
  expect(out.split('\n\n')[1]).toContain('Deterministic simulation testing');
  const groups = out.split('\n\n').filter((paragraph) => paragraph.startsWith('Commands'));
  expect(groups.map((group) => group.split('\n')[0])).toEqual([
    'Commands to run scenarios and examine failures:',
    'Commands to test your own Raft, lock or protocol:',
    'Commands for recorded histories:',
    'Commands for backends (begin with "init app", then use "run"):',
    'Commands to deploy and use the built-in Raft core on real machines:',
  ]);
  const names = groups.map((group) =>
    group.match(/(?<=^ {2})[\w-]+(, [\w-]+)*/gm)!.flatMap((row) => row.split(', ')),
  );
  expect(names[0]!.slice(0, 2)).toEqual(['run', 'replay']);
  expect(names.slice(1, 4)).toEqual([['init', 'explore'], ['check'], ['record']]);
  expect(names[4]).toHaveLength(13);
  // The commands of the real server share five lines under their heading.
  expect(groups[4]!.split('\n')).toHaveLength(6);
  expect(names.flat().sort()).toEqual(Object.keys(commands).sort());
  expect(Math.max(...out.split('\n').map((line) => line.length))).toBeLessThanOrEqual(80);
});

test('the help of a command says what it does, and lists no other command', async () => {
  const { out } = await runCommand(folder, ['run', '--help']);
  expect(out.split('\n\n').slice(0, 2)).toEqual(['stormglass run [names..]', commands.run.about]);
  expect(out).toContain('--seeds');
  expect(out).not.toContain('Commands');
});

test('run --help groups its flags, and begins with those that choose what to try', async () => {
  const { out } = await runCommand(folder, ['run', '--help']);
  const flagsUnder = (heading: string) =>
    out
      .split('\n\n')
      .find((group) => group.startsWith(heading))!
      .match(/(?<=^ {2})--\S+/gm);
  const first = ['--seeds', '--scenario', '--time-limit', '--until-covered', '--changed'];
  expect(out.match(/(?<=^ {2})--\S+/gm)!.slice(0, 5)).toEqual(first);
  expect(flagsUnder('What to try:')).toEqual(first);
  expect(flagsUnder('Options:')).toEqual(['--color', '--debug', '--version', '--help']);
});

test('the changelog begins with the version that --version prints', async () => {
  const [, newest] = /^## (\S+)/m.exec(readFileSync(join(root, 'CHANGELOG.md'), 'utf8'))!;
  expect((await runCommand(folder, ['--version'])).out.trim()).toBe(newest);
});

test("list keeps the project's scenarios apart from the catalogue, and names them again at its end", async () => {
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

test('list prints one line for each scenario, and ends with the command that shows one in full', async () => {
  const summary = `Two lines\nand ${'many words, '.repeat(20)}to the end.`;
  writeFileSync(
    join(folder, 'two.mjs'),
    `import { scenario } from 'stormglass';
    const common = { nodes: 1, durationMs: 1, process: () => ({}), properties: [] };
    export const long = scenario({ ...common, name: 'long', summary: ${JSON.stringify(summary)} });
    export const short = scenario({ ...common, name: 'short', summary: 'It fits.' });`,
  );
  const lines = (await runCommand(folder, ['list', '--scenario', 'two.mjs'])).out.trimEnd().split('\n');
  expect(lines).toEqual([
    `  long   Two lines and ${'many words, '.repeat(5)}many words…`,
    '  short  It fits.',
    '',
    '2 scenarios. Run one:  npx stormglass run long --scenario two.mjs --seeds 20',
    'See one in full, with its faults and checks:  npx stormglass list long --scenario two.mjs',
  ]);
  const suggested = lines.at(-1)!.split('npx stormglass ')[1]!.split(' ');
  expect((await runCommand(folder, suggested)).out).toContain('to the end.');
});
