import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import ts from 'typescript';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { installPackage, runCommand, type Ran } from '../../cli/tests/installed-package.test-support.ts';
import { shopFiles } from './shop.test-support.ts';

const folder = mkdtempSync(join(tmpdir(), 'stormglass-coverage-'));
const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
const run = (words: string): Promise<Ran> => runCommand(folder, ['run', ...words.split(' ')]);
const shop = '--scenario shop.scenario.js --seeds 2 --json';
let covered: Ran;

function write(name: string, text: string): void {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  // A comment after a closing brace would be outside of its block.
  writeFileSync(join(folder, name), text.replaceAll(' // never', ''));
}

beforeAll(async () => {
  for (const [name, text] of Object.entries(shopFiles)) write(name, text);
  const compilerOptions = { sourceMap: true, module: ts.ModuleKind.ESNext };
  const built = ts.transpileModule(read('lib/tax.ts'), { fileName: 'tax.ts', compilerOptions });
  write('dist/tax.js', built.outputText);
  write('dist/tax.js.map', built.sourceMapText!.replace('"tax.ts"', '"../lib/tax.ts"'));
  write('out/coverage/clover.xml', 'kept');
  installPackage(folder);
  covered = await run(`${shop} --workers 2 --coverage --out out`);
});
afterAll(() => rmSync(folder, { recursive: true }));

/** For each file, the lines that did not run. */
function notRunIn(out: string): Record<string, number[]> {
  const records = read(`${out}/coverage/lcov.info`).split('SF:').slice(1);
  const linesOf = (record: string): number[] =>
    Array.from(record.matchAll(/^DA:(\d+),0$/gm), ([, line]) => Number(line));
  return Object.fromEntries(records.map((record) => [record.split('\n')[0]!, linesOf(record)]));
}

const sources = ['shop.ts', 'stock.ts', 'price.cjs', 'shared.js', 'child.js', 'thread.js'];
const expected = Object.fromEntries(
  ['lib/tax.ts', ...sources.map((name) => `src/${name}`)].map((name) => [
    name,
    shopFiles[name]!.split(/\r?\n/).flatMap((line, i) => (line.endsWith('// never') ? i + 1 : [])),
  ]),
);

test('it has the lines of services, their children and threads, and not what clients ran', () => {
  expect(covered.code, covered.err).toBe(0);
  expect(notRunIn('out')).toEqual(expected);
  expect(read('out/coverage/lib/tax.ts.html')).toContain('interface Rate');
  expect(read('out/coverage/coverage.txt')).toContain('stock.ts');
});

test('it lists the catch blocks that no run entered, and the files that none loaded', () => {
  expect(covered.err).toContain(
    'No run entered 2 of 3 catch blocks:\n    lib/tax.ts:8\n    src/shop.ts:37\n',
  );
  expect(covered.err).toContain('Never loaded, and not in these numbers: src/refunds.ts\n');
  expect(covered.err).toContain('in 7 loaded files and 4 seeds');
  expect(read('out/coverage/not-run.txt')).toContain('  src/shop.ts:37\n');
});

test('it changes no hash, and standard output stays one JSON document', async () => {
  const hashesOf = ({ out }: Ran): string[] => JSON.stringify(JSON.parse(out)).match(/"hash":"\w+"/g) ?? [];
  expect(hashesOf(covered)).not.toEqual([]);
  expect(hashesOf(await run(`${shop} --workers 1`))).toEqual(hashesOf(covered));
});

test('a source map that cannot be read is named, and the compiled file is measured', async () => {
  const map = read('dist/tax.js.map');
  write('dist/tax.js.map', '{"version');
  const { out } = await run(
    'plain --scenario shop.scenario.js --seeds 1 --workers 1 --coverage --out unmapped',
  );
  write('dist/tax.js.map', map);
  expect(out).toContain('The source map cannot be read, so build again: dist/tax.js');
  expect(Object.keys(notRunIn('unmapped'))).toContain('dist/tax.js');
});

test('without files of the user there is no percentage, and no report of an earlier run', async () => {
  write('idle/coverage/.stormglass', '');
  const { code, out } = await run(
    '--scenario others.scenario.js --seeds 1 --workers 1 --coverage --out idle',
  );
  expect(code).toBe(0);
  expect(out).toContain('Coverage: not measured, because no service loaded a file of yours.');
  expect(existsSync(join(folder, 'idle/coverage'))).toBe(false);
});

test('the files of another tool in the folder stay', () => {
  expect(read('out/coverage/clover.xml')).toBe('kept');
});

test('a scenario without programs is refused by its name', async () => {
  const { code, err } = await run('ports --scenario others.scenario.js --coverage');
  expect(code).toBe(2);
  expect(err).toMatch(/NO_PROGRAMS[^]*"ports"/);
});
