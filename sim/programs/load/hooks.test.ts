/** Tracing packages and compilers change what a program loads, with hooks in Node's loader. */
import { expect, test } from 'vitest';
import type { Files } from '../harness.test-support.ts';
import { outputsOf } from '../same-as-node.test-support.ts';

async function expectSameWithHooks(files: Files): Promise<void> {
  const { node, simulated } = await outputsOf(files);
  expect(node).not.toEqual([]);
  // Node warns that its hooks may change.
  const isOutput = (line: string): boolean =>
    !/ExperimentalWarning|DEP0205|--trace-(warnings|deprecation)|--import/.test(line);
  expect(simulated).toEqual(node.filter(isOutput));
}

test('hooks for ECMAScript modules', () =>
  expectSameWithHooks({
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
  }));

test('hooks that fail, and imports after them', () =>
  expectSameWithHooks({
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
  }));

test('modules that import one with a top-level await, with hooks and without', () =>
  expectSameWithHooks({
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
  }));
