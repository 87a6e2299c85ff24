/**
 * The examples of docs/own-systems.md and docs/reference.md type-check, run, and print what the pages show. Their tables list everything that exists. `npm test` builds first.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import ts from 'typescript';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { modelNamed, modelNames } from '../../properties/history/linearizability/models-by-name.ts';
import * as stormglass from '../index.ts';
import { typeProblems } from './type-check.test-support.ts';
import { installPackage, root, runCommand } from '../cli/installed-package.test-support.ts';

const page = ['own-systems', 'reference']
  .map((name) => readFileSync(join(root, `docs/${name}.md`), 'utf8'))
  .join('\n');
let folder = '';

/** Code blocks. Most begin with the name of their file: `/** register.ts: …`. */
const blocks = [...page.matchAll(/^```ts\n([\s\S]*?)^```$/gm)].map(([, text]) => text as string);
const named = (name: string): string => blocks.find((text) => text.startsWith(`/** ${name}: `)) as string;
const mistake = /^.*\/\/ The mistake\.\n/m;
/** The scenario file, with coverage judged after fewer seeds than by default. */
const judgedAfter = (seeds: number, text: string): string =>
  text.replace('export default scenario({', `$& minSeeds: ${seeds},`);

/** The cells of the table under that heading with that first column. */
function rowsOf(heading: string, first: string): readonly (readonly string[])[] {
  const section = page.slice(page.indexOf(`\n## ${heading}\n`));
  const [, body] = new RegExp(`^\\| ${first} .*\\n\\| -.*\\n((?:\\|.*\\n)+)`, 'm').exec(section)!;
  return (body as string)
    .trimEnd()
    .split('\n')
    .map((line) => line.split('|').slice(1, -1))
    .map((cells) => cells.map((cell) => cell.trim()));
}

const unquoted = (cell: string | undefined): string => (cell as string).replaceAll('`', '');
const faults = rowsOf('Faults', 'fault').map(
  ([name, , options]) => [unquoted(name), unquoted(options)] as const,
);

