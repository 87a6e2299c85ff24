import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Files } from '../harness.test-support.ts';
import { folderWith, runHosts } from '../harness.test-support.ts';

const packages = {
  'node_modules/native/index.js': `exports.name = 'native';`,
  'node_modules/native/extra.js': `exports.name = 'native extra';`,
  'node_modules/plain/index.js': `exports.name = 'plain';`,
  'node_modules/plain/extra.js': `exports.name = 'plain extra';`,
  'node_modules/user/index.js': `exports.name = require('native').name;`,
};

async function linesOf(files: Files, modules: Record<string, string>): Promise<readonly string[]> {
  const folder = folderWith({ ...packages, ...files });
  const real = (name: string): string => (name.startsWith('.') ? join(folder, name) : name);
  const standIns = Object.entries(modules).map(([original, standIn]) => ({
    original: real(original),
    standIn: real(standIn),
    from: join(folder, 'scenario'),
  }));
  const run = await runHosts(folder, { one: { file: 'main.mjs', modules: standIns } });
  return run.lines;
}

test('a package stands in for import, import(), require and subpaths, also in other packages', async () => {
  const main = `
    import { name } from 'native';
    import user from 'user';
    import { createRequire } from 'node:module';
    const require = createRequire(import.meta.url);
    console.log(name, user.name, (await import('native/extra')).name, require('absent').name);`;
  expect(await linesOf({ 'main.mjs': main }, { native: 'plain', absent: 'plain' })).toEqual([
    'plain plain plain extra plain',
  ]);
});

test('a stand-in gets the original, be it a package, a file or a module of Node', async () => {
  const files = {
    'main.mjs': `
      import { name } from 'native';
      import { fee } from './fees.js';
      import os from 'node:os';
      console.log(name, fee, os.name, process.getBuiltinModule('module').createRequire(import.meta.url)('node:os').name);`,
    'fees.ts': 'export const fee: number = 1;',
    'test/fees.mjs': `import * as real from '../fees.js'; export const fee = real.fee + 1;`,
    'test/native.cjs': `exports.name = 'around ' + require('native').name;`,
    'test/os.cjs': `exports.name = require('node:os').hostname();`,
  };
  const modules = { native: './test/native.cjs', './fees.ts': './test/fees.mjs', os: './test/os.cjs' };
  expect(await linesOf(files, modules)).toEqual(['around native 2 one one']);
});

test('threads and children get the stand-ins, and other services do not', async () => {
  const folder = folderWith({
    ...packages,
    'show.cjs': `console.log(require('native').name);`,
    'main.cjs': `
      new (require('node:worker_threads').Worker)('./show.cjs');
      require('node:child_process').fork('./show.cjs');`,
  });
  const modules = [{ original: 'native', standIn: 'plain', from: join(folder, 'scenario') }];
  const { linesByHost } = await runHosts(folder, { one: { file: 'main.cjs', modules }, two: 'show.cjs' });
  expect(linesByHost).toEqual({ one: ['plain', 'plain'], two: ['native'] });
});
