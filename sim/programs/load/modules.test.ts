/** Modules are resolved, evaluated and linked as on Node. */
import { expect, test } from 'vitest';
import { runProgram } from '../harness.test-support.ts';
import { namedNode } from '../program/seen-node.ts';
import { expectSameAsNode } from '../same-as-node.test-support.ts';

test('a package of tables belongs to one program, also where others use only its functions', () =>
  expectSameAsNode(
    {
      'program.cjs': `
      const express = require('express');
      const { app, type } = { app: express(), type: (name) => Object.create(express.response, {
        set: { value: (_, text) => text } }).type(name) };
      const file = require.resolve('mime-types');
      console.log(type('md'), type('nonsense'), require.cache[file].loaded);
      const mime = require('mime-types');
      mime.types.nonsense = 'text/nonsense';
      console.log(mime === require.cache[file].exports, Object.keys(mime), type('nonsense'));
      require.cache[file].exports = { lookup: () => 'text/fake' };
      console.log(type('nonsense'), require('mime-types').lookup());`,
    },
    'program.cjs',
  ));

test('CommonJS imports ES modules and CommonJS later', () =>
  expectSameAsNode(
    {
      'program.cjs': `
      (async () => {
        const [module, common] = [await import('./module.mjs'), await import('./common.cjs')];
        console.log(module.default, module.name, common.default.a, common.a);
      })();`,
      'module.mjs': `export default 'the default'; export const name = 'the name';`,
      'common.cjs': `exports.a = 1;`,
    },
    'program.cjs',
  ));

test('in a package of ES modules, a file without an extension may be CommonJS before Node 26', async () => {
  const files = {
    'program.cjs': `
      try { console.log(require('./tool/common')); } catch ({ name }) { console.log(name); }
      import('./tool/module').then(({ name }) => console.log(name));`,
    'tool/package.json': `{ "type": "module" }`,
    'tool/common': `// An import of this file would fail.\nmodule.exports = require('node:path').sep;`,
    'tool/module': `export const name = 'the name';`,
  };
  expect(await expectSameAsNode(files, 'program.cjs')).toEqual(['ReferenceError', 'the name']);
  const { lines } = await runProgram(files, { file: 'program.cjs', node: namedNode('24') });
  expect(lines).toEqual(['/', 'the name']);
});

test('ES modules import CommonJS: default, named and namespace imports', () =>
  expectSameAsNode({
    'program.mjs': `
      import object, { a, b } from './object.cjs';
      import call from './function.cjs';
      import Counter from './class.cjs';
      import * as all from './object.cjs';
      import path, { join } from 'node:path';
      console.log(object, a, b, all.default === object, all.a);
      console.log(call(2), call.twice(2), new Counter().next());
      console.log(join === path.join, typeof path.default);`,
    'object.cjs': `exports.a = 1; exports.b = [2];`,
    'function.cjs': `module.exports = (n) => n + 1; module.exports.twice = (n) => 2 * n;`,
    'class.cjs': `module.exports = class Counter { #n = 0; next() { return (this.#n += 1); } };`,
  }));

test('a package that was compiled to CommonJS keeps its own default', () =>
  expectSameAsNode({
    'program.mjs': `
      import compiled, { name } from './compiled.cjs';
      import * as all from './compiled.cjs';
      console.log(typeof compiled, compiled.default, compiled.name, name, all.default === compiled);
      console.log((await import('./compiled.cjs')).default.default);`,
    'compiled.cjs': `
      Object.defineProperty(exports, '__esModule', { value: true });
      exports.default = 'the default'; exports.name = 'the name';`,
  }));

test('CommonJS requires ES modules, JSON and folders', () =>
  expectSameAsNode(
    {
      'program.cjs': `
      const all = require('./module.mjs');
      console.log(all.default, all.name, Object.keys(all).sort());
      console.log(require('./data'), require('./data.json') === require('./data'), require('./folder').here);
      import('./module.mjs').then((same) => console.log(same.name, same.count()));`,
      'module.mjs': `
      let n = 0;
      export default 'the default';
      export const name = 'the name';
      export const count = () => (n += 1);`,
      'data.json': `{ "a": [1, null] }`,
      'folder/index.js': `exports.here = __filename.endsWith('folder/index.js');`,
    },
    'program.cjs',
  ));

test('bindings are live, and imports may be circular', () =>
  expectSameAsNode({
    'program.mjs': `
      import { even, calls } from './even.mjs';
      import * as all from './even.mjs';
      console.log(calls, even(10), calls, all.calls);`,
    'even.mjs': `
      import { odd } from './odd.mjs';
      export let calls = 0;
      export function even(n) { calls += 1; return n === 0 || odd(n - 1); }`,
    'odd.mjs': `
      import { even } from './even.mjs';
      console.log('a function is there before its module ran:', typeof even);
      export function odd(n) { return n !== 0 && even(n - 1); }`,
  }));

