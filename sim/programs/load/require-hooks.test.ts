import { expect, test } from 'vitest';
import { runProgram } from '../harness.test-support.ts';

const files = {
  'package.json': '{}',
  'hook.cjs': `
    const Module = require('node:module');
    const load = Module._load;
    Module._load = (name, ...rest) => (name === './hasher' ? { name: 'stand-in' } : load(name, ...rest));`,
  'hasher.js': `exports.name = 'real';`,
  'order.ts': `import { user } from './user'; export const order = 'order'; export default () => user();`,
  'user.ts': `import { order } from './order'; export const user = () => 'user of ' + order;`,
  'server.ts': `
    import { name } from './hasher';
    import owner from './order';
    import path, { sep } from 'node:path';
    console.log(name, owner(), path.sep + sep);`,
};

test.each([
  ['commonjs', 'stand-in'],
  ['esnext', 'real'],
])('with module: %s, a hook of require gives TypeScript the %s module', async (module, name) => {
  const { lines } = await runProgram(
    { ...files, 'tsconfig.json': JSON.stringify({ compilerOptions: { module } }) },
    { file: 'server.ts', env: { NODE_OPTIONS: '--require ./hook.cjs' } },
  );
  expect(lines).toEqual([`${name} user of order //`]);
});

test('TypeScript that is compiled to CommonJS gets the build of a package that require gets', async () => {
  const files = {
    'package.json': '{}',
    'tsconfig.json': '{ "compilerOptions": { "module": "commonjs" } }',
    'node_modules/both/package.json': '{ "exports": { "import": "./a.mjs", "require": "./b.cjs" } }',
    'node_modules/both/a.mjs': `export default 'imported';`,
    'node_modules/both/b.cjs': `exports.__esModule = true; exports.default = 'required';`,
    'node_modules/modern/package.json': '{ "exports": { "import": "./a.mjs" } }',
    'node_modules/modern/a.mjs': `export default 'modern';`,
    'other.mts': `export { default } from 'both';`,
    'main.ts': `import both from 'both'; import modern from 'modern'; import other from './other.mts';
      console.log(both, modern, other);`,
  };
  expect((await runProgram(files, { file: 'main.ts' })).lines).toEqual(['required modern imported']);
});

test('an import that a package hides from compilers loads a module of the program', async () => {
  const files = {
    'word.mjs': `export default 'tea';`,
    'main.cjs': `
      const imports = [
        new Function('name', 'return import(name)')('./word.mjs'),
        Function("return name => import(name)")()('./word.mjs'),
        new Function(
          'folder, name',
          'return import(folder + name);',
        )('./', 'word.mjs'),
        eval('import("./word.mjs")'),
      ];
      Promise.all(imports).then((all) => console.log(all.map((one) => one.default).join()));`,
  };
  expect((await runProgram(files, { file: 'main.cjs' })).lines).toEqual(['tea,tea,tea,tea']);
});
