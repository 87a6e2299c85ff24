/** Scenario files with any ending can import every entry of `exports`. `npm test` builds first. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { keepUrl } from '../../../dev/build/import-meta.mjs';
import { installPackage, runCommand, runNode } from './installed-package.test-support.ts';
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
  { syntax: 'import' as const, endings: ['ts', 'mts', 'cts', 'js', 'mjs'] },
  { syntax: 'require' as const, endings: ['ts', 'cts', 'js', 'cjs'] },
])('$syntax in a project', async ({ syntax, endings }) => {
  installPackage(folder);
  const said = await listed(endings, syntax);
  for (const ending of endings) expect(said).toContain(`  ${ending} `);
});

/** Loads the package as Jest does: in a realm of the test file, with a `require` that loads no ES modules. */
const likeJest = `
const vm = require('node:vm');
const load = (name) => {
  if (name !== 'node:vm') throw new Error('loads no ES modules: ' + name);
  return vm;
};
const getState = () => ({ testPath: __dirname + '/shop.test.js', currentTestName: 'the shop holds' });
const env = { JEST_WORKER_ID: '1' };
const parsingContext = vm.createContext({ expect: { getState }, process: { env } });
const file = require.resolve('stormglass');
const module_ = {};
const text = require('node:fs').readFileSync(file, 'utf8');
vm.compileFunction(text, ['require', 'module', '__filename'], { parsingContext })(load, module_, file);
const { expectHolds, scenario } = module_.exports;
const start = vm.runInContext('() => { throw new TypeError("no stock"); }', parsingContext);
const process = () => ({ start, receive() {}, wake() {} });
const shop = scenario({ name: 'shop', nodes: 1, durationMs: 100, process, properties: [] });
expectHolds(shop, { seeds: 1 }).catch(({ message }) => console.log(message));
`;

test('CommonJS under Jest gets the package, and the command that runs the test again', () => {
  installPackage(folder);
  writeFileSync(join(folder, 'like-jest.cjs'), likeJest);
  const { out, err } = runNode(folder, ['like-jest.cjs']);
  expect(err).toBe('');
  expect(out).toContain('threw: TypeError: no stock');
  expect(out).toContain('STORMGLASS_SEED=1 npx jest shop.test.js -t "the shop holds"');
});

test('a file that cannot be loaded gives the next step', async () => {
  expect(await listed(['mjs'], 'import')).toContain('try: install stormglass in the project of that file');
  installPackage(folder);
  rmSync(join(folder, 'a.mjs'));
  writeFileSync(join(folder, 'package.json'), '{ "type": "commonjs" }');
  expect(await listed(['js'], 'import')).toContain('try: rename it to .mjs');
});

test('a build refuses code that asks for more of its module than the URL', async () => {
  const built = (text: string): Promise<string> => keepUrl(text, 'a.ts', "'file:///a.ts'");
  const good = 'const url = import.meta.url; // Not import.meta.dirname.';
  expect(await built(good)).toContain("const moduleUrl = 'file:///a.ts';const url = moduleUrl;");
  for (const bad of ['const { url } = import.meta;', 'console.log(import.meta.dirname);'])
    await expect(built(bad)).rejects.toThrow('a.ts uses import.meta in a way that the build cannot replace');
});
