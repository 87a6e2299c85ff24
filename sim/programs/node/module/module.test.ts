import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

test('functions of Module that packages replace', () =>
  expectSameAsNode(
    {
      'program.cjs': `
      const Module = require('node:module');
      const { basename } = require('node:path');
      const { require: before, _compile: compile } = Module.prototype;
      const [load, resolve, js] = [Module._load, Module._resolveFilename, Module._extensions['.js']];
      Module.prototype.require = function (id) { console.log('require', id); return Reflect.apply(before, this, arguments); };
      Module._load = (request, parent, isMain) => request === 'made-up' ? { made: 'up' } : load(request, parent, isMain);
      Module._resolveFilename = (request, ...rest) => resolve(request.replace(/^@alias\\//, __dirname + '/'), ...rest);
      Module._extensions['.txt'] = (module, file) => { module.exports = 'text of ' + basename(file); };
      Module._extensions['.js'] = (module, file) => { console.log('js', basename(file)); js(module, file); };
      Module.prototype._compile = function (text, file) { return compile.call(this, text.replace('ONE', '1'), file); };
      console.log(require('made-up'), require('@alias/own.js').one, require('./a.txt'));
      console.log(require('http') === Module._load('http'), require.cache === Module._cache, module instanceof Module);
      console.log(Object.keys(module), Module.wrap('x'), require.resolve('./own') === __dirname + '/own.js');`,
      'own.js': `exports.one = ONE; exports.os = typeof require('os').hostname;`,
      'a.txt': ``,
    },
    'program.cjs',
  ));

test('modules that a program makes itself', () =>
  expectSameAsNode(
    {
      'program.cjs': `
      const Module = require('module');
      const made = new Module('/made/up.js', module);
      made.filename = '/made/up.js';
      made.paths = Module._nodeModulePaths(__dirname);
      made._compile('exports.sum = require("adds")(1, 2); exports.file = __filename;', made.filename);
      console.log(made.exports, made.parent === module, made.loaded);
      console.log(require.resolve('adds', { paths: [__dirname + '/deep'] }).endsWith('/deep/node_modules/adds/index.js'));
      for (const wrong of [undefined, '']) try { require(wrong); } catch ({ code, message }) { console.log(code, message); }`,
      'node_modules/adds/index.js': `module.exports = (a, b) => a + b;`,
      'deep/node_modules/adds/index.js': `module.exports = 'deep';`,
    },
    'program.cjs',
  ));

test('imports of Node’s modules keep their values until they are synchronised', () =>
  expectSameAsNode({
    'program.mjs': `
      import './patch.cjs';
      import os, { hostname } from 'node:os';
      import { syncBuiltinESMExports } from 'node:module';
      console.log(hostname === os.hostname, os.hostname());
      syncBuiltinESMExports();
      console.log(hostname === os.hostname, hostname());`,
    'patch.cjs': `require('os').hostname = () => 'patched';`,
  }));

test('what one program changes in its loader, no later one sees', async () => {
  const show = `console.log(Object.keys(Module._extensions), typeof Module.mine, require('os').mine);`;
  const patch = `Module._extensions['.mine'] = () => {}; Module.mine = 1; require('os').mine = 1;`;
  const program = `const Module = require('module'); ${show} ${patch}`;
  const lines = await expectSameAsNode(program, 'program.cjs');
  expect((await runProgram(program, { file: 'program.cjs' })).lines).toEqual(lines);
});
