import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { projectOf } from './project.ts';
import { scenario } from '../../../scenarios/author/define.ts';
import { inMacrotask } from '../../../scenarios/run/macrotask.ts';
import { runSeed } from '../../../scenarios/run/run-seed.ts';
import { redis } from '../../../scenarios/services/redis.ts';
import { services } from '../../../scenarios/services/services.ts';

let top = '';
beforeEach(() => void (top = realpathSync(mkdtempSync(join(tmpdir(), 'machine-files-')))));
afterEach(() => rmSync(top, { recursive: true }));

function write(files: { readonly [path: string]: string }): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(top, path)), { recursive: true });
    writeFileSync(join(top, path), text);
  }
}

/** The output of a program that is restarted when it ends. */
async function printed(run: string, seed = 1): Promise<string[]> {
  const world = scenario({
    name: 'files',
    nodes: 1,
    durationMs: 1_000,
    properties: [],
    process: services({ program: { run, restartMs: 100 } }, { from: top }),
  });
  const lines: string[] = [];
  const listener = { printed: ({ text }: { text?: unknown }) => void lines.push(String(text)) };
  await inMacrotask(() => runSeed(world, seed, { listener }));
  return lines;
}

test('a program can read its project, and changes it only on its simulated disk', async () => {
  const files = { 'package.json': '{}', 'data/count.json': '5', 'data/old.txt': 'old', 'page.html': '<p>' };
  write({
    ...files,
    'program.mjs': `
      import { appendFileSync, existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
      const count = Number(readFileSync('data/count.json', 'utf8'));
      console.log(count, readdirSync('.').join(), readdirSync('data').join(), readFileSync('page.html', 'utf8'));
      if (count === 7) await new Promise((resolve) => setTimeout(resolve, 5_000));
      writeFileSync('data/count.json', String(count + 1));
      appendFileSync('page.html', '!');
      rmSync('data/old.txt', { force: true });
      if (existsSync('data')) renameSync('data', 'kept');
      renameSync('kept', 'data');
      writeFileSync('new', '');
      process.exit();`,
  });
  expect(await printed('./program.mjs')).toEqual([
    '5 data,package.json,page.html,program.mjs count.json,old.txt <p>',
    '6 data,new,package.json,page.html,program.mjs count.json <p>!',
    '7 data,new,package.json,page.html,program.mjs count.json <p>!!',
  ]);
  expect(readdirSync(top).sort()).toEqual(['data', 'package.json', 'page.html', 'program.mjs']);
  for (const [path, text] of Object.entries(files)) expect(readFileSync(join(top, path), 'utf8')).toBe(text);
});

test('a program can read the other projects of its workspace, but no other real files', async () => {
  write({
    'mono/package.json': '{"workspaces":["*"]}',
    'mono/shared/prices.json': '{"tea":3}',
    'mono/shop/package.json': '{}',
    'mono/shop/program.mjs': `
      import { existsSync, readFileSync } from 'node:fs';
      console.log(readFileSync('../shared/prices.json', 'utf8'), existsSync('../../other'), existsSync('/etc/passwd'), existsSync('/tmp'));`,
    other: '',
  });
  expect(await printed('./mono/shop/program.mjs')).toEqual(['{"tea":3} false false true']);
});

test('a package that is a link reads its own files, and its stacks name the same paths on every machine', async () => {
  write({
    'mono/package.json': '{"workspaces":["*"]}',
    'mono/prices/package.json': '{"name":"prices"}',
    'mono/prices/index.js': 'exports.where = () => new Error().stack.split(/[()]/)[1];',
    'mono/shop/package.json': '{}',
    'mono/shop/program.mjs': `
      import { texts, where } from '@me/texts';
      import prices from 'prices';
      console.log(texts(), where(), prices.where());`,
    'elsewhere/package.json': '{"name":"@me/texts"}',
    'elsewhere/index.js': `
      exports.texts = () => require('fs').readFileSync(__dirname + '/texts.txt', 'utf8');
      exports.where = () => new Error().stack.split(/[()]/)[1];`,
    'elsewhere/texts.txt': 'hello',
    'mono/node_modules/@me/other.txt': '',
  });
  symlinkSync('../../../elsewhere', join(top, 'mono/node_modules/@me/texts'));
  symlinkSync('../prices', join(top, 'mono/node_modules/prices'));
  expect(await printed('./mono/shop/program.mjs')).toEqual([
    'hello /links/@me/texts/index.js:3 /workspace/prices/index.js:1',
  ]);
});

test('a simulated server finds packages from the folder of the command, wherever this package is', () => {
  const before = process.cwd();
  process.chdir(top);
  expect(projectOf(redis().run).real).toBe(top);
  process.chdir(before);
});

test('the seed decides which of two concurrent writes comes last', async () => {
  write({
    'program.mjs': `
      import { readFileSync, writeFile } from 'node:fs';
      let ended = 0;
      const tell = () => (ended += 1) === 2 && console.log(readFileSync('/tmp/a', 'utf8'));
      writeFile('/tmp/a', 'first', tell);
      writeFile('/tmp/a', 'other', tell);`,
  });
  const outcomes = new Set<string>();
  for (let seed = 1; seed <= 10; seed += 1) outcomes.add((await printed('./program.mjs', seed)).join());
  expect([...outcomes].sort()).toEqual(['first', 'other']);
});

test('the file of a Unix socket outlives a program that does not close it', async () => {
  write({
    'program.mjs': `
      import { existsSync } from 'node:fs';
      import { createServer } from 'node:net';
      const server = createServer().on('error', ({ code }) => console.log(code)).listen('/tmp/own.sock');
      server.on('listening', () => { console.log(existsSync('/tmp/own.sock')); process.exit(1); });
      setInterval(() => {}, 1000);`,
  });
  expect(await printed('./program.mjs')).toEqual(['true', 'EADDRINUSE']);
});

test('functions that are not simulated are refused by name', async () => {
  write({
    'program.cjs': `
      try { require('worker_threads').moveMessagePortToContext(); } catch (error) { console.log(error.message); }
      setInterval(() => {}, 1000);`,
  });
  expect(await printed('./program.cjs')).toEqual([
    'GUEST_UNSUPPORTED: node:worker_threads.moveMessagePortToContext cannot be simulated. Send messages through a MessagePort. The call is at /app/program.cjs:2.',
  ]);
});
