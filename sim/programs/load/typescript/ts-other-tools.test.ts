import { expect, test } from 'vitest';
import { runProgram, type Files } from '../../harness.test-support.ts';

const project = {
  'package.json': '{}',
  'tsconfig.json': '{ "compilerOptions": { "module": "commonjs" } }',
  'count.ts': 'export let count = 0; export const add = () => ++count;',
  'one.cjs': 'module.exports = () => 1;',
};
const decorated = 'class A { @((_, key) => console.log(key.length)) a: string }';

test.each<[string, string, Files?]>([
  [
    'declare the names of CommonJS',
    `import { createRequire } from 'node:module';
    const require = createRequire(import.meta.url); const { __dirname } = { __dirname: '.' };
    console.log(require(__dirname + '/one.cjs')());`,
  ],
  [
    'have an old build beside a source',
    `import { add } from './count'; console.log(add());`,
    { 'count.js': '' },
  ],
  ['use a name above its import', `console.log(add()); import { add } from './count';`],
  [
    'get the default of CommonJS from import()',
    `import('./one.cjs').then((all) => console.log(all.default() * all()));`,
  ],
  [
    'load a module that waits with import()',
    `import('./waits' + '.mjs').then(({ one }) => console.log(one));`,
    { 'waits.mjs': 'export const one = await 1;' },
  ],
  [
    'wait, and see an export change',
    `import { add, count } from './count'; await add(); console.log(count);`,
  ],
  [
    'be in a cycle with a module',
    `import { get } from './back.mts'; export const one = 1; console.log(get());`,
    { 'back.mts': `import { one } from './main'; export const get = () => one;` },
  ],
  [
    'have require and assert in a module',
    `import one = require('./one.cjs'); import data from './data.json' assert { type: 'json' };
    console.log(one() * require("./one.cjs")() * data.one);`,
    { 'tsconfig.json': '{}', 'data.json': '{ "one": 1 }' },
  ],
  [
    'have the decorators of SWC',
    decorated,
    { '.swcrc': '{ "jsc": { "transform": { "legacyDecorator": true } } }' },
  ],
  [
    'have the decorators of Babel',
    decorated,
    { '.babelrc': '{ "plugins": [["@babel/proposal-decorators", { "version": "legacy" }]] }' },
  ],
  [
    'have the decorators of TypeScript 4',
    decorated,
    { 'package.json': '{ "devDependencies": { "typescript": "^4.9" } }' },
  ],
])('a file may %s', async (_, main, more = {}) => {
  const { lines } = await runProgram({ ...project, ...more, 'main.ts': main }, { file: 'main.ts' });
  expect(lines).toEqual(['1']);
});
