import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { areas, areasOf, filtersFor, testFiles } from './test-areas.mjs';

const files = testFiles();

test('every test file belongs to exactly one area', () => {
  expect(files).toContain('dev/build/test-areas.test.ts');
  expect(files.filter((file) => areasOf(file).length !== 1)).toEqual([]);
});

test('every area has tests, and every path that is listed exists', () => {
  expect(Object.keys(areas).filter((area) => filtersFor(area, files).length === 0)).toEqual([]);
  expect(
    Object.values(areas)
      .flat()
      .filter((path) => !existsSync(path)),
  ).toEqual([]);
});

describe('a word of the command line', () => {
  const some = ['core/a.test.ts', 'core/a.long.test.ts', 'core/host/b.test.ts', 'core/hosts/c.test.ts'];

  test('that names an area chooses its files', () => {
    expect(filtersFor('host', some)).toEqual(['core/host/b.test.ts']);
  });

  test.each(['core/', 'core/a.test.ts:7', 'b.test', 'hosts'])('%s is left to Vitest', (path) => {
    expect(filtersFor(path, some)).toEqual([path]);
  });

  test.each(['hos', 'constructor'])('%s gets the list of areas', (word) => {
    expect(() => filtersFor(word, some)).toThrow(/^There is no area .*\n {2}core +core\n {2}host /);
  });
});