/** The table of faults as a module. It type-checks only if each row names all options and no other. */
const defaults = [
  "import type * as all from 'stormglass';",
  'type Options<F> = F extends (options?: infer O) => unknown ? Required<NonNullable<O>> : never;',
  ...faults.map(([name, options]) => `export const ${name}: Options<typeof all.${name}> = { ${options} };`),
].join('\n');

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-own-'));
  installPackage(folder);
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }\n');
  const selectors = blocks.find((text) => text.includes('const selectors'));
  const files = {
    // Most of these campaigns end before a second worker would help.
    'stormglass.config.mjs': 'export default { workers: 1 };',
    'register.ts': named('register.ts'),
    'log.ts': named('log.ts'),
    'mended.ts': judgedAfter(10, named('register.ts').replace(mistake, '')),
    'highest.ts': `${named('highest.ts')}
import { linearizable } from 'stormglass';
export const judged = linearizable(highest);`,
    'selectors.ts': `import type { System } from 'stormglass';\n${selectors}\nexport { selectors };`,
    'defaults.ts': defaults,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  writeFileSync(join(folder, 'defaults.js'), ts.transpile(defaults, { module: ts.ModuleKind.ESNext }));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function run(...words: readonly string[]): Promise<{ code: number | null; out: string }> {
  const { code, out, err } = await runCommand(folder, words);
  return { code, out: out + err };
}

describe('docs/own-systems.md and docs/reference.md', () => {
  test('its code type-checks under strict flags, and its faults have these options', () => {
    const names = ['register.ts', 'mended.ts', 'log.ts', 'highest.ts', 'selectors.ts', 'defaults.ts'];
    expect(typeProblems(names.map((name) => join(folder, name)))).toEqual([]);
  });

  test('the example prints the violation that the page shows', async () => {
    const command = ['run', '--scenario', 'register.ts', '--seeds', '5', '--no-shrink'];
    const start = page.indexOf(`<!-- capture: npx stormglass ${command.join(' ')} -->`);
    const format = (text: string): string =>
      text.slice(text.indexOf('✗ linearizable-cas-register'), text.indexOf('Violated: '));
    const shown = format(page.slice(start));
    const { code, out } = await run(...command);
    expect(shown).toContain('The history is not linearizable: read → ');
    expect(format(out)).toBe(shown);
    expect(code).toBe(1);
  });

  test('the example holds without the line of the mistake', async () => {
    expect(named('register.ts')).toMatch(mistake);
    const { code, out } = await run('run', '--scenario', 'mended.ts', '--seeds', '10');
    expect(out).toContain('All held: 10 runs');
    expect(code).toBe(0);
  });

  test('the log arrives without a gap, unless the primary forgets what it has not sent', async () => {
    const { code, out } = await run('run', '--scenario', 'log.ts', '--seeds', '10');
    expect(out).toContain('All held: 10 runs');
    expect(code).toBe(0);
    const forgetful = named('log.ts').replace('log.slice(length as number)', 'log.slice(-1)');
    writeFileSync(join(folder, 'forgetful.ts'), forgetful);
    const words = ['--scenario', 'forgetful.ts', '--seeds', '5', '--fail-fast', '--no-shrink'];
    expect((await run('run', ...words)).out).toContain('no-gap violated');
  });

  test('check uses the model of the page', async () => {
    const history = (answer: number): string =>
      [
        `{"id":0,"process":0,"op":{"f":"raise","to":3},"invokedAt":1,"completedAt":2,"value":3}`,
        `{"id":1,"process":1,"op":{"f":"read"},"invokedAt":3,"completedAt":4,"value":${answer}}`,
      ].join('\n');
    writeFileSync(join(folder, 'right.jsonl'), history(3));
    writeFileSync(join(folder, 'wrong.jsonl'), history(2));
    expect((await run('check', 'right.jsonl', '--model', 'highest.ts')).code).toBe(0);
    expect((await run('check', 'wrong.jsonl', '--model', 'highest.ts')).code).toBe(1);
  });

  test('the table of faults lists every constructor with its defaults', async () => {
    const table = (await import(pathToFileURL(join(folder, 'defaults.js')).href)) as Record<string, object>;
    const makers = stormglass as unknown as Record<string, (options?: object) => stormglass.Nemesis>;
    const exported = readFileSync(join(root, 'scenarios/index.ts'), 'utf8').matchAll(
      /^export \{([^}]*)\} from '\.\.\/sim\/nemesis\//gm,
    );
    const constructors = [...exported].flatMap(([, names]) => (names as string).match(/\w+/g)!);
    expect(Object.keys(table).sort()).toEqual(
      constructors.filter((name) => !['storm', 'clientFaults'].includes(name)).sort(),
    );
    const episodes = (fault: stormglass.Nemesis): unknown => {
      const { plan } = stormglass.scenario({
        name: 'any',
        nodes: 5,
        durationMs: 200_000,
        process: stormglass.replica(),
        faults: [fault],
        properties: [],
      });
      return [1, 2, 3].map((seed) => plan(seed).world.episodes);
    };
    for (const [name, options] of Object.entries(table))
      expect(episodes(makers[name]!(options)), name).toEqual(episodes(makers[name]!()));
  });

  test('the table of models lists every name, with operations of that model', () => {
    const rows = rowsOf('Models', 'model').map(
      ([name, operations]) => [unquoted(name), operations!] as const,
    );
    const elsewhere = ['siblings', 'lock', 'barrier'];
    expect([...rows.map(([name]) => name), ...elsewhere].sort()).toEqual([...modelNames].sort());
    for (const [name, operations] of rows) {
      const names = operations.split('; ').map((part) => /^`(\w+)`/.exec(part)?.[1]);
      for (const f of names) expect(modelNamed(name).handles?.({ f, key: 'k' }), `${name}: ${f}`).toBe(true);
    }
  });
});