test('circular CommonJS modules see unfinished exports', () =>
  expectSameAsNode(
    {
      'program.cjs': `console.log(require('./a.cjs'), require('./b.cjs'));`,
      'a.cjs': `exports.early = 1; exports.seen = { ...require('./b.cjs') }; exports.late = 2;`,
      'b.cjs': `exports.seen = { ...require('./a.cjs') };`,
    },
    'program.cjs',
  ));

test('top-level await', () =>
  expectSameAsNode({
    'program.mjs': `
      import { setTimeout } from 'node:timers/promises';
      import { value } from './slow.mjs';
      import { other } from './other.mjs';
      console.log('both are there', value, other);
      console.log(await Promise.all([import('./slow.mjs'), import('./later.mjs')]).then(([a, b]) => [a.value, b.later]));
      for await (const n of [setTimeout(2, 'two'), 'one']) console.log(n);`,
    'slow.mjs': `
      import { setTimeout } from 'node:timers/promises';
      export const value = await setTimeout(5, 'slow');
      console.log('slow is done');`,
    'other.mjs': `import { value } from './slow.mjs'; export const other = 'other sees ' + value;`,
    'later.mjs': `export let later; later = await (async () => 'later')();`,
  }));

test('imports with a query are modules of their own', () =>
  expectSameAsNode({
    'program.mjs': `
      import { count } from './counter.mjs';
      import { count as other, url } from './counter.mjs?other';
      const { count: third } = await import(new URL('./counter.mjs?other', import.meta.url));
      console.log(count(), count(), other(), third(), url.split('/').at(-1));`,
    'counter.mjs': `let n = 0; export const count = () => (n += 1); export const { url } = import.meta;`,
  }));

test('import.meta and createRequire', () =>
  expectSameAsNode({
    'program.mjs': `
      import { createRequire } from 'node:module';
      import { fileURLToPath } from 'node:url';
      import { basename } from 'node:path';
      console.log(import.meta.url === 'file://' + import.meta.filename, basename(import.meta.filename));
      console.log(import.meta.filename === import.meta.dirname + '/program.mjs');
      console.log(basename(import.meta.resolve('./data.json')), import.meta.resolve('node:fs'), import.meta.resolve('fs'));
      const { url, resolve } = import.meta;
      console.log(fileURLToPath(url) === import.meta.filename, resolve('./data.json') === new URL('data.json', url).href);
      const require = createRequire(import.meta.url);
      console.log(require('./data.json'), require.resolve('./data') === fileURLToPath(new URL('./data.json', import.meta.url)));
      console.log(typeof this, typeof module, typeof require, typeof __filename);`,
    'data.json': `[1]`,
  }));

test('require.main, module.parent and module.paths', () =>
  expectSameAsNode(
    {
      'program.cjs': `
      console.log(require.main === module, module.id, module.parent, module.filename === __filename, module.loaded);
      console.log(this === exports, module.paths[0] === __dirname + '/node_modules', require.resolve('fs'), require.resolve('node:fs'));
      require('./child.cjs');
      console.log(module.children.length, Object.keys(require.cache).length);
      delete require.cache[require.resolve('./child.cjs')];
      require('./child.cjs');
      try { require('./not-there'); } catch (error) { console.log(error.code, error.message.split('\\n')[0]); }
      try { require('nobody-has-this'); } catch (error) { console.log(error.code, error.message.split('\\n')[0]); }
      import('nobody-has-this').catch((error) => console.log(error.code));`,
      'child.cjs': `console.log(require.main === module, module.id === __filename, module.parent.id, module.parent.loaded);`,
    },
    'program.cjs',
  ));

test('exports, conditions and self-references of packages', () =>
  expectSameAsNode({
    'program.mjs': `
      import { kind } from 'two-faces';
      import { createRequire } from 'node:module';
      import feature from 'two-faces/features/one.js';
      import own from '#own';
      import self from 'the-program/self';
      import old from 'old';
      import { deep } from 'old/lib/deep.js';
      console.log(kind, createRequire(import.meta.url)('two-faces').kind, feature, own, self, old, deep);
      for (const name of ['two-faces/hidden.js', 'two-faces/features/none.js', '#none'])
        await import(name).catch((error) => console.log(error.code));`,
    'package.json': `{ "name": "the-program", "type": "module", "imports": { "#own": "./own.js" }, "exports": { "./self": "./self.js" } }`,
    'own.js': `export default 'own';`,
    'self.js': `export default 'self';`,
    'node_modules/two-faces/package.json': `{ "exports": {
      ".": { "import": "./index.mjs", "require": "./index.cjs" }, "./features/*.js": "./src/*.js" } }`,
    'node_modules/two-faces/index.mjs': `export const kind = 'module';`,
    'node_modules/two-faces/index.cjs': `exports.kind = 'commonjs';`,
    'node_modules/two-faces/hidden.js': ``,
    'node_modules/two-faces/src/one.js': `module.exports = 'feature one';`,
    'node_modules/old/package.json': `{ "main": "./lib" }`,
    'node_modules/old/lib/index.js': `module.exports = 'old';`,
    'node_modules/old/lib/deep.js': `exports.deep = 'deep';`,
  }));

