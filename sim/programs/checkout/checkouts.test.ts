/** A run does not depend on where and how its files were checked out. */
import { execFileSync } from 'node:child_process';
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { folderWith, runHosts } from '../harness.test-support.ts';
import type { Files, Host } from '../harness.test-support.ts';
import { isSpelled } from './spelling.ts';

/** @returns the folder, whose path ends with `name` */
function checkOut(name: string, files: Files, lineEnd = '\n'): string {
  const converted = Object.entries({ 'package.json': '{}', ...files }).map(([path, text]) => [
    join(name, path),
    text.includes('\0') ? text : text.replaceAll('\n', lineEnd),
  ]);
  return join(folderWith(Object.fromEntries(converted)), name);
}

const run = (from: string, settings: Partial<Host> = {}) =>
  runHosts(from, { program: { file: 'main.mjs', ...settings } });

test('two checkouts in different folders show a program the same paths', async () => {
  const files = {
    'node_modules/hoisted/index.js': `exports.where = __dirname; exports.text = require('fs').readFileSync(__dirname + '/a.txt', 'utf8');`,
    'node_modules/hoisted/a.txt': 'own file',
    'lib/beside.cjs': 'module.exports = __filename;',
    'shop/package.json': '{}',
    'shop/prices.json': '3',
    'shop/other.mjs': 'console.log(process.argv[1], import.meta.url);',
    'shop/old.cjs': `
      Error.prepareStackTrace = (_, sites) => sites;
      const [site] = new Error().stack;
      console.log(site.getFileName(), module.paths.join(), require.resolve('hoisted'), require(require('path').join(__dirname, '../lib/beside.cjs')));
      try { require('./missing'); } catch (error) { console.log(error.requireStack[0]); }`,
    'shop/main.mjs': `
      import { fork } from 'node:child_process';
      import { readdirSync, readFileSync, realpathSync } from 'node:fs';
      import { Worker } from 'node:worker_threads';
      import { where, text } from 'hoisted';
      import './old.cjs';
      console.log(process.cwd(), import.meta.dirname, import.meta.resolve('./other.mjs'), realpathSync('.'), where, text);
      console.log(process.env.PRICES, process.argv[2], readFileSync(process.env.PRICES, 'utf8'));
      new Worker('./other.mjs').on('exit', () => fork('./other.mjs'));
      setTimeout(() => {}, readdirSync('..').join().length + process.cwd().length);`,
  };
  const runIn = (name: string) => {
    const from = join(checkOut(name, files), 'shop');
    const prices = join(from, 'prices.json');
    return run(from, { env: { PRICES: prices }, argv: [`--prices=${prices}`] });
  };
  const one = await runIn('a');
  expect(one.lines).toEqual([
    '/app/old.cjs /app/node_modules,/node_modules /node_modules/hoisted/index.js /outside/1/lib/beside.cjs',
    '/app/old.cjs',
    '/app /app file:///app/other.mjs /app /node_modules/hoisted own file',
    '/app/prices.json --prices=/app/prices.json 3',
    '/app/other.mjs file:///app/other.mjs',
    '/app/other.mjs file:///app/other.mjs',
  ]);
  expect(await runIn('far/away (2)/b')).toEqual(one);
});

test('a program keeps its folder if a package of the test replaces process.cwd', async () => {
  const from = checkOut('a', { 'main.mjs': "console.log((await import('node:path')).resolve('.'));" });
  await run(from);
  const { cwd } = process;
  onTestFinished(() => void (process.cwd = cwd));
  const cached = cwd();
  process.cwd = () => cached;
  expect((await run(from)).lines).toEqual(['/app']);
});

test('a real path in the code of a program still leads to its file, and reports name real files', async () => {
  const from = checkOut('a', {});
  const literal = (file: string): string => JSON.stringify(join(from, file));
  writeFileSync(
    join(from, 'b.cjs'),
    `console.log(require('fs').readFileSync(${literal('package.json')}, 'utf8'));\nrequire('./missing');`,
  );
  writeFileSync(join(from, 'main.cjs'), `require(${literal('b.cjs')});`);
  const { lines, error } = await runHosts(from, { program: 'main.cjs' }, { mayFail: true });
  expect(lines[0]).toBe('{}');
  expect(error!.message).toContain(`${from}/b.cjs`);
  expect(/^ +at .*/m.exec(error!.stack!)![0]).toContain(`${from}/b.cjs:2`);
});

test('links and permissions do not show how the checkout was made', async () => {
  const from = checkOut('a', {
    'data/run': '#!/bin/sh\n',
    'main.mjs': `
      import { lstatSync, readlinkSync, statSync } from 'node:fs';
      console.log(readlinkSync('link'), lstatSync('link').size, statSync('link/run').mode.toString(8));`,
  });
  symlinkSync(join(from, 'data'), join(from, 'link'));
  expect((await run(from)).lines).toEqual(['data 4 100755']);
  expect(['data/run', 'Data/run', 'data/Run'].map((path) => isSpelled(join(from, path)))).toEqual([
    true,
    false,
    false,
  ]);
});

const texts = {
  'a.lua': 'return\n1\n',
  'a.bin': '\0\r\n',
  'main.mjs': `
    import { readFileSync, statSync } from 'node:fs';
    const read = (path) => JSON.stringify(readFileSync(path, 'utf8')) + statSync(path).size;
    console.log(read('a.lua'), read('a.bin'), JSON.stringify(String((await import('./b.cjs')).default)));`,
  'b.cjs': 'module.exports = () => {\n};',
};

test('a checkout with CRLF runs as one with LF', async () => {
  const [lf, crlf] = [checkOut('lf', texts), checkOut('crlf', texts, '\r\n')];
  const one = await run(lf);
  expect(one.lines).toEqual([String.raw`"return\n1\n"9 "\u0000\r\n"3 "() => {\n}"`]);
  expect(await run(crlf)).toEqual(one);
});

test.each([
  ['committed with CRLF keeps it', 'false', String.raw`"return\r\n1\r\n"11`],
  ['committed with LF loses it', 'true', String.raw`"return\n1\n"9`],
])('git decides: a file with CRLF that is %s', async (_, converts, content) => {
  const from = checkOut('a', texts, converts === 'true' ? '\n' : '\r\n');
  writeFileSync(join(from, 'a.lua'), 'return\r\n1\r\n');
  for (const words of ['init', `-c core.autocrlf=${converts} add a.lua`])
    execFileSync('git', words.split(' '), { cwd: from, stdio: 'ignore' });
  expect((await run(from)).lines[0]!.split(' ')[0]).toBe(content);
});
