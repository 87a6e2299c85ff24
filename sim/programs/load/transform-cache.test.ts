import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { writeEntry, readEntry } from './cache-entries.ts';
import { cacheIn } from './transform-cache.ts';
import { hashOfTransformer } from './transformer-hash.ts';

let folder = '';
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'transform-cache-'))));
afterEach(() => rmSync(folder, { recursive: true }));

test('the first write removes old entries, but not the prepared data of PostgreSQL', () => {
  const old = ['postgres-0.6.3.tar.gz', 'old-entry'].map((name) => join(folder, name));
  for (const path of old) {
    writeFileSync(path, '');
    utimesSync(path, 0, 0);
  }
  cacheIn(folder, '/app/first.ts', 'export const a: number = 1;', true);
  expect(old.map((path) => existsSync(path))).toEqual([true, false]);
});

const rewrite = (entry: string, from: string, to: string): void =>
  writeEntry(entry, String(readEntry(entry)).replace(from, to));

test('a transformed file is cached until its source changes', () => {
  const first = cacheIn(folder, '/app/a.ts', 'export const a: number = 1;', true);
  const [entry, ...others] = readdirSync(folder);
  expect(others).toEqual([]);
  // The changed entry shows that the cache is used.
  const path = join(folder, entry!);
  rewrite(path, 'a = 1', 'a = 2');
  expect(cacheIn(folder, '/app/a.ts', 'export const a: number = 1;', true).code).toContain('a = 2');
  expect(cacheIn(folder, '/app/a.ts', 'export const a: number = 3;', true).code).toContain('a = 3');
  expect(cacheIn(folder, '/app/a.ts', 'export const a: number = 1;', true)).toEqual(first);
});

test('a damaged cache entry is ignored, as is a folder that is not writable', () => {
  const make = (at: string) => cacheIn(at, '/app/b.ts', 'export const b: number = 1;', true);
  const made = make(folder);
  const entry = join(folder, readdirSync(folder)[0]!);
  const whole = readFileSync(entry, 'latin1');
  for (const damaged of ['', whole.slice(0, -40), whole.replace('b = 1', 'b = 2')]) {
    writeFileSync(entry, damaged, 'latin1');
    expect(make(folder)).toEqual(made);
    expect(readFileSync(entry, 'latin1')).toBe(whole);
  }
  expect(make('/dev/null/there-is-no-such-folder')).toEqual(made);
});

test('the cache is valid only for the same transformer, with all of its files', () => {
  const copy = join(folder, 'load');
  cpSync('sim/programs/load', copy, { recursive: true });
  const hash = () => hashOfTransformer(pathToFileURL(`${copy}/`));
  expect(hash()).toBe(hashOfTransformer());
  const hashes = ['ts-order.ts', 'names.ts', 'typescript.ts', 'exported.ts'].map((file) => {
    appendFileSync(join(copy, file), '// changed');
    return hash();
  });
  expect(new Set([hashOfTransformer(), ...hashes]).size).toBe(5);
});

test('an entry is outdated when a type of another file changes', () => {
  const source = `import { Id } from './id'; class User { @Column() id: Id }`;
  const cache = join(folder, 'cache');
  const compile = () => cacheIn(cache, join(folder, 'user.ts'), source, false).code;
  writeFileSync(join(folder, 'id.ts'), 'export type Id = string;');
  writeFileSync(join(folder, 'edited.ts'), 'export type Id = number;');
  expect(compile()).toContain('String');
  const entry = join(cache, readdirSync(cache)[0]!);
  rewrite(entry, 'String', 'Cached');
  expect(compile()).toContain('Cached');
  // A thread reads each file once, so another file stands for the edit.
  rewrite(entry, 'id.ts', 'edited.ts');
  expect(compile()).not.toContain('Cached');
});