test('module namespaces are as on Node', () =>
  expectSameAsNode({
    'program.mjs': `
      import * as all from './module.mjs';
      export * from './module.mjs';
      import * as self from './program.mjs';
      console.log(Object.keys(all), 'b' in all, all.nothing, all.__esModule, typeof all.default, Object.getPrototypeOf(all));
      console.log(String(Object.prototype.toString.call(all)), Object.keys(self), self.b);`,
    'module.mjs': `export const b = 1; export function a() {} export default class {} export * as inner from './inner.mjs';`,
    'inner.mjs': `export const c = 1;`,
  }));

test('what cannot be required, and why', () =>
  expectSameAsNode(
    {
      'program.cjs': `
      const { createRequire, _nodeModulePaths, _resolveLookupPaths } = require('module');
      const show = (call) => { try { console.log(call()); } catch ({ name, code, message }) {
        console.log(name, code, message.split('\\n')[0].replaceAll(__dirname, '').replace(/ \\(line.*/, '')); } };
      for (const id of ['./bad.json', './boom', './none', 'none', 'node:none', 'dual', 'dual/none', 'dual/null', '\\0x', './with-bom.json'])
        show(() => require(id));
      for (const id of [5, {}]) for (const call of [require, require.resolve, require.resolve.paths]) show(() => call(id));
      show(() => require(''));
      for (const file of ['https://a.org/b', '../', {}, undefined]) show(() => createRequire(file));
      show(() => createRequire(__dirname + '/')('./with-bom').b);
      show(() => require.resolve('none', { paths: 'text' }));
      show(() => require.resolve('none', { paths: [__filename] }));
      show(() => require('./boom.js/below'));
      show(() => [_nodeModulePaths('/a/node_modules/b'), _resolveLookupPaths('./x'), _resolveLookupPaths('fs')]);
      show(() => [process.mainModule === module, process.getBuiltinModule('none'), require.name, module.constructor.name]);`,
      'bad.json': `{ "a": 1, }`,
      'boom.js': `throw new Error('boom');`,
      'with-bom.json': `\uFEFF{ "b": 1 }`,
      'node_modules/dual/package.json': `{ "exports": { "./null": null } }`,
    },
    'program.cjs',
  ));

test('names that a module does not export are a mistake, also where nothing uses them', () =>
  expectSameAsNode({
    'program.mjs': `
      for (const file of ['builtin', 'own', 'all']) await import('./' + file + '.mjs').then(
        () => console.log('fine'), ({ name, message }) => console.log(name, message));`,
    'builtin.mjs': `import { noSuchThing } from 'node:path'; console.log('never');`,
    'own.mjs': `import other, { a } from './other.mjs'; console.log('never');`,
    'all.mjs': `import { a, b, c, d as e, f } from './other.mjs'; import { g } from './star.mjs'; console.log(a, b, c, e, f, g);`,
    'other.mjs': `export const { a, x: [b = 2], ...c } = { a: 1, x: [], y: 3 }; const d = 4; export { d, d as f };`,
    'star.mjs': `export * from './last.mjs';`,
    'last.mjs': `export const g = 7;`,
  }));

test('a module that threw does not run again', () =>
  expectSameAsNode({
    'program.mjs': `
      const errors = [];
      for (const file of ['throws', 'throws', 'imports', 'later', 'later'])
        await import('./' + file + '.mjs').catch((error) => errors.push(error));
      console.log(errors.map(({ message }) => message), errors[0] === errors[1], errors[0] === errors[2], errors[3] === errors[4]);`,
    'throws.mjs': `console.log('runs'); throw new Error('boom');`,
    'imports.mjs': `import './throws.mjs'; console.log('never');`,
    'later.mjs': `console.log('runs later'); await null; throw new Error('late boom');`,
  }));

test('a package of ECMAScript modules that does not say so', () =>
  expectSameAsNode({
    'program.mjs': `import value, { name } from 'untyped'; import common from 'common'; console.log(value, name, common);`,
    'node_modules/untyped/package.json': `{ "main": "index.js" }`,
    'node_modules/untyped/index.js': `import { sep } from 'node:path';\nexport default sep;\nexport const name = 'untyped';`,
    'node_modules/common/package.json': `{}`,
    'node_modules/common/index.js': `/*\nimport this package so:\n*/\nmodule.exports = 'common';`,
  }));
