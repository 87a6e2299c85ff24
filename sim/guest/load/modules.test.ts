/** Modules are resolved, evaluated and linked as on Node. */
import { expect, test } from 'vitest';
import { outputsOf } from '../../../scenarios/services/same-as-node.test-support.ts';
import type { Files } from '../../../scenarios/services/same-as-node.test-support.ts';

const programs: { readonly [what: string]: Files } = {
  'a package of tables belongs to one program, also where others use only its functions': {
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
  'CommonJS imports ES modules and CommonJS later': {
    'program.cjs': `
      (async () => {
        const [module, common] = [await import('./module.mjs'), await import('./common.cjs')];
        console.log(module.default, module.name, common.default.a, common.a);
      })();`,
    'module.mjs': `export default 'the default'; export const name = 'the name';`,
    'common.cjs': `exports.a = 1;`,
  },
  'ES modules import CommonJS: default, named and namespace imports': {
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
  },
  'a package that was compiled to CommonJS keeps its own default': {
    'program.mjs': `
      import compiled, { name } from './compiled.cjs';
      import * as all from './compiled.cjs';
      console.log(typeof compiled, compiled.default, compiled.name, name, all.default === compiled);
      console.log((await import('./compiled.cjs')).default.default);`,
    'compiled.cjs': `
      Object.defineProperty(exports, '__esModule', { value: true });
      exports.default = 'the default'; exports.name = 'the name';`,
  },
  'CommonJS requires ES modules, JSON and folders': {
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
  'bindings are live, and imports may be circular': {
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
  },
  'circular CommonJS modules see unfinished exports': {
    'program.cjs': `console.log(require('./a.cjs'), require('./b.cjs'));`,
    'a.cjs': `exports.early = 1; exports.seen = { ...require('./b.cjs') }; exports.late = 2;`,
    'b.cjs': `exports.seen = { ...require('./a.cjs') };`,
  },
  'top-level await': {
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
  },
  'imports with a query are modules of their own': {
    'program.mjs': `
      import { count } from './counter.mjs';
      import { count as other, url } from './counter.mjs?other';
      const { count: third } = await import(new URL('./counter.mjs?other', import.meta.url));
      console.log(count(), count(), other(), third(), url.split('/').at(-1));`,
    'counter.mjs': `let n = 0; export const count = () => (n += 1); export const { url } = import.meta;`,
  },
  'import.meta and createRequire': {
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
  },
  'require.main, module.parent and module.paths': {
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
  'exports, conditions and self-references of packages': {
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
  },
  'modules may redefine the names of globals': {
    'program.mjs': `
      import process from 'node:process';
      import { Buffer } from 'node:buffer';
      import './commonjs.cjs';
      const fetch = () => 'my fetch';
      export const performance = 1;
      function setTimeout() { return 'mine'; }
      class Date {}
      let require = 2, module = 3, exports = 4;
      console.log(typeof process.exit, Buffer.from('a').length, fetch(), performance, setTimeout(), new Date(), require + module + exports);`,
    'commonjs.cjs': `
      const process = require('process'), { performance } = require('perf_hooks'), crypto = require('crypto');
      var global = 'mine';
      console.log(typeof process.nextTick, typeof performance.now, typeof crypto.createHash, global);`,
  },
  'properties of the global object are variables': {
    'program.cjs': `
      console.log(typeof config, 'config' in globalThis);
      global.config = { port: 80 };
      globalThis.WebSocket = class Mine {};
      console.log(config.port, 'config' in globalThis, Object.keys(globalThis).includes('config'));
      require('./other.cjs');
      console.log(config);
      delete global.config;
      console.log(typeof config, 'config' in globalThis);`,
    'other.cjs': `
      console.log(config.port, WebSocket.name);
      config = 'another';`,
  },
  'module namespaces are as on Node': {
    'program.mjs': `
      import * as all from './module.mjs';
      export * from './module.mjs';
      import * as self from './program.mjs';
      console.log(Object.keys(all), 'b' in all, all.nothing, all.__esModule, typeof all.default, Object.getPrototypeOf(all));
      console.log(String(Object.prototype.toString.call(all)), Object.keys(self), self.b);`,
    'module.mjs': `export const b = 1; export function a() {} export default class {} export * as inner from './inner.mjs';`,
    'inner.mjs': `export const c = 1;`,
  },
};

test.each(Object.entries(programs))('%s', async (_what, files) => {
  const { node, simulated } = await outputsOf(files, Object.keys(files)[0]);
  expect(node).not.toEqual([]);
  expect(simulated).toEqual(node);
});
