import { expect, test } from 'vitest';
import { runProgram, type Files } from '../harness.test-support.ts';
import { ProgramFailure } from '../program/program-failure.ts';

const project = { 'package.json': '{}', 'tsconfig.json': '{ "compilerOptions": { "module": "commonjs" } }' };
const starts = (start: string): Files => ({ 'package.json': JSON.stringify({ scripts: { start } }) });
const babelrc = { '.babelrc': '{ "plugins": [["transform-define", { "VERSION": 1 }]] }' };
const withPlugin = { ...babelrc, ...starts('babel-node main.ts') };
const withSetup = { ...starts('ts-node -r ./setup main.ts'), 'setup.ts': 'globalThis.G = 1;' };
const readsUndefined = 'const all = {}; all.db.url;';
const fails = "throw new Error('no');";

function errorOf(main: string, files: Files): Promise<unknown> {
  return runProgram({ ...project, ...files, 'main.ts': main }, { file: 'main.ts' }).then(
    () => null,
    (error: unknown) => error,
  );
}

test.each<[RegExp, string, Files]>([
  [
    /VERSION is not defined.* "transform-define" in \S+\.babelrc/,
    'setTimeout(() => VERSION, 5000);',
    withPlugin,
  ],
  [/G is not defined.* module "\.\/setup" in \S+package\.json/, 'G;', withSetup],
  [/does not have "experimentalDecorators": true/, 'class A { @((a, b, c) => c.value) a() {} }', {}],
  [
    /does not have "experimentalDecorators": true/,
    'const f = () => (a, b) => { Object.defineProperty(a, b, {}); };\nclass A { @f() a: 1 }',
    {},
  ],
  [
    /the transformer "checks\/transform" in \S+tsconfig\.json/,
    "import check from 'checks'; setTimeout(check, 5000);",
    {
      'tsconfig.json': '{ "compilerOptions": { "plugins": [{ "transform": "checks/transform" }] } }',
      'node_modules/checks/index.js': `module.exports = () => { ${fails} };`,
    },
  ],
  [
    /tsconfig\.json does not have "experimentalDecorators": true/,
    'class A { @((target) => target.constructor) a: 1 }',
    {},
  ],
  [
    /tsconfig\.json does not have "emitDecoratorMetadata": true/,
    "const all = {}; Reflect.metadata = (key, type) => () => { all[key] = type; };\nclass A { @(() => { all['design:type'].name; }) a: 1 }",
    { 'tsconfig.json': '{ "compilerOptions": { "experimentalDecorators": true } }' },
  ],
])('a failure that an option explains is no violation: %s', async (message, main, files) => {
  const error = await errorOf(main, files);
  expect(error).toMatchObject({ code: 'UNSUPPORTED', message: expect.stringMatching(message) });
});

test.each<[string, string, Files, RegExp | null]>([
  ['is thrown by the program', fails, withPlugin, /without the plugin "transform-define"/],
  ['reads a property of undefined', readsUndefined, withPlugin, /without the plugin "transform-define"/],
  ['is an exit', 'process.exit(1);', withPlugin, /without the plugin "transform-define"/],
  ['is a typing mistake', 'setTimeout(() => ordr, 5000);', withSetup, /NODE_OPTIONS: '--require \.\/setup'/],
  [
    'follows a module that ts-node requires',
    fails,
    { ...starts('ts-node main.ts'), 'tsconfig.json': '{ "ts-node": { "require": ["dotenv/config"] } }' },
    /"dotenv\/config" in \S+tsconfig\.json/,
  ],
  [
    'has computed options',
    readsUndefined,
    { ...starts('babel-node main.ts'), 'babel.config.js': 'module.exports = make();' },
    /computes in \S+babel\.config\.js/,
  ],
  [
    'has a plugin of SWC',
    fails,
    { ...starts('swc . -d dist'), '.swcrc': '{ "jsc": { "experimental": { "plugins": [["a", {}]] } } }' },
    /"a" in \S+\.swcrc/,
  ],
  ['comes after the start', `setTimeout(() => { ${fails} }, 5000);`, withPlugin, null],
  [
    'names a missing variable',
    "if (!process.env.PORT) throw new Error('PORT is not set');",
    withPlugin,
    null,
  ],
  ['has a Babel that may be for Jest', 'VERSION;', babelrc, null],
  ['is thrown by a standard decorator', `class A { @((a, b) => { ${fails} }) a() {} }`, {}, null],
  ['is in a standard decorator', 'class A { @((a, b) => b.name.a.b) a: 1 }', {}, /experimentalDecorators/],
  [
    'is in the factory of a decorator',
    'function f(a) { a.path; return () => {}; }\nclass A { @f() a() {} }',
    {},
    /experimentalDecorators/,
  ],
])("a failure stays the program's if it %s", async (_, main, files, hint) => {
  const error = await errorOf(main, files);
  expect(error).toBeInstanceOf(ProgramFailure);
  const advice = (error as ProgramFailure).advice.join('\n');
  if (hint === null) expect(advice).not.toContain('if the program needs that');
  else expect(advice).toMatch(hint);
});

test('a program runs with the module that the message tells its user to preload', async () => {
  const files = { ...project, ...withSetup, 'main.ts': 'console.log(G);' };
  const { lines } = await runProgram(files, { file: 'main.ts', env: { NODE_OPTIONS: '--require ./setup' } });
  expect(lines).toEqual(['1']);
});

test('a program that does not need its plugin runs', async () => {
  expect(await errorOf('console.log(1);', withPlugin)).toBeNull();
});
