/** A world has `glob` only from Node 22 on. So here it searches the real disk. */
import fs from 'node:fs';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { folderWith } from '../../harness.test-support.ts';
import { makeGlobs } from './glob.ts';

test('glob finds what that of Node 26 finds', async () => {
  const cwd = folderWith({ '1.js': '', 'a/2.js': '', 'a/b/3.ts': '', 'c/4.js': '', '.hidden/5.js': '' });
  const { glob, globSync, promised } = makeGlobs({ fs: () => fs, cwd: () => '/' });
  expect(globSync('**/*.{js,ts}', { cwd })).toEqual(['1.js', 'c/4.js', 'a/2.js', 'a/b/3.ts']);
  expect(globSync('**', { cwd, exclude: (name: unknown) => name === 'a' })).toEqual([
    '.',
    '1.js',
    'c',
    'c/4.js',
  ]);
  const entries = globSync(['a/*', 'none'], { cwd, withFileTypes: true }) as fs.Dirent[];
  expect(entries.map((one) => `${one.name} ${one.isFile()}`)).toEqual(['2.js true', 'b false']);
  expect(
    await promisify(glob as (pattern: string, options: object, done: () => void) => void)('*/', { cwd }),
  ).toEqual(['c', 'a']);
  const paths = [];
  for await (const path of promised('a/**', { cwd })) paths.push(path);
  expect(paths).toEqual(['a', 'a/2.js', 'a/b', 'a/b/3.ts']);
});
