import { posix, win32 } from 'node:path';
import { expect, test } from 'vitest';
import { Mounts } from './mounts.ts';
import { makeShownIn } from './paths-in-text.ts';
import { slashed } from '../../platform/real-paths.ts';

test.each([
  ['/home/me/shop', posix],
  [String.raw`c:\Users\John Doe\shop`, win32],
  [String.raw`\\server\share\me\shop`, win32],
])('the files of a project in %s have the same paths, and are found again', (folder, system) => {
  const real = (path: string) => slashed(system.join(folder, path), system);
  const mounts = new Mounts([
    { real: real('.'), shown: '/app' },
    { real: real('../node_modules'), shown: '/node_modules' },
  ]);
  const paths = {
    '.': '/app',
    'src/main.ts': '/app/src/main.ts',
    '../node_modules/pg/index.js': '/node_modules/pg/index.js',
    '../shop-2/main.ts': '/outside/1/shop-2/main.ts',
    '../../lib/db.ts': '/outside/2/lib/db.ts',
  };
  for (const [path, shown] of Object.entries(paths)) {
    expect(mounts.shown(real(path))).toBe(shown);
    expect(mounts.places(shown)).toEqual([real(path)]);
  }
  expect(mounts.real('/application')).toBeNull();
  expect(mounts.places('/lib/db.ts').slice(0, 2)).toEqual([real('../lib/db.ts'), real('../../lib/db.ts')]);
});

test('code on another drive is found again', () => {
  const mounts = new Mounts([{ real: 'C:/shop', shown: '/app' }]);
  expect(mounts.places(mounts.shown('D:/tools/main.js'))).toEqual(['D:/tools/main.js']);
});

test.each([
  ['/home/me/shop', '--config=/home/me/shop/a.json', '--config=/app/a.json'],
  ['/home/me/shop', '/home/me/shop:/home/me/shop-2', '/app:/home/me/shop-2'],
  ['/shop', 'http://bank/shop/1', 'http://bank/shop/1'],
  ['/my shop', 'file:///my%20shop/a.mjs', 'file:///app/a.mjs'],
  ['C:/my shop', String.raw`c:\my shop\data\a.json`, '/app/data/a.json'],
  ['C:/shop', JSON.stringify({ a: String.raw`C:\shop\b\c`, d: '\n' }), String.raw`{"a":"/app/b/c","d":"\n"}`],
  ['C:/shop', '--import file:///C:/shop/a.mjs', '--import file:///app/a.mjs'],
])('with the project in %s, %s is %s', (real, text, shown) => {
  expect(makeShownIn([{ real, shown: '/app' }])(text)).toBe(shown);
});
