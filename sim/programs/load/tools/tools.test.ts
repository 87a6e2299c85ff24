/** Each program runs only if the loader takes its options from where the project's own tool takes them. */
import { expect, test } from 'vitest';
import { projectWith, runHosts, runProgram, type Files } from '../../harness.test-support.ts';

const json = JSON.stringify;
const tsconfig = (compilerOptions: object, more: object = {}): Files => ({
  'tsconfig.json': json({ compilerOptions, ...more }),
});
const starts = (start: string): Files => ({ 'package.json': json({ scripts: { start } }) });
const installs = (name: string): Files => ({
  'package.json': json({ devDependencies: { [name]: '1' } }),
});
const project = {
  'package.json': '{}',
  ...tsconfig({ module: 'esnext', target: 'es2022' }),
  'plain.cjs': "module.exports = () => 'called';",
  'compiled.cjs': "exports.__esModule = true; exports.default = () => 'called';",
  'effect.ts': "export type Id = 1; globalThis.effect = 'ran';",
};
const commonJs = { compilerOptions: { module: 'commonjs' } };
const legacy = [['@babel/plugin-proposal-decorators', { version: 'legacy' }]];
const presets = ['@babel/preset-env', '@babel/preset-typescript'];

type Program = readonly [text: string, line: string];
const callsStar: Program = ["import * as f from './plain.cjs'; console.log(f());", 'called'];
const callsCompiled: Program = ["import f from './compiled.cjs'; console.log(f());", 'called'];
const decorates: Program = ['class A { @((_, key) => console.log(key)) name: string }', 'name'];
const dropsFields: Program = ['class A { a: number } console.log(Object.keys(new A()).length);', '0'];
const keepsImport: Program = ["import { type Id } from './effect'; console.log(globalThis.effect);", 'ran'];
const keepsFields: Program = ['class A { a: number } console.log(Object.keys(new A()).length);', '1'];
const importsInPlace: Program = ["console.log(globalThis.effect);\nimport './effect';", 'undefined'];
const importsAlias: Program = ["import f from '@/plain.cjs'; console.log(f());", 'called'];

