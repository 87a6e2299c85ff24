/** Tracing packages, compilers and aliases watch and change what a program loads. They hook into Node's loader. */
import { expect, test } from 'vitest';
import { outputsOf } from '../../../scenarios/services/same-as-node.test-support.ts';
import type { Files } from '../../../scenarios/services/same-as-node.test-support.ts';

const programs: { readonly [what: string]: Files } = {
  'functions of Module that packages replace': {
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
  'modules that a program makes itself': {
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
  'what cannot be required, and why': {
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
      show(() => [_nodeModulePaths('/a/node_modules/b'), _resolveLookupPaths('./x'), _resolveLookupPaths('fs')]);
      show(() => [process.mainModule === module, process.getBuiltinModule('none'), require.name, module.constructor.name]);`,
    'bad.json': `{ "a": 1, }`,
    'boom.js': `throw new Error('boom');`,
    'with-bom.json': `\uFEFF{ "b": 1 }`,
    'node_modules/dual/package.json': `{ "exports": { "./null": null } }`,
  },
  'imports of Node’s modules keep their values until they are synchronised': {
    'program.mjs': `
      import './patch.cjs';
      import os, { hostname } from 'node:os';
      import { syncBuiltinESMExports } from 'node:module';
      console.log(hostname === os.hostname, os.hostname());
      syncBuiltinESMExports();
      console.log(hostname === os.hostname, hostname());`,
    'patch.cjs': `require('os').hostname = () => 'patched';`,
  },
  'hooks for ECMAScript modules': {
    'program.mjs': `
      import { register } from 'node:module';
      import { seen } from './seen.mjs';
      register('./hooks.mjs', import.meta.url, { data: { suffix: '!' } });
      const { default: made } = await import('made:up');
      const { name, os } = await import('./module.mjs');
      console.log(made, name, os, seen, (await import('./common.cjs')).default);`,
    'common.cjs': `module.exports = 'COMMON';`,
    'seen.mjs': `export const seen = [];`,
    'module.mjs': `import { word } from './inner.mjs'; import { hostname } from 'node:os';
      export const name = 'the ' + word; export const os = typeof hostname;`,
    'inner.mjs': `import { seen } from './seen.mjs'; seen.push('inner'); export const word = 'WORD';`,
    'hooks.mjs': `
      let suffix;
      export async function initialize(data) { ({ suffix } = data); }
      export async function resolve(specifier, context, next) {
        return specifier === 'made:up' ? { url: 'file:///made/up.mjs', shortCircuit: true } : next(specifier, context);
      }
      export async function load(url, context, next) {
        if (url.includes('/made/')) return { format: 'module', source: 'export default "made up"', shortCircuit: true };
        if (url.endsWith('.cjs')) return { format: 'commonjs', source: 'module.exports = "changed, too";', shortCircuit: true };
        const loaded = await next(url, context);
        if (!url.endsWith('/inner.mjs')) return loaded;
        return { ...loaded, source: String(loaded.source).replace('WORD', 'changed word' + suffix) };
      }`,
  },
  'names that a module does not export are a mistake, also where nothing uses them': {
    'program.mjs': `
      for (const file of ['builtin', 'own', 'all']) await import('./' + file + '.mjs').then(
        () => console.log('fine'), ({ name, message }) => console.log(name, message));`,
    'builtin.mjs': `import { noSuchThing } from 'node:path'; console.log('never');`,
    'own.mjs': `import other, { a } from './other.mjs'; console.log('never');`,
    'all.mjs': `import { a, b, c, d as e, f } from './other.mjs'; import { g } from './star.mjs'; console.log(a, b, c, e, f, g);`,
    'other.mjs': `export const { a, x: [b = 2], ...c } = { a: 1, x: [], y: 3 }; const d = 4; export { d, d as f };`,
    'star.mjs': `export * from './last.mjs';`,
    'last.mjs': `export const g = 7;`,
  },
  'hooks that fail, and imports after them': {
    'program.mjs': `
      import { register } from 'node:module';
      const show = (...given) => { try { register(...given); console.log('fine'); }
        catch ({ name, code, message }) { console.log(name, code, code === 'ERR_MODULE_NOT_FOUND' || message); } };
      for (const file of ['./none.mjs', 'none', './throws.mjs', './refuses.mjs', './works.mjs']) show(file, import.meta.url);
      show('./works.mjs');
      console.log((await import('./value.mjs')).default);`,
    'throws.mjs': `throw new TypeError('no hooks today');`,
    'refuses.mjs': `export function initialize() { throw new RangeError('no data'); }`,
    'works.mjs': `export const load = async (url, context, next) => {
      const loaded = await next(url, context);
      return url.endsWith('value.mjs') ? { ...loaded, source: 'export default 2' } : loaded; };`,
    'value.mjs': `export default 1;`,
  },
  'a module that threw does not run again': {
    'program.mjs': `
      const errors = [];
      for (const file of ['throws', 'throws', 'imports', 'later', 'later'])
        await import('./' + file + '.mjs').catch((error) => errors.push(error));
      console.log(errors.map(({ message }) => message), errors[0] === errors[1], errors[0] === errors[2], errors[3] === errors[4]);`,
    'throws.mjs': `console.log('runs'); throw new Error('boom');`,
    'imports.mjs': `import './throws.mjs'; console.log('never');`,
    'later.mjs': `console.log('runs later'); await null; throw new Error('late boom');`,
  },
  'modules that import one with a top-level await, with hooks and without': {
    'program.mjs': `
      import { register } from 'node:module';
      import './first.mjs';
      register('./hooks.mjs', import.meta.url);
      await import('./second.mjs');
      console.log('end');`,
    'hooks.mjs': `export const resolve = (specifier, context, next) => next(specifier, context);`,
    'first.mjs': `import './waits.mjs?1'; import './plain.mjs?1'; console.log('first');`,
    'second.mjs': `import './between.mjs'; import './plain.mjs?2'; console.log('second');`,
    'between.mjs': `import './waits.mjs?2'; import './second.mjs'; console.log('between');`,
    'waits.mjs': `console.log('waits'); await null; console.log('waited');`,
    'plain.mjs': `console.log('plain');`,
  },
  'a package of ECMAScript modules that does not say so': {
    'program.mjs': `import value, { name } from 'untyped'; import common from 'common'; console.log(value, name, common);`,
    'node_modules/untyped/package.json': `{ "main": "index.js" }`,
    'node_modules/untyped/index.js': `import { sep } from 'node:path';\nexport default sep;\nexport const name = 'untyped';`,
    'node_modules/common/package.json': `{}`,
    'node_modules/common/index.js': `/*\nimport this package so:\n*/\nmodule.exports = 'common';`,
  },
};

test.each(Object.entries(programs))('%s', async (_what, files) => {
  const { node, simulated } = await outputsOf(files, Object.keys(files)[0]);
  expect(node).not.toEqual([]);
  // Node warns that its hooks may change.
  const isOutput = (line: string): boolean =>
    !/ExperimentalWarning|DEP0205|--trace-(warnings|deprecation)|--import/.test(line);
  expect(simulated).toEqual(node.filter(isOutput));
});

test('what one program changes in its loader, no later one sees', async () => {
  const show = `console.log(Object.keys(Module._extensions), typeof Module.mine, require('os').mine);`;
  const patch = `Module._extensions['.mine'] = () => {}; Module.mine = 1; require('os').mine = 1;`;
  const program = `const Module = require('module'); ${show} ${patch}`;
  const first = await outputsOf(program, 'program.cjs');
  const second = await outputsOf(program, 'program.cjs');
  expect(first.simulated).toEqual(first.node);
  expect(second.simulated).toEqual(first.node);
});

test('what one program changes in parts of Node and JavaScript, no later one sees', async () => {
  const program = `
    const { SourceMap } = require('node:module');
    const os = require('node:os');
    const performance = require('node:perf_hooks');
    const { getPrototypeOf } = Object;
    const histogram = getPrototypeOf(performance.createHistogram());
    const places = {
      sourceMaps: SourceMap.prototype, os: os.constants, signals: os.constants.signals, features: process.features,
      constants: require('node:constants'), performance: performance.constants, histogram, histograms: getPrototypeOf(histogram),
      WebAssembly, memories: WebAssembly.Memory.prototype,
    };
    const changed = () => Object.keys(places).filter((name) => places[name].mine !== undefined);
    console.log('before', changed());
    for (const place of Object.values(places)) place.mine = 1;
    console.log('after', changed());`;
  const first = await outputsOf(program, 'program.cjs');
  const second = await outputsOf(program, 'program.cjs');
  expect(first.node[0]).toBe('before []');
  expect(first.simulated).toEqual(first.node);
  expect(second.simulated).toEqual(first.node);
});
