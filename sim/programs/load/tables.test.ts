import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { sharedFunctions } from './tables.ts';

const require = createRequire(import.meta.url);
const target = require.resolve('mime-types');
const folder = mkdtempSync(join(tmpdir(), 'tables-'));
afterAll(() => rmSync(folder, { recursive: true }));

let evaluated = 0;
function sharedBy(text: string): ReturnType<typeof sharedFunctions> {
  const file = join(mkdtempSync(join(folder, 'a-')), 'node_modules/one/index.js');
  mkdirSync(join(file, '..'), { recursive: true });
  writeFileSync(file, text);
  return sharedFunctions(file, 'mime-types', target, () => {
    evaluated += 1;
    return require(target) as unknown;
  });
}

const declaration = `var mime = require('mime-types')`;

test('files that only call functions share one copy', () => {
  const texts = ['exports.a = mime.lookup(b)', '// mime is used below\nmime.contentType(mime.extension(a))'];
  for (const text of texts)
    expect(sharedBy(`${declaration}\n${text}`)!['lookup']!('a.html')).toBe('text/html');
  expect(evaluated).toBe(1);
});

test.each([
  `mime.types.md = 'text/md'`,
  'exports.mime = mime',
  'use(mime)',
  'mime.lookup = own',
  `mime.lookup(a); require('mime-types').types.md = ''`,
])('a file with other uses gets no shared copy: %s', (text) => {
  expect(sharedBy(`${declaration}\n${text}`)).toBeNull();
});
