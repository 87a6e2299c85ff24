/** Which real files a program sees, and under which paths. */
import { readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith, runHosts } from '../harness.test-support.ts';
import { projectOf } from './project.ts';

/** The output of a program that is restarted when it exits. */
async function printed(folder: string, file: string): Promise<readonly string[]> {
  return (await runHosts(folder, { program: { file, restartMs: 100 } }, { durationMs: 1_000 })).lines;
}

test('a program can read its project, and changes it only on its simulated disk', async () => {
  const files = { 'package.json': '{}', 'data/count.json': '5', 'data/old.txt': 'old', 'page.html': '<p>' };
  const top = folderWith({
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
  expect(await printed(top, 'program.mjs')).toEqual([
    '5 data,package.json,page.html,program.mjs count.json,old.txt <p>',
    '6 data,new,package.json,page.html,program.mjs count.json <p>!',
    '7 data,new,package.json,page.html,program.mjs count.json <p>!!',
  ]);
  expect(readdirSync(top).sort()).toEqual(['data', 'package.json', 'page.html', 'program.mjs']);
  for (const [path, text] of Object.entries(files)) expect(readFileSync(join(top, path), 'utf8')).toBe(text);
});

test('a program can read the other projects of its workspace, but no other real files', async () => {
  const top = folderWith({
    'mono/package.json': '{"workspaces":["*"]}',
    'mono/shared/prices.json': '{"tea":3}',
    'mono/shop/package.json': '{}',
    'mono/shop/program.mjs': `
      import { existsSync, readFileSync } from 'node:fs';
      console.log(readFileSync('../shared/prices.json', 'utf8'), existsSync('../../other'), existsSync('/etc/passwd'), existsSync('/tmp'));`,
    other: '',
  });
  expect(await printed(top, 'mono/shop/program.mjs')).toEqual(['{"tea":3} false false true']);
});

test('a package that is a link reads its own files, and its stacks name the same paths on every machine', async () => {
  const top = folderWith({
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
  expect(await printed(top, 'mono/shop/program.mjs')).toEqual([
    'hello /links/@me/texts/index.js:3 /workspace/prices/index.js:1',
  ]);
});

test('a simulated server finds packages from the folder of the command, wherever this package is', () => {
  const [top, before] = [folderWith({}), process.cwd()];
  process.chdir(top);
  try {
    // No other test runs this file, whose project would then be cached.
    expect(projectOf(resolve(before, 'sim/programs/servers/new/main.ts')).real).toBe(top);
  } finally {
    process.chdir(before);
  }
});