test.each<[string, Program, Files]>([
  ['the section of ts-node', callsStar, tsconfig({ module: 'esnext' }, { 'ts-node': commonJs })],
  [
    'a section that is extended',
    callsStar,
    {
      ...tsconfig({ module: 'esnext' }, { extends: './base', 'ts-node': { files: true } }),
      'base.json': json({ 'ts-node': commonJs }),
    },
  ],
  [
    'the default module of ts-node',
    callsStar,
    { ...starts('ts-node main.ts'), ...tsconfig({ target: 'es2020' }) },
  ],
  [
    'the project of a script, with its aliases',
    importsAlias,
    {
      ...starts('ts-node -P other.json main.ts'),
      'other.json': json({ compilerOptions: { paths: { '@/*': ['./*'] } } }),
    },
  ],
  [
    'tsx, and not a section for other scripts',
    keepsFields,
    {
      ...starts('tsx main.ts'),
      ...tsconfig({ target: 'es2022' }, { 'ts-node': { compilerOptions: { target: 'es2020' } } }),
    },
  ],
  ['the default imports of tsx', callsCompiled, starts('tsx watch main.ts')],
  [
    'the order of imports of tsx',
    ["console.log(globalThis.effect);\nimport './effect';", 'ran'],
    { ...starts('tsx main.ts'), ...tsconfig({ module: 'commonjs' }) },
  ],
  [
    'tsx, where a constant may be called exports',
    ['const exports = 1; export const all = { exports }; console.log(all.exports + exports);', '2'],
    { ...starts('tsx main.ts'), ...tsconfig({ module: 'commonjs' }) },
  ],
  [
    'tsx, which ignores esModuleInterop',
    ["import f from './plain.cjs'; console.log(f());", 'called'],
    tsconfig({ module: 'commonjs', esModuleInterop: false }),
  ],
  ["Node's own stripping of types", keepsImport, starts('node main.ts')],
  ['.babelrc.json', decorates, { '.babelrc.json': json({ plugins: legacy }) }],
  ['the key babel of package.json', decorates, { 'package.json': json({ babel: { plugins: legacy } }) }],
  [
    'the default imports of Babel',
    callsCompiled,
    { ...installs('@babel/cli'), 'babel.config.json': json({ presets }) },
  ],
  [
    'babel.config.js, without running it',
    dropsFields,
    {
      ...installs('@babel/node'),
      'babel.config.js': `process.exit(9); module.exports = (api) => { const presets = ${json(presets)}; return { presets }; };`,
    },
  ],
  [
    'the overrides of Babel',
    keepsImport,
    {
      ...starts('babel-node main.ts'),
      '.babelrc': `{ overrides: [{ test: './*.ts', presets: [['@babel/typescript', { onlyRemoveTypeImports: true }]] }] }`,
    },
  ],
  [
    'the aliases of Babel',
    importsAlias,
    { '.babelrc': json({ plugins: [['module-resolver', { alias: { '@': './' } }]] }) },
  ],
  [
    'tsc, and not the Babel of the tests',
    keepsFields,
    { ...starts('tsc && node dist/main.js'), '.babelrc': json({ presets }) },
  ],
  ['the fields of tsc, if Babel may be for Jest', keepsFields, { '.babelrc': json({ presets }) }],
  [
    'the order of imports of tsc, if Babel may be for Jest',
    importsInPlace,
    { ...tsconfig({ module: 'commonjs' }), '.babelrc': json({ presets }) },
  ],
  [
    'the order of imports of tsc, if SWC may be for Jest',
    importsInPlace,
    { ...tsconfig({ module: 'commonjs' }), '.swcrc': json({ module: { type: 'commonjs' } }) },
  ],
  [
    'the order of imports of tsc, if tsx is only installed',
    importsInPlace,
    { ...tsconfig({ module: 'commonjs' }), ...installs('tsx') },
  ],
  [
    'tsx, where a file has import and module.exports',
    ["import f from './mixed'; console.log(f());", 'called'],
    { ...starts('tsx main.ts'), 'mixed.ts': "import f from './plain.cjs';\nmodule.exports = () => f();" },
  ],
  ['the decorators of SWC', decorates, { '.swcrc': json({ jsc: { parser: { decorators: true } } }) }],
  [
    'the fields of SWC',
    dropsFields,
    { ...installs('@swc/cli'), '.swcrc': json({ jsc: { transform: { useDefineForClassFields: false } } }) },
  ],
  [
    'noInterop of SWC',
    callsStar,
    { ...installs('@swc/cli'), '.swcrc': json({ module: { type: 'commonjs', noInterop: true } }) },
  ],
  [
    'the aliases of SWC',
    importsAlias,
    { '.swcrc': json({ jsc: { baseUrl: '.', paths: { '@/*': ['./*'] } } }) },
  ],
])('a program follows %s', async (_, [main, line], files) => {
  const { lines } = await runProgram({ ...project, ...files, 'main.ts': main }, { file: 'main.ts' });
  expect(lines).toEqual([line]);
});

test('services with other variables compile one file in their own ways', async () => {
  const folder = projectWith({
    ...project,
    'main.ts': "import * as f from './plain.cjs'; console.log(typeof f);",
    'other.json': json(commonJs),
  });
  const { linesByHost } = await runHosts(folder, {
    plain: 'main.ts',
    project: { file: 'main.ts', env: { TS_NODE_PROJECT: '/app/other.json' } },
    options: { file: 'main.ts', env: { TS_NODE_COMPILER_OPTIONS: json(commonJs.compilerOptions) } },
  });
  expect(linesByHost).toEqual({ plain: ['object'], project: ['function'], options: ['function'] });
});
