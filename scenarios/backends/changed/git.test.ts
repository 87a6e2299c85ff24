import { writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import { changesSince } from './git.ts';
import { commit, git } from './repository.test-support.ts';

test('it lists the changes since the merge base, also from a subfolder', () => {
  const top = folderWith({
    'api/a.js': 'a',
    'api/b.js': 'b',
    'c.js': 'c',
    'd.js': 'd',
    '.gitignore': 'dist',
  });
  const write = (name: string, text: string): void => writeFileSync(join(top, name), text);
  commit(top);
  git(top, 'branch', 'topic');
  write('d.js', 'only on main');
  commit(top);
  git(top, 'checkout', 'topic');
  write('api/a.js', 'committed');
  commit(top);
  git(top, 'mv', 'api/b.js', 'api/moved.js');
  write('c.js', 'not staged');
  for (const name of ['api/new.js', 'api/out', 'dist']) write(name, 'new');
  const since = (ref: string) => changesSince(ref, join(top, 'api'), [join(top, 'api/out')]);
  const listed = (ref: string) =>
    since(ref).files.map((one) => [relative(top, one.file), one.before, one.after]);
  const uncommitted = [
    ['api/b.js', 'b', null],
    ['api/moved.js', null, 'b'],
    ['api/new.js', null, 'new'],
    ['c.js', 'c', 'not staged'],
  ];
  expect(listed('')).toEqual(uncommitted);
  expect(listed('main')).toEqual([['api/a.js', 'a', 'committed'], ...uncommitted]);
  expect(since('').ignored).toEqual([join(top, 'dist')]);
  expect(() => since('mian')).toThrow('"mian", and this repository has no such commit');

  const clone = folderWith({});
  git(clone, 'clone', '--depth=1', '--no-single-branch', pathToFileURL(top).href, '.');
  expect(() => changesSince('origin/main', clone, [])).toThrow('this clone is shallow');
});

test('it needs a repository with a commit', () => {
  const folder = folderWith({});
  expect(() => changesSince('', folder, [])).toThrow('needs a Git repository');
  git(folder, 'init');
  expect(() => changesSince('', folder, [])).toThrow('needs a commit');
});
