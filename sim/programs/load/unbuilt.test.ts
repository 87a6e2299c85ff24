import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { realPath } from '../../platform/real-paths.ts';
import { folderWith } from '../harness.test-support.ts';
import { findFrom } from './resolve.ts';

const tsconfig = '{ "compilerOptions": { "outDir": "compiled", "rootDir": "code" } }';

test.each([
  [{ main: 'dist/index.js' }, ['src/index.ts'], 'db', 'src/index.ts'],
  [{ main: 'dist/index.js' }, ['dist/index.js', 'src/index.ts'], 'db', 'dist/index.js'],
  [{ main: 'lib/src/main' }, ['src/main.ts'], 'db', 'src/main.ts'],
  [{ main: 'compiled/a.js' }, ['code/a.ts', 'tsconfig.json'], 'db', 'code/a.ts'],
  [{ exports: { import: './dist/esm/index.mjs' } }, ['src/index.ts'], 'db', 'src/index.ts'],
  [{ exports: { './*': './build/*.js' } }, ['src/users/index.ts'], 'db/users', 'src/users/index.ts'],
  [{}, ['src/users.ts'], 'db/dist/users', 'src/users.ts'],
  [{}, ['src/users.ts'], 'db/users', null],
])('a package of a workspace with %j and %j: %s leads to %s', (manifest, files, specifier, expected) => {
  const contents = files.map((file) => [`db/${file}`, file === 'tsconfig.json' ? tsconfig : '']);
  const top = realPath(
    folderWith({ ...Object.fromEntries(contents), 'db/package.json': JSON.stringify(manifest) }),
  );
  mkdirSync(join(top, 'node_modules'), { recursive: true });
  symlinkSync(join(top, 'db'), join(top, 'node_modules/db'), 'junction');
  expect(findFrom(`${top}/main.mjs`, specifier, 'import')).toBe(expected && `${top}/db/${expected}`);
});

test('an installed package never loads from its sources', () => {
  const top = folderWith({
    'node_modules/db/package.json': '{ "main": "dist/index.js" }',
    'node_modules/db/src/index.ts': '',
  });
  expect(findFrom(`${realPath(top)}/main.mjs`, 'db', 'import')).toBeNull();
});
