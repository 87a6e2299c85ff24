/** These tests take too long for `public-entries.test.ts`. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import ts from 'typescript';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { typeProblems } from '../../../dev/documents/type-check.test-support.ts';
import { installPackage, runCommand } from './installed-package.test-support.ts';
import { importsAll } from './public-entries.test-support.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-entries-'));
  writeFileSync(join(folder, 'package.json'), '{ "name": "mine" }');
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Writes a scenario file for each ending, named after it, and returns what `stormglass list` prints. */
async function listed(endings: readonly string[], syntax: 'import' | 'require'): Promise<string> {
  for (const ending of endings) writeFileSync(join(folder, `a.${ending}`), importsAll(ending, syntax));
  writeFileSync(join(folder, 'stormglass.config.mjs'), "export default { scenarios: 'a.*' };");
  const { out, err } = await runCommand(folder, ['list']);
  return out + err;
}

test.each([
  { syntax: 'import' as const, endings: ['ts', 'mts', 'cts'] },
  { syntax: 'require' as const, endings: ['ts', 'cts'] },
])('$syntax in TypeScript where stormglass is not installed', async ({ syntax, endings }) => {
  const said = await listed(endings, syntax);
  for (const ending of endings) expect(said).toContain(`  ${ending} `);
});

test('the entries have types', () => {
  installPackage(folder);
  const files = ['a.ts', 'a.mts', 'a.cts'].map((file) => join(folder, file));
  for (const file of files) writeFileSync(file, importsAll('typed', 'import'));
  expect(typeProblems(files)).toEqual([]);
  // TypeScript's older ways to find modules. Many Jest projects use the first.
  const { CommonJS, Node16 } = ts.ModuleKind;
  for (const [module, moduleResolution] of [
    [CommonJS, ts.ModuleResolutionKind.Node10],
    [Node16, ts.ModuleResolutionKind.Node16],
  ] as const)
    expect(typeProblems(files.slice(0, 1), { module, moduleResolution, ignoreDeprecations: '6.0' })).toEqual(
      [],
    );
});

test('a service in CommonJS can require the core', async () => {
  installPackage(folder);
  const files = {
    'core.cjs': `const { DiskError } = require('stormglass/core');
      require('node:http').createServer((_, response) => response.end(DiskError.name)).listen(80);`,
    'client.cjs': `exports.ask = async () => (await fetch('http://core')).text();
      exports.isThere = async () => require('node:assert').equal(await exports.ask(), 'DiskError');`,
    'core-scenario.cjs': `const { atEnd, calls, scenario, services } = require('stormglass');
      module.exports = scenario({
        name: 'core', clients: 1, durationMs: 2_000,
        process: services({ core: './core.cjs' }, { client: './client.cjs' }),
        workload: calls({ ask: {} }), properties: [atEnd('isThere')],
      });`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const { out } = await runCommand(folder, ['run', '--scenario', 'core-scenario.cjs', '--seed', '1']);
  expect(out).toContain('Passed');
});
