/** `run` refuses a machine that `serve --machine` could not load. `npm test` builds first. */
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { installPackage, program, runCommand, runNode } from '../tests/installed-package.test-support.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'stormglass machine-')));

function write(name: string, text: string): void {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), text);
}

const definition = `stateMachine({ name: 'sum', commands: { add: (store) => store.put('sum', 1) } })`;
const machineWith = (secondLine: string): string =>
  `import { stateMachine } from 'stormglass/host';\n${secondLine}\nexport default ${definition};`;
const scenarioWith = (head: string): string =>
  `import { machineScenario } from 'stormglass/fast-check';\n${head}
   export const sum = machineScenario(machine, {}, { durationMs: 600, faults: [] });`;

/** Writes a machine and its scenario, and returns the name of the scenario's file. */
function writeMachine(file: string, secondLine: string): string {
  write(file, machineWith(secondLine));
  write(`${file}.scenario.mts`, scenarioWith(`import machine from '${join(folder, file)}';`));
  return `${file}.scenario.mts`;
}

const run = (words: string) => runCommand(folder, `run --seeds 1 --workers 1 ${words}`.split(' '));
/** It ends before it opens a port or a folder. */
const serve = (file: string) =>
  runNode(folder, [program, ...`serve --machine ${file} --id 0 --dir unused --peers 127.0.0.1:1`.split(' ')]);

beforeAll(() => {
  installPackage(folder, 'fast-check');
  write('package.json', '{ "type": "module" }');
  write('tsconfig.json', '{ "compilerOptions": { "paths": { "@lib/*": ["./lib/*"] } } }');
  write('lib/fee.ts', 'export const fee = 1;');
  write('lib/fee.json', '{}');
  write('lib/kinds.ts', '\n\nexport enum Kind { Credit }');
  write('lib/fees.ts', "\n\nexport { fee } from './fee';");
  write('commonjs/package.json', '{ "type": "commonjs" }');
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test.each([
  ['type.mts', "import { Store } from 'stormglass/host';", /type.mts:2: .*'Store'\n.*import \{ type Name \}/],
  ['enum.mts', 'enum Kind { Credit }', /enum.mts:2: Node says: TypeScript enum .*\n.*as const/],
  ['field.ts', 'class A { constructor(readonly a: 1) {} }', /field.ts:2: .*property .*\n.*declare the field/],
  ['decorator.ts', '@((a: unknown) => a) class A {}', /decorator.ts:2: .*\n.*no decorators/],
  ['ending.ts', "import './lib/fee';", /ending.ts:2: .*Cannot find module .*\n.*with the ending/],
  ['alias.ts', "import '@lib/fee.ts';", /alias.ts:2: .*Cannot find package .*\n.*ignores tsconfig.json/],
  ['json.ts', "import './lib/fee.json';", /fee.json" needs .*\n.*with \{ type: 'json' \}/],
  ['dirname.ts', 'export const here = __dirname;', /dirname.ts:2: .*\n.*import.meta.dirname/],
  ['commonjs/a.ts', '', /commonjs\/a.ts:1: .*\n.*rename that file to .mts/],
  ['deep-enum.ts', "import './lib/kinds.ts';", /lib\/kinds.ts:3: .*enum .*\n.*as const/],
  ['deep-ending.ts', "import './lib/fees.ts';", /lib\/fees.ts:3: .*\n.*with the ending/],
])('run and serve refuse %s alike', async (file, line, words) => {
  const { code, err } = await run(`--scenario ${writeMachine(file, line)}`);
  expect(err).toContain(`error BAD_MACHINE  a replica cannot load the machine ${file}.`);
  expect(err).toMatch(words);
  expect(code).toBe(2);
  expect(serve(file)).toMatchObject({ code: 2, err: expect.stringContaining(err) });
});

test('the machine of a group() is checked, too', async () => {
  writeMachine('shard.ts', 'enum Kind { Credit }');
  write(
    'group.ts',
    `import { group, scenario, services } from 'stormglass';
     import machine from './shard.ts';
     export default scenario({ name: 'shards', properties: [], process: services({ a: group({ machine }) }) });`,
  );
  expect(await run('--scenario group.ts')).toMatchObject({
    code: 2,
    err: expect.stringContaining('shard.ts:2: Node says'),
  });
});

test('only the scenarios that run are checked, also if another one has loaded the machine first', async () => {
  writeMachine('shared.ts', 'enum Kind { Credit }');
  const named = (name: string, file: string): string =>
    scenarioWith(`import machine from '../${file}';`).replace('durationMs', `name: '${name}', durationMs`);
  writeMachine('sound.ts', '');
  write('listed/a.ts', named('a', 'shared.ts'));
  write('listed/b.ts', named('b', 'shared.ts'));
  write('listed/c.ts', named('c', 'sound.ts'));
  write('listed/stormglass.config.mjs', "export default { scenarios: '*.ts' };");
  const runListed = (name: string) => runCommand(join(folder, 'listed'), ['run', name, '--seeds', '1']);
  expect([(await runListed('b')).code, (await runListed('c')).code]).toEqual([2, 0]);
});

test('Node tries a machine once for all seeds and workers, and its output and timers stay unseen', () => {
  const line = `import { appendFileSync, writeSync } from 'node:fs'; import { isMainThread } from 'node:worker_threads';
    if (isMainThread) { appendFileSync('trials', 'x'); writeSync(1, 'noise'); console.error('noise'); setInterval(() => {}, 9); }`;
  const words = `run --seeds 4 --workers 2 --scenario ${writeMachine('noisy.ts', line)}`;
  const { code, out, err } = runNode(folder, [program, ...words.split(' ')]);
  expect(out + err).not.toContain('noise');
  expect([code, readFileSync(join(folder, 'trials'), 'utf8')]).toEqual([0, 'x']);
});

test("a machine in the scenario's own file is not checked", async () => {
  const head = `import { stateMachine } from 'stormglass/host';
    enum Kind { Credit }
    const machine = ${definition};
    export default machine;`;
  write('inline.ts', scenarioWith(head));
  expect(await run('--scenario inline.ts')).toMatchObject({ code: 0 });
});

test.each([
  ['throws.ts', "throw new Error('no fee');", /throws.ts:2: Node says: no fee\n/],
  [
    'nameless.ts',
    'stateMachine({ commands: {} });',
    /nameless.ts:2: stateMachine\(\): name .*\n +Change name/,
  ],
])('serve names the line at which %s throws', (file, line, words) => {
  writeMachine(file, line);
  expect(serve(file)).toMatchObject({ code: 2, err: expect.stringMatching(words) });
});
